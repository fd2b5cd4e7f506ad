package safekit.linux.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.linux.sys.Errno;

/**
 * With writeback, on a real mount, {@code close} is a writer's last chance to learn of an error.
 */
class CloseErrorsTest {
    /** Fails each write, before it is made or afterwards. */
    private record Failing(int error, boolean early) implements ChangeSink {
        @Override
        public int before(Change change) {
            return early && change.kind == Change.Kind.WRITE ? error : 0;
        }

        @Override
        public void after(Change change, int errno, Reply reply) {
            if (change.kind == Change.Kind.WRITE) {
                reply.fail(error);
            } else {
                reply.send();
            }
        }
    }

    private static String run(ChangeSink sink, String what) throws IOException {
        try (var served = ServedDirectory.with(sink, FuseOptions.WRITE_THROUGH.writeback(true))) {
            return served.python("errors.py", what, served.mounted.resolve("f").toString()).strip();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void no_other_close_takes_the_error_from_the_writer(boolean early) throws IOException {
        assertThat(run(new Failing(Errno.ENOSPC, early), "reader_closes_first"))
                .as("a copy of the descriptor, a reader, a later writer, the writer")
                .isEqualTo("ENOSPC ok ok ENOSPC");
    }

    @Test
    void a_writer_that_has_synced_again_is_not_told_twice() throws IOException {
        assertThat(run(new Failing(Errno.EFBIG, true), "sync_reports_first"))
                .isEqualTo("EFBIG ok ok");
    }

    @Test
    void a_write_across_the_largest_size_of_an_ext4_file_harms_no_other_file() throws IOException {
        String script =
                """
                dd if=/dev/zero of=large bs=8k count=1 seek=$((2 ** 31 - 1)) conv=fsync,notrunc 2>&-
                echo kept >other && sync other && cat other
                """;
        try (var served = ServedDirectory.writeback()) {
            assertThat(ServedDirectory.run(served.mounted, "bash", "-c", script)).contains("kept");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void after_a_lost_write_nothing_is_read_from_below_or_synced(boolean early) throws IOException {
        assertThat(run(new Failing(Errno.ENOSPC, early), "loss_is_final"))
                .as("a sync, a read after eviction, another sync, a sync of the directory")
                .isEqualTo("ENOSPC EIO ENOSPC ENOSPC");
    }
}
