package safekit.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import safekit.core.ha.generation.GenerationComparison;
import safekit.replication.settings.StreamStatistics;

@Timeout(180)
@Tag("extended")
class CompressionTest {
    /** Returns the bytes on the network for each byte of data. */
    private static double replicate(Integer... compressing) throws IOException {
        try (var pair = new Pair(Host.Options.RECEIPT.compressedOn(compressing))) {
            String text = "a line that repeats\n".repeat(400_000);
            byte[] noise = new byte[300_000];
            new Random(1).nextBytes(noise);
            pair.alone();
            Files.writeString(pair.primary.directory.resolve("copied"), text);
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            Files.writeString(pair.primary.directory.resolve("written"), text);
            Files.write(pair.primary.directory.resolve("noise"), noise);
            new Application(pair.primary.other, 1, 6).steps(50);
            pair.quiesce();
            Trees.equal(pair, "compression");
            StreamStatistics sent = pair.primary.replication.figures();
            return (double) sent.out() / (sent.replication() + sent.resync());
        }
    }

    @Test
    void resyncs_and_writes_are_compressed() throws IOException {
        assertThat(replicate(0, 1)).isLessThan(0.3);
    }

    @Test
    void zeros_are_never_sent() throws IOException {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            byte[] data = new byte[8 << 20];
            for (int at = 0; at < data.length; at += 100_000) {
                data[at] = 1;
            }
            pair.alone();
            Files.write(pair.primary.directory.resolve("copied"), data);
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            Files.write(pair.primary.directory.resolve("written"), data);
            pair.quiesce();
            Trees.equal(pair, "zeros");
            assertThat(pair.primary.replication.figures().out()).isLessThan(data.length / 4);
        }
    }

    @Test
    void a_peer_that_does_not_offer_compression_gets_plain_frames() throws IOException {
        assertThat(replicate(0)).isGreaterThan(0.99);
        assertThat(replicate(1)).isGreaterThan(0.99);
    }
}
