package safekit.replication.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.replication.FileId;
import safekit.core.replication.LogRecord;

class ExtentFilesTest {
    private static final int EXTENT = 4 << 20;
    private static final List<LogRecord> CHANGE =
            List.of(new LogRecord.AttributesOf(new FileId(7, 1)));
    private static final List<LogRecord> EVERYTHING = List.of(new LogRecord.Everything());

    @TempDir Path place;

    @Test
    void logs_begin_on_a_btrfs_whose_free_space_is_always_taken() throws IOException {
        sh("truncate -s 120M image && mkfs.btrfs -q image && mkdir var && mount -o loop image var");
        var files = new ExtentFiles(place.resolve("var/extents"), EXTENT);
        try {
            // Each switchover begins the same log again, here more often than there are spares.
            for (int round = 0; round < 6; round++) {
                fill();
                assertThat(files.begin(1, CHANGE)).isEqualTo(CHANGE);
            }
            for (int number = 2; number <= 4; number++) {
                assertThat(files.begin(number, CHANGE)).isEqualTo(CHANGE);
            }
            assertThat(files.read(1).records()).isEqualTo(CHANGE);

            assertThat(files.begin(5, CHANGE)).isEqualTo(EVERYTHING);
            assertThat(files.append(CHANGE)).isEqualTo(EVERYTHING);
            assertThat(files.exists(5)).isTrue();
            assertThat(files.read(5).everything()).isTrue();

            files.retainOnly(List.of(5));
            fill();
            assertThat(files.begin(6, CHANGE)).isEqualTo(CHANGE);
        } finally {
            files.close();
            sh("umount var");
        }
    }

    @Test
    void a_crash_while_a_log_is_replaced_does_not_turn_it_into_a_spare() throws IOException {
        var crashed = new ExtentFiles(place, EXTENT);
        crashed.begin(1, CHANGE);
        crashed.close();
        Files.createLink(place.resolve("log.old"), place.resolve("log-1"));

        var files = new ExtentFiles(place, EXTENT);
        for (int number : List.of(2, 2, 3, 4, 5, 6, 7)) {
            files.begin(number, List.of());
        }
        files.close();
        assertThat(files.read(1).records()).isEqualTo(CHANGE);
    }

    private void fill() throws IOException {
        sh(
                """
                touch var/fill; sync -f var
                for step in 16M 1M 64K 4K; do
                    while fallocate -o $(stat -c %s var/fill) -l $step var/fill; do :; done
                done\
                """);
    }

    private void sh(String script) throws IOException {
        var builder = new ProcessBuilder("sh", "-c", script).directory(place.toFile());
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.onExit().join().exitValue()).as("%s: %s", script, output).isZero();
    }
}
