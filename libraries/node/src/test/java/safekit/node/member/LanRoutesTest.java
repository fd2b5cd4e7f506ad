package safekit.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterReader;

class LanRoutesTest {
    private static final ClusterConfig CLUSTER =
            ClusterReader.read(
                            "cluster.xml",
                            """
                            <cluster><lans>
                            <lan name="all"><node name="n1" addr="198.51.100.1" laddr="127.0.0.1"/>
                            <node name="n2" addr="localhost"/><node name="n3" addr="a.invalid"/></lan>
                            <lan name="two"><node name="n2" addr="127.0.0.2"/></lan>
                            <lan name="six"><node name="n1" addr="[::1]"/>
                            <node name="n2" addr="localhost4.invalid"/></lan>
                            </lans></cluster>
                            """)
                    .usable();

    private static List<LanRoutes> of(int self, List<String> missing) {
        var members = new LanRoutes.Members(CLUSTER.nodes(), self);
        return LanRoutes.of(CLUSTER, CLUSTER.lans(), members, 4800, missing);
    }

    private static InetSocketAddress socket(String literal) {
        return new InetSocketAddress(InetAddress.ofLiteral(literal), 4800);
    }

    @Test
    void routes_use_the_local_address_and_omit_unresolved_peers() {
        var missing = new ArrayList<String>();
        InetSocketAddress one = socket("127.0.0.1");
        assertThat(of(0, missing))
                .containsExactly(
                        new LanRoutes(0, one, Map.of(1, one)),
                        new LanRoutes(2, socket("::1"), Map.of()));
        assertThat(missing).hasSize(2).first().asString().startsWith("n3: a.invalid");
    }

    @Test
    void a_lan_on_which_this_node_has_no_address_is_left_out() {
        var missing = new ArrayList<String>();
        assertThat(of(2, missing)).isEmpty();
        assertThat(missing).singleElement().asString().startsWith("n3: a.invalid");
    }
}
