package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** node2 gives both nodes another cluster, and is interrupted when only one of them has it. */
class InterruptedClusterTest extends OnTwoNodes {
    private static final String APPLIED = "var/cluster/applied";
    private static final Duration FINISHED = Duration.ofMinutes(2);

    InterruptedClusterTest() {
        super(NotesModule.quick());
    }

    private static String signature(Node node) {
        return node.sh("head -c 64 " + APPLIED).orThrow().out();
    }

    /** The file of the cluster in effect cannot be replaced on this node, until {@link #mend}. */
    private void failsOn(Node node) {
        node.sh("chattr +i " + APPLIED + " && sync -f .").orThrow();
        node2.safekit("cluster", "genkey").orThrow();
        assertThat(node2.safekit("-H", "*", "-G").err())
                .contains(node.name() + " has not applied it");
    }

    private static void mend(Node node) {
        node.sh("chattr -i " + APPLIED).orThrow();
    }

    private void awaitEnd() {
        Await.until(
                "node2 has nothing left to do",
                FINISHED,
                () -> node2.sh("test ! -e var/cluster/unfinished").succeeded());
    }

    private void comesBack(Node node) {
        node.host().powerOn();
        mend(node);
        node.boot();
    }

    @Test
    void the_node_that_gave_it_goes_on_after_a_power_off() {
        pair.paired();
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            failsOn(node2);
            String next = signature(node1);
            assertThat(signature(node2)).isNotEqualTo(next);
            node2.host().powerOff();
            comesBack(node2);
            awaitEnd();
            assertThat(signature(node2)).isEqualTo(signature(node1)).isEqualTo(next);
            node2.start().becomes("SECOND Ready");
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        node1.neverLogged(STOP_PRIM);
    }

    @Test
    void a_node_that_was_off_and_cut_off_gets_it_when_it_is_back() {
        pair.bothStopped();
        String before = signature(node1);
        failsOn(node1);
        node1.host().powerOff();
        pair.lab().cut(Cut.between("node1", "node2"));
        comesBack(node1);
        assertThat(signature(node2)).isEqualTo(signature(node1)).isEqualTo(before);
        pair.lab().heal();
        awaitEnd();
        assertThat(signature(node2)).isEqualTo(signature(node1)).isNotEqualTo(before);
    }

    @Test
    void what_an_administrator_has_applied_meanwhile_stays() {
        pair.bothStopped();
        failsOn(node2);
        node2.host().powerOff();
        node1.sh("echo '<!-- later -->' >>var/cluster/cluster.xml").orThrow();
        node1.safekit("-H", "node1", "-G").orThrow();
        String later = signature(node1);
        comesBack(node2);
        awaitEnd();
        assertThat(signature(node1)).isEqualTo(later);
        node1.safekit("-H", "*", "-G").orThrow();
        assertThat(signature(node2)).isEqualTo(later);
    }
}
