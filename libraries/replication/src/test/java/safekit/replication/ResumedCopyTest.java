package safekit.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.ha.generation.GenerationComparison;

/** What an interrupted copy has brought over is not sent again: at most its hashes are. */
@Timeout(180)
@Tag("extended")
class ResumedCopyTest {
    private static final int BLOCK = 4096;
    private static final int SIZE = 16 << 20;

    /** Slow enough to be interrupted in the middle. */
    private static final Host.Options SLOW =
            new Host.Options(true, TimeUnit.SECONDS.toNanos(20), 8 << 20);

    /** A piece that was underway, and blocks of which a part was there. */
    private static final long BORDERS = 1 << 20;

    private final Random random = new Random(1);

    private byte[] noise(int size) {
        byte[] content = new byte[size];
        random.nextBytes(content);
        return content;
    }

    /** Interrupts a copy when the middle of the file is on the secondary. */
    private static void half(Pair pair, GenerationComparison.Copy plan, boolean killed)
            throws IOException {
        Path large = pair.secondary.directory.resolve("large");
        byte[] middle = middle(pair.primary.directory.resolve("large"));
        pair.beginCopy(plan);
        Host.until(() -> Arrays.equals(middle, middle(large)));
        if (killed) {
            pair.loseSecondary();
        } else {
            pair.cutStream();
        }
    }

    /** The block there; nothing while there is no file. */
    private static byte[] middle(Path file) {
        try (var channel = FileChannel.open(file, StandardOpenOption.READ)) {
            ByteBuffer block = ByteBuffer.allocate(BLOCK);
            int _ = channel.read(block, channel.size() / 2);
            return block.array();
        } catch (IOException missing) {
            return new byte[0];
        }
    }

    /** Bytes of the blocks in which the two files differ. */
    private static long missing(Pair pair) throws IOException {
        byte[] here = Files.readAllBytes(pair.primary.directory.resolve("large"));
        Path there = pair.secondary.directory.resolve("large");
        byte[] copy = Files.exists(there) ? Files.readAllBytes(there) : new byte[0];
        byte[] padded = Arrays.copyOf(copy, here.length);
        long missing = 0;
        for (int at = 0; at < here.length; at += BLOCK) {
            missing += Arrays.equals(here, at, at + BLOCK, padded, at, at + BLOCK) ? 0 : BLOCK;
        }
        return missing;
    }

    private static void theRestFollows(Pair pair, GenerationComparison.Copy plan)
            throws IOException {
        long missing = missing(pair);
        assertThat(missing).as("interrupted in the middle").isLessThan(SIZE * 3L / 4);
        pair.copy(plan);
        pair.quiesce();
        Trees.equal(pair, "after the second copy");
        assertThat(pair.primary.copies.getLast().bytes()).isBetween(missing, missing + BORDERS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void of_a_full_copy(boolean killed) throws Exception {
        try (var pair = new Pair(SLOW)) {
            pair.alone();
            Files.write(pair.primary.directory.resolve("large"), noise(SIZE));
            half(pair, GenerationComparison.Copy.EVERYTHING, killed);
            theRestFollows(pair, GenerationComparison.Copy.EVERYTHING);
        }
    }

    /** Blocks that the fine map knows are sent without a comparison, but only the first time. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void of_the_blocks_that_changed(boolean killed) throws Exception {
        try (var pair = new Pair(SLOW)) {
            pair.alone();
            Path large = pair.primary.directory.resolve("large");
            Files.write(large, noise(2 * SIZE));
            Files.write(pair.secondary.directory.resolve("large"), Files.readAllBytes(large));
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            pair.part();
            try (var channel = FileChannel.open(large, StandardOpenOption.WRITE)) {
                for (int block = 0; block < 2 * SIZE / BLOCK; block += 2) {
                    channel.write(ByteBuffer.wrap(noise(BLOCK)), (long) block * BLOCK);
                }
            }
            half(pair, GenerationComparison.Copy.SENDER_CHANGES, killed);
            theRestFollows(pair, GenerationComparison.Copy.SENDER_CHANGES);
        }
    }

    /** The receiver made it anew: what its log says of the file before says nothing of this one. */
    private void afterTheReceiverChanged(
            Pair pair, boolean killed, Pair.Serving before, Pair.Serving lost) throws IOException {
        pair.alone();
        Path there = pair.secondary.directory.resolve("large");
        byte[] content = noise(SIZE);
        Files.write(pair.primary.directory.resolve("large"), content);
        Files.write(there, content);
        before.run();
        pair.copy(GenerationComparison.Copy.EVERYTHING);
        pair.part();
        pair.secondaryServes(() -> {
            try (var channel = FileChannel.open(there, StandardOpenOption.WRITE)) {
                channel.write(ByteBuffer.wrap(noise(BLOCK)), SIZE / 2);
            }
        });
        lost.run();
        half(pair, GenerationComparison.Copy.ALL_CHANGES, killed);
        pair.copy(GenerationComparison.Copy.ALL_CHANGES);
        pair.quiesce();
        Trees.equal(pair, "after the second copy");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void of_a_file_with_two_names_that_only_the_receiver_changed(boolean killed) throws Exception {
        try (var pair = new Pair(SLOW)) {
            Pair.Serving named =
                    () -> {
                        for (Host host : new Host[] {pair.primary, pair.secondary}) {
                            Path large = host.directory.resolve("large");
                            Files.createLink(host.directory.resolve("second"), large);
                        }
                    };
            afterTheReceiverChanged(pair, killed, named, () -> {});
        }
    }

    /** Its log does not say where the file is, so everything is gone through, the next time too. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void of_a_file_that_the_receiver_has_elsewhere(boolean killed) throws Exception {
        try (var pair = new Pair(SLOW)) {
            Path there = pair.secondary.directory;
            Pair.Serving moved =
                    () -> Files.move(there.resolve("large"), there.resolve("elsewhere"));
            afterTheReceiverChanged(pair, killed, () -> {}, moved);
        }
    }
}
