package safekit.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import safekit.core.ha.generation.GenerationComparison;
import safekit.replication.settings.Report;
import safekit.replication.settings.ResyncStatistics;

/** What the secondary is told of a copy, and how fast a copy may be. */
@Timeout(120)
@Tag("slow")
class CopyTest {
    private static byte[] noise(int size) {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        return content;
    }

    @Test
    void the_secondary_counts_what_was_copied() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            Path directory = pair.primary.directory;
            Files.write(directory.resolve("new"), noise(3_000_000));
            Files.write(directory.resolve("same"), noise(1_000_000));
            Files.write(pair.secondary.directory.resolve("same"), noise(1_000_000));
            Files.createDirectory(directory.resolve("empty"));
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            Report.Statistics received = pair.secondary.received.getLast();
            assertThat(received.bytes()).isEqualTo(3_000_000);
            assertThat(received.files()).isEqualTo(1);
            assertThat(pair.secondary.received).hasSize(1);
            assertThat(pair.primary.received).isEmpty();
        }
    }

    @Test
    void a_copy_is_not_faster_than_it_may_be() throws Exception {
        long bytesPerSecond = 4_000_000;
        var slow = new Host.Options(true, TimeUnit.SECONDS.toNanos(20), bytesPerSecond);
        try (var pair = new Pair(slow)) {
            pair.alone();
            Files.write(pair.primary.directory.resolve("large"), noise(8_000_000));
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            assertThat(pair.secondary.received.getLast().seconds()).isGreaterThan(1.6);
        }
    }

    @Test
    void progress_counts_data_that_differs_only_when_it_has_been_sent() throws Exception {
        long bytesPerSecond = 100_000;
        var slow = new Host.Options(true, TimeUnit.SECONDS.toNanos(20), bytesPerSecond);
        try (var pair = new Pair(slow)) {
            pair.alone();
            Files.write(pair.primary.directory.resolve("large"), noise(20_000_000));
            Files.write(pair.secondary.directory.resolve("large"), noise(20_000_001));
            pair.beginCopy(GenerationComparison.Copy.EVERYTHING);
            ReplicationQueries primary = pair.primary.replication.inquiries();
            Host.until(() -> primary.progress().bytesDone() > 0);
            ResyncStatistics progress = primary.progress();
            long allowed = (long) (bytesPerSecond * (progress.seconds() + 2));
            assertThat(progress.bytesDone()).isLessThan(allowed);
        }
    }

    @Test
    void progress_counts_each_byte_once() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            long total = 0;
            for (int size : new int[] {1_000, 200_000, 9_000_000}) {
                byte[] changed = noise(size);
                changed[size / 2]++;
                for (String name : List.of("new", "same", "changed")) {
                    Files.write(pair.primary.directory.resolve(name + size), noise(size));
                    total += size;
                }
                Files.write(pair.secondary.directory.resolve("same" + size), noise(size));
                Files.write(pair.secondary.directory.resolve("changed" + size), changed);
            }
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            assertThat(pair.primary.replication.inquiries().progress().bytesDone())
                    .isEqualTo(total);
        }
    }

    @Test
    void writes_of_the_application_are_not_slowed_down_with_the_copy() throws Exception {
        var slow = new Host.Options(true, TimeUnit.SECONDS.toNanos(20), 100_000);
        try (var pair = new Pair(slow)) {
            pair.alone();
            Files.write(pair.primary.directory.resolve("large"), noise(60_000_000));
            pair.beginCopy(GenerationComparison.Copy.EVERYTHING);
            Path file = pair.primary.directory.resolve("application");
            for (int i = 0; i < 20; i++) {
                Files.write(file, noise(1_000_000));
            }
            Path there = pair.secondary.directory.resolve("application");
            Host.until(() -> Files.exists(there));
            assertThat(pair.primary.copies).isEmpty();
        }
    }
}
