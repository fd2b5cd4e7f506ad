package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.lab.host.Lan;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** {@code safekit -H "*" -G} gives the nodes of a running mirror other names and addresses. */
class NamesAndAddressesTest extends OnTwoNodes {
    NamesAndAddressesTest() {
        super(NotesModule.quick());
    }

    /**
     * Edits cluster.xml with this sed script, applies it on both nodes, and returns the warnings.
     */
    private String apply(String script) {
        pair.mark();
        node1.sh("sed -i '%s' var/cluster/cluster.xml".formatted(script)).orThrow();
        return node1.safekit("-H", "*", "-G").orThrow().err();
    }

    private String replace(String from, String to) {
        String warnings = apply("s/\"%s\"/\"%s\"/".formatted(from, to));
        pair.nodes().forEach(node -> node.loggedVerbosely(LiveClusterTest.IN_USE));
        return warnings;
    }

    @Test
    void a_renamed_pair_survives_a_restart_of_the_secondary_and_of_both_nodes() {
        pair.paired();
        replace("node1", "alpha");
        node2.stop().becomes("STOP NotReady");
        node1.becomes("ALONE Ready").sh("echo kept > replicated/meanwhile").orThrow();
        node2.start().logged("Reintegration ended (<how>)").becomes("SECOND Ready");

        replace("node2", "beta");
        pair.bothStopped();
        pair.nodes().forEach(Node::start);
        pair.converges();
        assertThat(node2.sh("cat replicated/meanwhile").out()).isEqualTo("kept\n");
        pair.becomesEqual();
    }

    @Test
    void an_old_address_does_not_take_the_new_one_with_it() {
        pair.paired();
        Lan lan = pair.lab().lans().getFirst();
        String old = node2.host().address(lan);
        String next = lan.address(52);
        node2.sh(
                        "sysctl -w net.ipv4.conf.all.promote_secondaries=0 net.ipv4.conf.eth0.promote_secondaries=0")
                .orThrow();
        node2.sh("ip addr add %s/24 dev eth0".formatted(next)).orThrow();

        assertThat(replace(old, next)).isEmpty();
        node2.sh("ip addr del %s/24 dev eth0".formatted(old)).orThrow();
        assertThat(node2.sh("ip -4 addr show eth0").out()).contains(next + "/24");

        node2.sh("ip addr add %s/24 dev eth0".formatted(old)).orThrow();
        assertThat(replace(next, old)).as("promote_secondaries is on").isEmpty();
    }

    @Test
    void a_cluster_that_a_module_uses_only_after_a_restart_is_no_error() {
        pair.paired();
        String exchangeNodes = "/<node /{h;N;s/.*\\n//;G}";
        assertThat(apply(exchangeNodes))
                .doesNotContain("Error:")
                .contains("stop it on all its nodes");
        apply(exchangeNodes);
    }
}
