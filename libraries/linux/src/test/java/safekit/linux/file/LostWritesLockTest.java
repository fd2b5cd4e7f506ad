package safekit.linux.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import safekit.linux.sys.Errno;

class LostWritesLockTest {
    /** Checking it fails, which counts as an error of the file. */
    private static final int CLOSED = -1;

    @Test
    void a_check_waits_only_for_its_own_file() throws Exception {
        var lost = new LostWrites();
        var busy = new InodeId(12, 1);
        var same = new FutureTask<>(() -> lost.check(busy, CLOSED));
        var other = new FutureTask<>(() -> lost.check(new InodeId(13, 1), CLOSED));
        synchronized (lost.lock(busy)) {
            Thread.ofPlatform().start(same);
            Thread.ofPlatform().start(other);
            assertThat(other.get(30, TimeUnit.SECONDS)).isTrue();
            assertThat(same).isNotDone();
        }
        assertThat(same.get(30, TimeUnit.SECONDS)).isTrue();
        assertThat(lost.synced(busy, CLOSED, 0)).isEqualTo(-Errno.EIO);
    }
}
