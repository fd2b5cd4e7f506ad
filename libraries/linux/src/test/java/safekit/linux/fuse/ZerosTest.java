package safekit.linux.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** With writeback, zeros that extend a large file only reserve their space. */
class ZerosTest {
    private static final int MIB = 1 << 20;

    @Test
    void the_file_below_has_the_same_bytes_and_all_its_space() throws IOException {
        byte[] expected = new byte[20 * MIB];
        Arrays.fill(expected, 16 * MIB, 18 * MIB, (byte) 1);
        expected[20 * MIB - 1] = 2;
        try (var served = ServedDirectory.writeback();
                var file = new RandomAccessFile(served.mounted.resolve("f").toFile(), "rw")) {
            for (int at = 0; at < expected.length; at += MIB) {
                file.write(expected, at, MIB);
                file.getFD().sync();
            }
            Arrays.fill(expected, 17 * MIB, 18 * MIB, (byte) 0);
            file.seek(17 * MIB);
            file.write(expected, 17 * MIB, MIB);
            file.getFD().sync();

            String below =
                    "/proc/%d/fd/%d/f"
                            .formatted(ProcessHandle.current().pid(), served.tree.descriptor());
            assertThat(Arrays.mismatch(Files.readAllBytes(Path.of(below)), expected)).isEqualTo(-1);
            String blocks = ServedDirectory.run(served.place, "stat", "-c", "%b", below);
            assertThat(Long.parseLong(blocks.strip()) * 512).isGreaterThanOrEqualTo(20 * MIB);
        }
    }
}
