package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.lab.product.NotesModule;

/**
 * After a power cut nobody can change replicated data behind the product's back: a write protection
 * covers it before the module runs (docs/generations.md).
 */
class BootWriteProtectionTest extends OnTwoNodes {
    private static final String WRITES =
            "until [ -e enough ]; do { echo past > replicated/past && echo written; } 2>/dev/null;"
                    + " sleep 0.05; done";

    BootWriteProtectionTest() {
        super(NotesModule.quick());
    }

    @Test
    void a_primary_that_lost_its_power_is_read_only_from_the_start_of_safeadmin() {
        pair.paired();
        node1.sh("echo kept > replicated/kept && sync replicated/kept").orThrow();
        node1.host().powerOff();
        node2.becomes("ALONE Ready").stop().becomes("STOP NotReady");
        node2.host().powerOff();

        node1.boot();
        node1.host().launch(node1.host().disk().resolve("writes.out"), "sh", "-c", WRITES);
        assertThat(node1.sh("rm replicated/kept").err()).contains("Read-only file system");
        node1.attempt("start");
        node1.becomes("WAIT NotReady");
        assertThat(node1.sh("rm replicated/kept").err()).contains("Read-only file system");
        node2.boot();
        node2.attempt("start");
        pair.converges();
        if (node1.state().equals("PRIM Ready")) {
            node1.swap();
            node1.becomes("SECOND Ready");
        }
        assertThat(node1.sh("cat writes.out").out()).isEmpty();
        node1.swap();
        node1.becomes("PRIM Ready");
        node1.sh("echo served > replicated/kept && touch enough").orThrow();
    }

    /** A change as a database makes it that the host starts earlier than safeadmin. */
    @Test
    void what_changes_before_safeadmin_starts_is_noticed_and_replaced() {
        pair.paired();
        node1.sh("echo kept > replicated/early && sync replicated/early").orThrow();
        node2.stop().becomes("STOP NotReady");
        node1.becomes("ALONE Ready");
        node2.host().powerOff();
        node2.host().powerOn();
        node2.sh("echo past > replicated/early").orThrow();
        node2.boot();
        node2.logged(
                "<path> was changed while the module was stopped and nothing protected it (a"
                        + " service that starts with the host?): the next synchronization compares"
                        + " everything");
        node2.start();
        node2.becomes("SECOND Ready");
        pair.becomesEqual();
    }
}
