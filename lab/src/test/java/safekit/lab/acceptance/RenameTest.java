package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** Nodes that get other names in cluster.xml remain a pair when they restart. */
class RenameTest extends OnTwoNodes {
    RenameTest() {
        super(NotesModule.quick());
    }

    private void rename(String from, String to) {
        pair.mark();
        node1.sh("sed -i 's/\"%s\"/\"%s\"/' var/cluster/cluster.xml".formatted(from, to)).orThrow();
        node1.safekit("-H", "*", "-G").orThrow();
        pair.nodes().forEach(node -> node.loggedVerbosely(LiveClusterTest.IN_USE));
    }

    @Test
    void the_pair_survives_a_restart_of_the_secondary_and_of_both_nodes() {
        pair.paired();
        rename("node1", "alpha");
        node2.stop().becomes("STOP NotReady");
        node1.becomes("ALONE Ready").sh("echo kept > replicated/meanwhile").orThrow();
        node2.start().logged("Reintegration ended (<how>)").becomes("SECOND Ready");

        rename("node2", "beta");
        pair.bothStopped();
        pair.nodes().forEach(Node::start);
        pair.converges();
        assertThat(node2.sh("cat replicated/meanwhile").out()).isEqualTo("kept\n");
        pair.becomesEqual();
    }
}
