package safekit.linux.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;

class DirectReadsTest {
    private static final int OFFSET = 1 << 20;
    private static final int SIZE = 4 * DirectReads.ALIGNMENT;

    @Test
    void only_what_is_not_cached_is_read_directly_and_stays_uncached() throws IOException {
        var content = new byte[OFFSET + SIZE - 100];
        new Random(1).nextBytes(content);
        Path directory =
                java.nio.file.Files.createTempDirectory(Path.of("/var/tmp"), "safekit-direct-");
        Path path = java.nio.file.Files.write(directory.resolve("f"), content);
        try (var tree = LowerTree.open(directory);
                var open = OpenFile.of(path, OpenFlags.READ_ONLY);
                var arena = Arena.ofConfined()) {
            int descriptor = open.descriptor();
            assumeTrue(Files.cachedPages(descriptor, 0, SIZE) >= 0, "needs Linux 6.5");
            var status = new FileStatus();
            assertThat(tree.lookup(List.of(new byte[] {'f'}), status)).isNotNegative();
            var file = new InodeId(status.inode, status.generation);
            long buffer = arena.allocate(SIZE, DirectReads.ALIGNMENT).address();
            var reads = new DirectReads(tree);
            assertThat(reads.read(file, descriptor, buffer, SIZE, OFFSET))
                    .as("cached")
                    .isNegative();

            assertThat(Files.sync(descriptor)).isZero();
            assertThat(Files.forgetCached(descriptor)).isZero();
            assertThat(reads.read(file, descriptor, buffer, 100, OFFSET))
                    .as("unaligned")
                    .isNegative();
            int count = reads.read(file, descriptor, buffer, SIZE, OFFSET);
            reads.closeAll();
            assertThat(count).isEqualTo(SIZE - 100);
            assertThat(Memory.bytesAt(buffer, count))
                    .isEqualTo(Arrays.copyOfRange(content, OFFSET, content.length));
            assertThat(Files.cachedPages(descriptor, OFFSET, SIZE)).isZero();
        } finally {
            java.nio.file.Files.delete(path);
            java.nio.file.Files.delete(directory);
        }
    }
}
