package safekit.replication.primary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.replication.FileId;
import safekit.core.replication.LogRecord;
import safekit.replication.log.ExtentFiles;
import safekit.replication.log.FineMaps;

/** What the logs of a node say together. */
class ChangeLogTest {
    private static final int EXTENT = 4 << 20;
    private static final int MANY = ExtentFiles.MAX_RECORDS * 2 / 3;

    @TempDir Path directory;

    private static List<LogRecord> changed(int from, int to) {
        var facts = new ArrayList<LogRecord>();
        for (int file = from; file < to; file++) {
            facts.add(new LogRecord.AttributesOf(new FileId(file, 1)));
        }
        return facts;
    }

    private ChangeLog log() throws IOException {
        return new ChangeLog(
                new ExtentFiles(directory, EXTENT),
                new FineMaps(directory, EXTENT),
                EXTENT,
                why -> {
                    throw new AssertionError(why);
                },
                () -> {});
    }

    /** A node that was alone for long has up to 24 logs, and must start with them. */
    @Test
    void logs_that_name_too_much_together_say_everything() throws IOException {
        var files = new ExtentFiles(directory, EXTENT);
        files.begin(1, changed(0, MANY));
        files.begin(2, changed(MANY / 2, MANY));
        files.begin(3, changed(MANY, 2 * MANY));
        files.close();
        ChangeLog log = log();
        assertThat(log.union(List.of(1, 2)).attributes()).hasSize(MANY);
        assertThat(log.union(List.of(1, 2, 3)).everything()).isTrue();
        assertThat(log.union(List.of(3, 2, 1)).size()).isZero();
    }
}
