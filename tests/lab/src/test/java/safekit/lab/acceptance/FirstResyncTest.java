package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;

/** The first resync does not destroy the files that the secondary had, unless told to. */
@TestMethodOrder(OrderAnnotation.class)
class FirstResyncTest extends OnTwoNodes {
    private static final String QUARANTINE = "var/modules/notes/quarantine";

    FirstResyncTest() {
        super(NotesModule.quick());
    }

    /** node1 is primary, and node2 has more data than its quarantine can take. */
    private static void prepare(Pair pair) {
        pair.bothStopped();
        pair.node1().sh("echo node1 > replicated/both").orThrow();
        pair.node2()
                .sh(
                        "echo node2 > replicated/both; mkdir replicated/db;"
                                + " head -c 3M /dev/urandom > replicated/db/table;"
                                + " cp -a replicated before; mkdir -p %1$s;".formatted(QUARANTINE)
                                + " mount -t tmpfs -o size=4m tmpfs "
                                + QUARANTINE)
                .orThrow();
        pair.node1().prim().becomes("ALONE Ready");
    }

    @Test
    @Order(1)
    void files_that_do_not_fit_into_the_quarantine_stay_untouched() {
        prepare(pair);
        Outcome refused = node2.attempt("second");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err())
                .contains("more than half of the free space", "safekit second discard -m notes");
        node2.becomes("STOP NotReady");
        node2.sh("diff -r before replicated").orThrow();
        Await.until(
                "the directory is writable again",
                PROGRESS,
                () -> node2.sh("touch replicated").succeeded());
        assertThat(node2.attempt("quarantine", "list").out()).isEmpty();
    }

    @Test
    @Order(2)
    void files_that_fit_can_be_restored_and_status_mentions_them() {
        node2.sh("umount " + QUARANTINE).orThrow();
        node2.start().becomes("SECOND Ready");
        pair.becomesEqual();
        String id = node2.attempt("quarantine", "list").orThrow().out().split(" ", -1)[0];
        node2.attempt("quarantine", "restore", id, "restored").orThrow();
        node2.sh("diff -r before restored" + node2.replicated()).orThrow();
        for (Node node : pair.nodes()) {
            Await.until(
                    "status on " + node.name() + " is well and mentions the quarantine",
                    PROGRESS,
                    () -> {
                        Outcome status = node.safekit("status");
                        return status.exit() == 0
                                && status.out().contains("All is well.")
                                && status.out().contains("node2 had before its first resync");
                    });
        }
    }

    @Test
    @Order(3)
    void a_node_that_lost_the_module_gets_it_back_by_the_advice_of_status() {
        node2.stop().becomes("STOP NotReady");
        node2.attempt("module", "uninstall").orThrow();
        String deliver = "safekit -H node1,node2 -E notes";
        Await.until(
                "status advises how to get the module back",
                PROGRESS,
                () ->
                        node2.safekit("status")
                                .out()
                                .contains(deliver + "\n    here:  safekit second -m notes\n"));
        node1.safekit(deliver.substring("safekit ".length()).split(" ", -1)).orThrow();
        node2.second().becomes("SECOND Ready");
        assertThat(node2.attempt("quarantine", "list").out().lines()).hasSize(2);
    }

    @Test
    @Order(4)
    void second_discard_gives_the_files_up() {
        try (Pair other = Pair.open(NotesModule.quick())) {
            prepare(other);
            other.node2().order("second", "discard").becomes("SECOND Ready");
            assertThat(other.node2().sh("cat replicated/both").out()).isEqualTo("node1\n");
            assertThat(other.node2().sh("test -e replicated/db").succeeded()).isFalse();
            assertThat(other.node2().attempt("quarantine", "list").out()).isEmpty();
        }
    }
}
