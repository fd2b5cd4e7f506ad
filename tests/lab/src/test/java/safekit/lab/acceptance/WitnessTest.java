package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import safekit.lab.host.Cut;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/**
 * The network between the nodes is cut and only one of them reaches the split-brain witness: only
 * that one serves. Then the same with random cuts. The client host is the witness.
 */
class WitnessTest extends OnTwoNodes {
    private static final String WITNESS = "client";
    private static final int ROUNDS = Integer.getInteger("witness.rounds", 5);
    private static final NotesModule MODULE = NotesModule.quick().withWitness("10.77.0.100");

    /** How long a paused node needs to notice that it was paused, as in {@link FaultMatrix}. */
    private static final Duration HEARING = Duration.ofSeconds(1);

    WitnessTest() {
        super(MODULE);
    }

    /** Cuts everything that the far node sends to the near one and to the witness. */
    private static List<Cut> from(Node far, Node near) {
        return List.of(Cut.oneWay(far.name(), near.name()), Cut.oneWay(far.name(), WITNESS));
    }

    /** Cuts everything that the near node and the witness send to the far node. */
    private static List<Cut> to(Node far, Node near) {
        return List.of(Cut.oneWay(near.name(), far.name()), Cut.oneWay(WITNESS, far.name()));
    }

    private static List<Cut> around(Node far, Node near) {
        var all = new ArrayList<>(from(far, near));
        all.addAll(to(far, near));
        return all;
    }

    @Test
    void the_node_without_witness_waits() {
        pair.paired();
        assertThat(node2.resource("splitbrain.uptodate")).isEqualTo("up");
        pair.lab().cut(around(node2, node1));
        node1.becomes("ALONE Ready");
        node2.becomes("WAIT NotReady")
                .logged(
                        "Resource splitbrain.uptodate set to down by splitbraincheck",
                        "Action wait from failover rule splitbrain_failure",
                        "Local state WAIT NotReady")
                .neverLogged(NO_HEARTBEAT);
        pair.lab().heal();
        node2.becomes("SECOND Ready");
        node1.becomes("PRIM Ready");
        assertThat(node2.resource("splitbrain.uptodate")).isEqualTo("up");
    }

    /**
     * The property {@code witness.rounds} sets the number of rounds; {@code witness.seed} repeats a
     * run.
     */
    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void there_are_never_two_servers_in_random_schedules() {
        long seed = Long.getLong("witness.seed", System.nanoTime());
        System.out.println("witness: -Dwitness.seed=" + seed);
        var random = new Random(seed);
        for (int round = 1; round <= ROUNDS; round++) {
            round(round, random);
        }
    }

    private void round(int number, Random random) {
        pair.paired();
        Node far = random.nextBoolean() ? node1 : node2;
        Node near = pair.peer(far);
        boolean pauses = random.nextInt(3) == 0;
        try (var client = pair.client();
                var watch = pair.watch()) {
            client.awaitProgress(PROGRESS);
            String what = pauses ? pause(far, random) : cut(far, near, random);
            pair.lab().heal();
            pair.converges();
            client.awaitProgress(PROGRESS);
            System.out.printf("witness, round %d: %s %s%n", number, far.name(), what);
            assertThat(pair.verify(client).lost()).isEmpty();
            assertThat(watch.longestOverlap())
                    .as(what + " of " + far.name())
                    .isLessThanOrEqualTo(pauses ? HEARING : Duration.ZERO);
        }
    }

    private static String pause(Node node, Random random) {
        node.host().pause();
        lasts(1 + 2 * random.nextDouble());
        node.host().resume();
        return "is paused";
    }

    /** Cuts one direction first, and the other one at once, later, or never. */
    private String cut(Node far, Node near, Random random) {
        boolean deafFirst = random.nextBoolean();
        pair.lab().cut(deafFirst ? to(far, near) : from(far, near));
        double between = Math.max(0, 2 * random.nextDouble() - 0.5);
        lasts(between);
        if (random.nextInt(3) > 0) {
            pair.lab().cut(deafFirst ? from(far, near) : to(far, near));
        }
        lasts(0.5 + 2 * random.nextDouble());
        return (deafFirst ? "is deaf" : "is mute") + ", both after " + between + " timeouts";
    }

    private static void lasts(double timeouts) {
        long end = System.nanoTime() + (long) (timeouts * MODULE.timeout().toNanos());
        while (System.nanoTime() < end) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }
}
