package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Cut;
import safekit.lab.host.LabHost;
import safekit.lab.product.Node;
import safekit.lab.product.PostgresScripts;

/**
 * PostgreSQL under pgbench on a mirror with an arbiter: whatever is lost, no acknowledged
 * transaction is missing afterwards, and nothing is quarantined. These losses are played with each
 * kind of arbiter.
 */
abstract class WithPostgresAndArbiter extends WithArbiter {
    private static final int ROUNDS = Integer.getInteger("arbiter.rounds", 3);

    private Postgres postgres;

    @BeforeAll
    void postgres_is_the_application() {
        pair.nodes().forEach(PostgresScripts::installOn);
        pair.configure(module());
        pair.paired();
        postgres = new Postgres(pair);
        postgres.begin();
    }

    LabHost arbiterHost() {
        return arbiter().host();
    }

    void wipeArbiter() {
        arbiter().killDaemon();
        arbiter().sh("rm -r " + arbiter().safevar().resolve("arbiter")).orThrow();
        arbiter().boot();
    }

    @AfterAll
    void stop_the_load() {
        if (postgres != null) {
            postgres.close();
            System.out.println("arbiter: " + postgres.commits() + " commits were acknowledged");
        }
    }

    @AfterEach
    void the_pair_recovers_with_every_transaction() {
        protectedPair();
        serves();
        for (Node node : pair.nodes()) {
            String quarantine = node.safevar() + "/modules/" + node.module() + "/quarantine";
            assertThat(
                            node.sh("test ! -e %1$s || ls -A %1$s".formatted(quarantine))
                                    .orThrow()
                                    .out())
                    .as("the quarantine of " + node.name())
                    .isEmpty();
        }
    }

    void serves() {
        postgres.awaitProgress(PROGRESS);
        postgres.nothingIsLost();
    }

    void goesOnAlone(Node node) {
        node.becomes("ALONE Ready").logged(GRANTED);
        serves();
    }

    @Test
    void the_secondary_goes_on_when_the_primary_loses_all_networks() {
        Node primary = protectedPair();
        pair.lab().cut(Cut.around(primary.name()));
        goesOnAlone(pair.peer(primary));
        assertThat(pair.peer(primary).log())
                .anyMatch(line -> line.contains("heartbeat.default set to down"));
        primary.logged(REFUSED).neverLogged(GRANTED);
    }

    @Test
    void a_wiped_arbiter_does_not_grant_the_lock_a_second_time() {
        Node primary = protectedPair();
        Node secondary = pair.peer(primary);
        pair.lab().cut(Cut.between(primary.name(), secondary.name()));
        goesOnAlone(primary);
        secondary.becomes("WAIT NotReady");

        wipeArbiter();
        awaitResource(secondary, "arbiter.lock", "unconfirmed");
        serves();
        secondary.neverLogged(GRANTED);
    }

    /** {@code arbiter.rounds} sets the number of rounds; {@code arbiter.seed} repeats a run. */
    void playRandomFaults() {
        long seed = Long.getLong("arbiter.seed", System.nanoTime());
        System.out.println("arbiter: -Darbiter.seed=" + seed);
        var random = new Random(seed);
        for (int round = 1; round <= ROUNDS; round++) {
            Node primary = protectedPair();
            var faults = new ArrayList<String>();
            for (int count = 1 + random.nextInt(2); count > 0; count--) {
                faults.add(fault(random));
                lasts(TIMEOUT.multipliedBy(random.nextInt(5, 30)).dividedBy(10));
            }
            the_pair_recovers_with_every_transaction();
            System.out.printf(
                    "arbiter, round %d: %s; primary %s, then %s%n",
                    round, String.join(", ", faults), primary.name(), pair.primary().name());
        }
    }

    String fault(Random random) {
        var hosts = new ArrayList<>(List.of(node1.host(), node2.host(), arbiterHost()));
        Collections.shuffle(hosts, random);
        String one = hosts.get(0).name();
        String other = hosts.get(1).name();
        return switch (random.nextInt(4)) {
            case 0 -> {
                pair.lab().cut(Cut.between(one, other));
                yield "cut between " + one + " and " + other;
            }
            case 1 -> {
                pair.lab().cut(Cut.oneWay(one, other));
                yield "cut from " + one + " to " + other;
            }
            case 2 -> {
                pair.lab().cut(Cut.around(one));
                yield one + " isolated";
            }
            default -> {
                hosts.get(0).pause();
                yield one + " paused";
            }
        };
    }

    static void lasts(Duration fault) {
        long end = System.nanoTime() + fault.toNanos();
        while (System.nanoTime() - end < 0) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }
}
