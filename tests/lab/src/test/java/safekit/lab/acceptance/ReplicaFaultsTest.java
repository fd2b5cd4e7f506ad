package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.host.Lab;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;
import safekit.lab.product.ReplicaSite;

/**
 * Whatever fails, a distant replica's newest recovery point is consistent and complete up to its
 * time. Each round checks the point that a fault leaves, and one after the repair.
 */
@Tag("lab")
class ReplicaFaultsTest {
    private static final int ROUNDS = Integer.getInteger("replica.rounds", 3);
    private static final long SEED = Long.getLong("replica.seed", System.nanoTime());
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    /** At this rate, catching up with a burst takes 25 s. */
    private static final int SLOW_MEGABITS = 2;

    /** The first pass takes them in this order, and later ones at random. */
    private enum Fault {
        REPLICA_OFF_DURING_CATCH_UP,
        PRIMARY_OFF_DURING_CATCH_UP,
        SWITCHOVER,
        PRIMARY_OFF_WITH_REPLICA_AHEAD,
        REPLICA_OFF,
        SWITCHOVER_WITHOUT_REPLICA,
        SECONDARY_OFF,
        ALL_OFF,
        REPLICA_LINK_CUT,
        PAIR_STREAM_CUT
    }

    private final Random random = new Random(SEED);
    private Pair pair;
    private ReplicaSite site;

    @RegisterExtension
    final FailureReport report =
            new FailureReport(() -> List.of(pair.node1(), pair.node2(), pair.third()));

    @BeforeEach
    void open() {
        pair =
                Pair.openWithThird(
                        NotesModule.quick().withPulses(6).withReplication("commit", "sync"),
                        Lab.open(6L << 30));
        site = new ReplicaSite(pair, NotesModule.NAME);
    }

    @AfterEach
    void close() {
        if (pair != null) {
            pair.close();
        }
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void the_newest_recovery_point_has_every_commit_up_to_its_time() throws IOException {
        System.out.println("-Dreplica.seed=" + SEED);
        var load = new ReplicaLoad(pair);
        site.makeDistant();
        pair.paired();
        load.awaitProgress();
        pair.node1().order("replica", "add", site.node().name(), "--size", "4");
        load.check(site, site.awaitNewPoint());
        var faults = new ArrayList<>(List.of(Fault.values()));
        for (int round = 1; round <= ROUNDS; round++) {
            Fault fault = faults.get((round - 1) % faults.size());
            System.out.printf("%s round %d: %s%n", Instant.now(), round, fault);
            play(fault, load);
            if (round % faults.size() == 0) {
                Collections.shuffle(faults, random);
            }
        }
    }

    private void play(Fault fault, ReplicaLoad load) {
        pair.mark();
        pauseUpTo(Duration.ofSeconds(3));
        inject(fault, pair.primary());
        if (!site.node().host().isOn()) {
            site.cutStream(); // Otherwise a new point could hide the one that has survived.
            site.bootDistant();
        }
        load.check(site, site.awaitPointAfter(Instant.EPOCH));

        site.limitBandwidth(ReplicaSite.MEGABITS);
        pair.whole();
        load.awaitProgress();
        int commits = load.check(site, site.awaitNewPoint());
        List<String> catchUps =
                pair.nodes().stream().flatMap(node -> site.catchUpsOf(node).stream()).toList();
        System.out.printf("  all %d commits are there; %s%n", commits, catchUps);
        if (fault == Fault.SWITCHOVER || fault == Fault.SWITCHOVER_WITHOUT_REPLICA) {
            assertThat(catchUps).isNotEmpty().allMatch(line -> line.contains("incremental"));
        }
    }

    private void inject(Fault fault, Node primary) {
        Node secondary = pair.peer(primary);
        Cut pairStream = Cut.oneWay(primary.name(), secondary.name()).of(Cut.Traffic.FLOW);
        switch (fault) {
            case REPLICA_OFF_DURING_CATCH_UP -> powerOffDuringCatchUp(primary, site.node());
            case PRIMARY_OFF_DURING_CATCH_UP -> {
                powerOffDuringCatchUp(primary, primary);
                secondary.becomes("ALONE Ready");
            }
            case SWITCHOVER -> switchOver(primary);
            case PRIMARY_OFF_WITH_REPLICA_AHEAD -> {
                pair.lab().cut(pairStream);
                pauseUpTo(Duration.ofMillis(700));
                primary.host().powerOff();
                secondary.becomes("ALONE Ready");
            }
            case REPLICA_OFF -> site.node().host().powerOff();
            case SWITCHOVER_WITHOUT_REPLICA -> {
                site.cutStream();
                switchOver(primary);
            }
            case SECONDARY_OFF -> {
                secondary.host().powerOff();
                primary.becomes("ALONE Ready");
            }
            case ALL_OFF ->
                    List.of(site.node(), primary, secondary)
                            .forEach(node -> node.host().powerOff());
            case REPLICA_LINK_CUT -> {
                site.cutStream();
                awaitReplica(primary, "is not connected");
            }
            case PAIR_STREAM_CUT -> {
                pair.lab().cut(pairStream);
                primary.becomes("ALONE Ready");
            }
        }
    }

    private void switchOver(Node primary) {
        primary.swap();
        pair.peer(primary).becomes("PRIM Ready");
    }

    private void powerOffDuringCatchUp(Node primary, Node victim) {
        site.cutStream();
        site.node().host().kill(site.receiver());
        awaitReplica(primary, "is not connected");
        ReplicaLoad.writeBurst(primary);
        Instant written = Instant.now();
        site.limitBandwidth(SLOW_MEGABITS);
        pair.lab().heal();
        awaitReplica(primary, "is catching up");
        pauseUpTo(Duration.ofSeconds(5));
        if (random.nextBoolean()) {
            // The half-updated working copy then survives a power loss.
            site.node().sh("sync -f " + site.store()).orThrow();
        }
        assertThat(site.newest().orElseThrow().time())
                .as("the catch-up is unfinished")
                .isBefore(written);
        victim.host().powerOff();
    }

    private static void awaitReplica(Node primary, String state) {
        Await.until(
                "the replica " + state,
                DEADLINE,
                () -> primary.look("replica", "list").contains(state));
    }

    /** Chooses the moment of a fault. */
    private void pauseUpTo(Duration longest) {
        LockSupport.parkNanos(random.nextLong(longest.toNanos()));
    }
}
