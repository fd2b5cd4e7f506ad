package safekit.replication.secondary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.replication.FileId;

class EarlyWritebackTest {
    private static final FileId SMALL = new FileId(10, 1);
    private static final FileId LARGE = new FileId(11, 1);
    private static final FileId LATER = new FileId(12, 1);

    private final List<FileId> started = new ArrayList<>();
    private final ArrayDeque<Runnable> disk = new ArrayDeque<>();
    private final EarlyWriteback writeback = new EarlyWriteback(started::add, disk::add);

    @Test
    void a_full_batch_starts_the_large_files() {
        writeback.written(SMALL, 0, EarlyWriteback.SMALL_FILE_BYTES);
        writeback.written(LARGE, 0, EarlyWriteback.BATCH_BYTES / 2);
        assertThat(disk).isEmpty();
        writeback.written(LARGE, 0, EarlyWriteback.BATCH_BYTES / 2);
        disk.remove().run();
        assertThat(started).containsExactly(LARGE);
    }

    @Test
    void a_slow_disk_gets_one_batch_at_a_time() {
        writeback.written(LARGE, 0, EarlyWriteback.BATCH_BYTES);
        writeback.written(LATER, 0, EarlyWriteback.BATCH_BYTES);
        assertThat(disk).hasSize(1);
        disk.remove().run();
        writeback.written(SMALL, 0, 1);
        disk.remove().run();
        assertThat(started).containsExactly(LARGE, LATER);
    }
}
