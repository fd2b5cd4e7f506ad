package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** node2 distributes a cluster configuration, and is interrupted before both nodes have it. */
class InterruptedClusterTest extends OnTwoNodes {
    private static final String APPLIED = "var/cluster/applied";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    InterruptedClusterTest() {
        super(NotesModule.quick());
    }

    private static String signature(Node node) {
        return node.sh("head -c 64 " + APPLIED).orThrow().out();
    }

    /** Makes the node's applied configuration immutable, until {@link #makeWritable}. */
    private void failDistributionOn(Node node) {
        node.sh("chattr +i " + APPLIED + " && sync -f .").orThrow();
        node2.safekit("cluster", "genkey").orThrow();
        assertThat(node2.safekit("-H", "*", "-G").err())
                .contains(node.name() + " has not applied it");
    }

    private static void makeWritable(Node node) {
        node.sh("chattr -i " + APPLIED).orThrow();
    }

    private void awaitDistribution() {
        Await.until(
                "node2 has nothing left to do",
                TIMEOUT,
                () -> node2.sh("test ! -e var/cluster/unfinished").succeeded());
    }

    private void repairAndBoot(Node node) {
        node.host().powerOn();
        makeWritable(node);
        node.boot();
    }

    @Test
    void coordinator_resumes_after_power_loss() {
        pair.paired();
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            failDistributionOn(node2);
            String next = signature(node1);
            assertThat(signature(node2)).isNotEqualTo(next);
            node2.host().powerOff();
            repairAndBoot(node2);
            awaitDistribution();
            assertThat(signature(node2)).isEqualTo(signature(node1)).isEqualTo(next);
            node2.start().becomes("SECOND Ready");
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        node1.neverLogged(STOP_PRIM);
    }

    @Test
    void unreachable_node_gets_the_configuration_when_it_returns() {
        pair.bothStopped();
        String before = signature(node1);
        failDistributionOn(node1);
        node1.host().powerOff();
        pair.lab().cut(Cut.between("node1", "node2"));
        repairAndBoot(node1);
        assertThat(signature(node2)).isEqualTo(signature(node1)).isEqualTo(before);
        pair.lab().heal();
        awaitDistribution();
        assertThat(signature(node2)).isEqualTo(signature(node1)).isNotEqualTo(before);
    }

    @Test
    void resumed_distribution_does_not_overwrite_a_newer_configuration() {
        pair.bothStopped();
        failDistributionOn(node2);
        node2.host().powerOff();
        node1.sh("echo '<!-- later -->' >>var/cluster/cluster.xml").orThrow();
        node1.safekit("-H", "node1", "-G").orThrow();
        String later = signature(node1);
        repairAndBoot(node2);
        awaitDistribution();
        assertThat(signature(node1)).isEqualTo(later);
        node1.safekit("-H", "*", "-G").orThrow();
        assertThat(signature(node2)).isEqualTo(later);
    }
}
