package safekit.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.ReplicaSignal;
import safekit.core.replication.replica.CatchUp;
import safekit.linux.process.Program;
import safekit.replication.replica.Destination;
import safekit.replication.replica.ReplicaAddress;
import safekit.replication.replica.ReplicaFeed;
import safekit.replication.replica.ReplicaReceiver;

/**
 * Random file operations on a pair with a replica, with outages, switchovers and failovers in
 * between. The replica must end up with the primary's files. {@code -Dfsx.seed} repeats a run, and
 * {@code -Dreplica.rounds} lengthens it.
 */
@Tag("extended")
class ReplicaFeedTest {
    private static final int OPERATIONS = 150;
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    private final ReplicaAddress address =
            new ReplicaAddress(
                    "test",
                    new InetSocketAddress(Loopback.ADDRESS, Loopback.newPort()),
                    ClusterKey.of(new byte[ClusterKey.SIZE]));

    /** Its recovery points are plain copies, so it works on any file system. */
    private static final class Copies implements Destination {
        final Path root;
        final List<CatchUp> catchUps = new CopyOnWriteArrayList<>();
        volatile long newest;
        volatile boolean full;
        volatile boolean distrusted;
        private long lastSource;

        Copies(Path root) {
            this.root = root;
        }

        @Override
        public Destination.Copy open(ReplicaSignal.Offer offer) throws IOException {
            CatchUp catchUp =
                    CatchUp.of(
                            Files.exists(root.resolve("" + offer.base())),
                            offer.source() == lastSource);
            sh(
                    catchUp == CatchUp.ROLL_BACK
                            ? "rm -r work; cp -a %d work".formatted(offer.base())
                            : "mkdir -p work/0 work/1");
            lastSource = offer.source();
            catchUps.add(catchUp);
            return directories("work").asCopy(catchUp != CatchUp.FULL, Optional.empty());
        }

        ReplicatedDirectories directories(String name) throws IOException {
            return ReplicatedDirectories.open(
                    List.of(root.resolve(name + "/0"), root.resolve(name + "/1")));
        }

        @Override
        public void store(ReplicaSignal.Point point, Bytes configuration) throws IOException {
            sh("cp -a work " + point.id());
            newest = point.id();
        }

        @Override
        public void requireSpace() throws IOException {
            if (full) {
                throw new IOException("full");
            }
        }

        @Override
        public void distrust() {
            distrusted = true;
        }

        private void sh(String line) throws IOException {
            Program.Result result = Program.of("sh", "-ec", line).directory(root).run(DEADLINE);
            if (!result.succeeded()) {
                throw new IOException(result.errors());
            }
        }
    }

    private ReplicaFeed feed(Pair pair, long bytesPerSecond) {
        ReplicaFeed feed = pair.primary.replication.replica();
        feed.setTarget(
                new ReplicaFeed.Target(
                        address, bytesPerSecond == 0, bytesPerSecond, Duration.ofMillis(700)));
        feed.setServing(true);
        return feed;
    }

    private static void assertEqual(Pair pair, Copies copies, String when) throws IOException {
        assertThat(pair.primary.replication.replica().flush(DEADLINE))
                .as("%s: %s", when, pair.primary)
                .isTrue();
        try (var point = copies.directories("" + copies.newest)) {
            var actual = Trees.of(point.tree()).entrySet();
            var expected = Trees.of(pair.primary.visible()).entrySet();
            assertThat(
                            Stream.concat(
                                    actual.stream().filter(each -> !expected.contains(each)),
                                    expected.stream().filter(each -> !actual.contains(each))))
                    .as("%s: replica, then primary", when)
                    .isEmpty();
        }
        assertThat(copies.distrusted).as("%s: %s", when, pair.primary).isFalse();
    }

    @Test
    void only_the_first_catch_up_compares_everything() throws IOException {
        long seed = Long.getLong("fsx.seed", System.nanoTime() % 1_000_000);
        var random = new Random(seed);
        try (var pair = new Pair(Host.Options.RECEIPT);
                var testers = new Testers(seed, 2)) {
            Files.setPosixFilePermissions(pair.base, PosixFilePermissions.fromString("rwxr-xr-x"));
            Path plain = Files.createDirectory(pair.base.resolve("plain"));
            var copies = new Copies(Files.createDirectory(pair.base.resolve("replica")));
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            testers.make(pair.primary.directory, plain);
            testers.at(pair.primary.directory, plain);
            for (int round = 0; round < Integer.getInteger("replica.rounds", 8); round++) {
                try (var _ = new ReplicaReceiver(address, copies, _ -> {})) {
                    testers.begin(OPERATIONS);
                    feed(pair, 0);
                    var _ = testers.answers();
                    testers.closeFiles();
                    assertEqual(pair, copies, "-Dfsx.seed=%d, round %d".formatted(seed, round));
                    testers.begin(OPERATIONS);
                    assertThat(pair.primary.replication.replica().flush(DEADLINE)).isTrue();
                }
                var _ = testers.answers();
                testers.run(OPERATIONS);
                testers.closeFiles();
                changeRoles(pair, random.nextInt(4));
                testers.at(pair.primary.directory, plain);
                testers.run(random.nextInt(1, OPERATIONS));
            }
            testers.closeFiles();
            assertThat(copies.catchUps).as("-Dfsx.seed=" + seed).containsOnlyOnce(CatchUp.FULL);
        }
    }

    private static void changeRoles(Pair pair, int choice) throws IOException {
        if (choice == 3) {
            pair.takeOver();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
        } else {
            for (int swaps = 0; swaps < choice; swaps++) {
                pair.swap();
            }
        }
    }

    /** At this rate, the writes would take hours if they waited for the link. */
    @Test
    void the_application_outruns_a_slow_or_full_replica() throws IOException {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            var copies = new Copies(Files.createDirectory(pair.base.resolve("replica")));
            pair.alone();
            try (var _ = new ReplicaReceiver(address, copies, _ -> {})) {
                ReplicaFeed feed = feed(pair, 20_000);
                assertEqual(pair, copies, "at first");
                byte[] data = new byte[1 << 20];
                for (int mebibytes = 0; mebibytes < 150; mebibytes++) {
                    Arrays.fill(data, (byte) mebibytes);
                    Files.write(pair.primary.directory.resolve("file"), data);
                }
                Host.until(() ->
                        pair.primary.noted("MiB behind") || pair.primary.noted("writes faster"));
                copies.full = true;
                feed(pair, 0);
                Host.until(() -> feed.status().error().equals("full"));
                copies.full = false;
                assertEqual(pair, copies, "afterwards");
                assertThat(copies.catchUps).containsOnlyOnce(CatchUp.FULL);
            }
        }
    }
}
