package safekit.linux.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What passes through a mount must not stay in the page cache below it too. */
class PageCacheTest {
    @ParameterizedTest
    @ValueSource(strings = {"noctty", "direct"})
    void data_is_cached_once(String flag) throws IOException {
        try (var served = ServedDirectory.passthrough()) {
            String lower =
                    "/proc/%d/fd/%d/f"
                            .formatted(ProcessHandle.current().pid(), served.tree.descriptor());
            String cached = "; fincore --bytes --noheadings --output RES " + lower;
            assertThat(
                            mebibytes(
                                    served,
                                    "dd if=/dev/zero of=f bs=1M count=128 status=none oflag=dsync,"
                                            + flag
                                            + cached))
                    .isLessThan(64);

            String evict =
                    "for f in f %s; do dd if=$f iflag=nocache count=0 status=none; done;"
                            .formatted(lower);
            assertThat(
                            mebibytes(
                                    served,
                                    evict
                                            + "dd if=f of=/dev/null bs=64k status=none iflag="
                                            + flag
                                            + cached))
                    .isLessThan(16);
        }
    }

    private static long mebibytes(ServedDirectory served, String script) {
        return Long.parseLong(ServedDirectory.run(served.mounted, "sh", "-ec", script).strip())
                >> 20;
    }
}
