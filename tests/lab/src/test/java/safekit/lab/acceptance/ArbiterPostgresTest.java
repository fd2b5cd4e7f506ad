package safekit.lab.acceptance;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import safekit.lab.host.Cut;
import safekit.lab.host.LabHost;
import safekit.lab.product.Node;

/** The whole table of losses, with a third node as the arbiter. */
@EnabledIf(
        value = "safekit.lab.acceptance.PostgresTest#isInstalled",
        disabledReason = "PostgreSQL is not installed: apt-get install postgresql")
class ArbiterPostgresTest extends WithPostgresAndArbiter {
    private void loseArbiter(Node observer) {
        arbiterHost().powerOff();
        awaitResource(observer, "arbiter.state", "down");
    }

    @Test
    void nothing_stops_when_the_arbiter_is_lost() {
        loseArbiter(protectedPair());
        serves();
        pair.nodes().forEach(node -> node.neverLogged("Local state <any>"));
    }

    @Test
    void the_secondary_goes_on_when_the_primary_is_lost() {
        Node primary = protectedPair();
        primary.host().powerOff();
        goesOnAlone(pair.peer(primary));
    }

    @Test
    void the_primary_goes_on_when_the_secondary_and_later_the_arbiter_are_lost() {
        Node primary = protectedPair();
        pair.peer(primary).host().powerOff();
        goesOnAlone(primary);
        primary.mark();
        loseArbiter(primary);
        serves();
        primary.neverLogged("Local state <any>");
    }

    @Test
    void the_primary_keeps_the_lock_over_a_restart_of_the_arbiter_when_the_link_is_cut() {
        Node primary = protectedPair();
        Node secondary = pair.peer(primary);
        pair.lab().cut(Cut.between(primary.name(), secondary.name()));
        goesOnAlone(primary);
        secondary.becomes("WAIT NotReady");

        pair.lab().cut(Cut.between(primary.name(), arbiterHost().name()));
        loseArbiter(secondary);
        arbiter().boot();
        awaitResource(secondary, "arbiter.lock", "remote");
        serves();
        secondary.neverLogged(GRANTED);
    }

    @Test
    void the_old_primary_starts_alone_after_a_power_failure_of_all_hosts() {
        Node primary = protectedPair();
        List.of(arbiterHost(), primary.host(), pair.peer(primary).host())
                .forEach(LabHost::powerOff);
        arbiter().boot();
        primary.boot();
        primary.start();
        goesOnAlone(primary);
    }

    @Test
    void the_survivor_waits_for_an_arbiter_that_was_lost_first() {
        Node primary = protectedPair();
        Node secondary = pair.peer(primary);
        loseArbiter(secondary);
        primary.host().powerOff();
        secondary.becomes("WAIT NotReady").logged(REFUSED);
        arbiter().boot();
        goesOnAlone(secondary);
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void no_transaction_is_lost_in_random_partitions_and_pauses() {
        playRandomFaults();
    }
}
