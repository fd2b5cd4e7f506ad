package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Cut;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/**
 * An arbiter protects a mirror through one-sided changes, restored disks, full disks and reboots.
 */
class ArbiterFaultsTest extends WithArbiter {
    /** A start waits for the heartbeat timeout, so that is as short as the arbiter allows. */
    private static final NotesModule WITHOUT =
            NotesModule.quick().withTimeout(TIMEOUT.multipliedBy(3));

    private static final NotesModule WITH = WITHOUT.withArbiter(TIMEOUT);
    private static final String WAITS = "Action wait from failover rule ";
    private static final String RESTORED =
            "The arbiter reports that this node was restored from a snapshot or backup.<advice>";

    @BeforeAll
    void start() {
        pair.configure(WITH);
        pair.paired();
    }

    @Test
    void one_node_cannot_drop_its_arbiter_by_any_route() {
        Node primary = protectedPair();
        Node secondary = pair.peer(primary);
        refusedAsDifferent(pair.reconfigure(primary, WITHOUT));
        refusedAsDifferent(primary.safekit("-H", primary.name(), "-E", primary.module()));
        pair.edit(primary, WITH);

        secondary.stop().becomes("STOP NotReady").order("deconfig");
        refusedAsDifferent(pair.reconfigure(secondary, WITHOUT));
        pair.reconfigure(secondary, WITH).orThrow();
        assertThat(protectedPair()).isSameAs(primary);
    }

    private static void refusedAsDifferent(Outcome outcome) {
        assertThat(outcome.succeeded()).as(outcome.toString()).isFalse();
        assertThat(outcome.toString())
                .contains("must be the same on both nodes", "the arbiter node3");
    }

    @Test
    void a_change_that_has_reached_one_node_gives_no_second_primary() {
        Node primary = protectedPair();
        Node secondary = pair.peer(primary);
        pair.edit(secondary, WITHOUT);
        assertThat(pair.reconfigure(primary, WITHOUT).orThrow().toString())
                .contains(secondary.name() + " still has the arbiter node3");
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            pair.lab().cut(Cut.between(primary.name(), secondary.name()));
            secondary.becomes("ALONE Ready").logged(GRANTED);
            primary.logged(WAITS + "protection_changed").neverLogged("Local state ALONE <any>");
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        pair.whole();
        pair.configure(WITH);
    }

    @Test
    void a_node_that_is_restored_from_a_snapshot_does_not_serve_beside_its_peer() {
        Node restored = protectedPair();
        Node other = pair.peer(restored);
        other.stop().becomes("STOP NotReady");
        restored.becomes("ALONE Ready").stop().becomes("STOP NotReady");
        restored.sh("sync -f .").orThrow();
        restored.host().powerOff();
        restored.host().snapshotDisk();
        assertThat(protectedPair()).isSameAs(restored);
        restored.host().powerOff();
        other.becomes("ALONE Ready");

        restored.host().revertDisk();
        List<Cut> link = Cut.between(restored.name(), other.name());
        pair.lab().cut(link);
        restored.boot();
        restored.mark().start().logged(RESTORED).neverLogged("Local state ALONE <any>");
        restored.stop().becomes("STOP NotReady").attempt("prim");
        restored.logged("prim refused: this node was restored <reason>").becomes("STOP NotReady");

        // Without the arbiter it cannot know. It stops as soon as the arbiter answers.
        arbiter().host().pause();
        restored.start().becomes("ALONE Ready").mark();
        arbiter().host().resume();
        restored.logged(RESTORED).becomes("WAIT NotReady");
        assertThat(other.state()).isEqualTo("ALONE Ready");
        assertThat(protectedPair()).isSameAs(other);
        pair.becomesEqual();
    }

    @Test
    void an_arbiter_with_a_full_disk_grants_its_lock() {
        Node primary = protectedPair();
        arbiter().host().fillDisk();
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            pair.peer(primary).host().powerOff();
            primary.becomes("ALONE Ready").logged(GRANTED).neverLogged(REFUSED);
            client.awaitProgress(PROGRESS);
        } finally {
            arbiter().host().freeDisk();
        }
    }

    @Test
    void an_arbiter_that_cannot_write_is_reported_while_the_pair_is_healthy() {
        Node primary = protectedPair();
        arbiter().sh("chattr +i var/arbiter/*").orThrow();
        try {
            awaitStatus(primary, "the arbiter node3 cannot store the lock of notes");
            awaitStatus(primary, "protection by arbiter node3, not working");
        } finally {
            arbiter().sh("chattr -i var/arbiter/*").orThrow();
        }
        awaitStatus(primary, "All is well.");
        primary.neverLogged("Local state <any>");
    }

    @Test
    void a_waiting_node_can_be_rebooted() {
        Node primary = protectedPair();
        Node secondary = pair.peer(primary);
        write(primary, "before-the-wait");
        arbiter().host().powerOff();
        primary.host().powerOff();
        secondary.becomes("WAIT NotReady").logged(REFUSED);

        secondary.host().powerOff();
        secondary.boot();
        secondary.mark().attempt("start");
        secondary.logged(WAITS + "arbiter");
        arbiter().boot();
        secondary.becomes("ALONE Ready").logged(GRANTED);
        assertWritten(secondary, "before-the-wait");
    }

    @Test
    void after_a_power_failure_of_the_room_only_the_old_primary_starts_alone() {
        Node primary = protectedPair();
        Node secondary = pair.peer(primary);
        write(primary, "before-the-outage");
        List.of(arbiter(), secondary, primary).forEach(node -> node.host().powerOff());

        arbiter().boot();
        secondary.boot();
        secondary.mark().attempt("start");
        secondary.logged(WAITS + "rfs_notuptodate_server").neverLogged(GRANTED);
        secondary.host().powerOff();

        primary.boot();
        primary.mark().attempt("start");
        primary.becomes("ALONE Ready").logged(GRANTED);
        assertWritten(primary, "before-the-outage");
        assertThat(protectedPair()).isSameAs(primary);
        pair.becomesEqual();
    }

    @Test
    void after_a_power_failure_that_reached_the_primary_first_only_the_lock_holder_starts() {
        Node primary = protectedPair();
        Node secondary = pair.peer(primary);
        primary.host().powerOff();
        secondary.becomes("ALONE Ready");
        write(secondary, "after-the-failover");
        List.of(arbiter(), secondary).forEach(node -> node.host().powerOff());

        arbiter().boot();
        primary.boot();
        primary.mark().attempt("start");
        primary.logged(
                "This node may not continue without <node>: <node> holds the arbiter's lock");
        primary.neverLogged(GRANTED).host().powerOff();

        secondary.boot();
        secondary.attempt("start");
        secondary.becomes("ALONE Ready");
        assertWritten(secondary, "after-the-failover");
        assertThat(protectedPair()).isSameAs(secondary);
    }

    private static void write(Node node, String name) {
        node.sh("echo %1$s >replicated/%1$s && sync replicated/%1$s replicated".formatted(name))
                .orThrow();
    }

    private static void assertWritten(Node node, String name) {
        assertThat(node.sh("cat replicated/" + name).out()).isEqualTo(name + "\n");
    }
}
