package safekit.core.config.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.config.module.ClusterEffect.Kind;

class ClusterEffectTest {
    private static final List<String> PAIR = List.of("node1", "node2");
    private static final ClusterConfig NOW =
            cluster("default", "node1", "node2", "private", "node1", "node2");
    private static final ModuleConfig MIRROR =
            config(
                    """
                    <service mode="mirror"><heart><heartbeat name="default"/>
                    <heartbeat name="private" ident="flow"/></heart>
                    <vip><interface_list><interface><real_interface>
                    <virtual_addr addr="10.0.0.9" where="one_side_alias"/>
                    </real_interface></interface></interface_list></vip><user/></service>
                    """);
    private static final ModuleConfig FARM =
            config(
                    """
                    <service mode="farm"><farm><lan name="private"/></farm><user/></service>
                    """);

    /**
     * A cluster with several lans. Each text is the name of a lan and its nodes; a node's address
     * follows from its name.
     */
    private static ClusterConfig cluster(String... words) {
        var xml = new StringBuilder("<cluster><lans>");
        int lan = -1;
        for (String word : words) {
            if (word.startsWith("node") || word.equals("new")) {
                int host = word.equals("new") ? 9 : word.charAt(4) - '0';
                xml.append("<node name=\"%s\" addr=\"10.%d.0.%d\"/>".formatted(word, lan, host));
            } else {
                lan++;
                xml.append(lan == 0 ? "" : "</lan>").append("<lan name=\"" + word + "\">");
            }
        }
        return ClusterReader.read("cluster.xml", xml + "</lan></lans></cluster>").usable();
    }

    private static ModuleConfig config(String service) {
        return ModuleReader.readActive("userconfig.xml", "<safe>" + service + "</safe>").usable();
    }

    private static ModuleContext on(ClusterConfig cluster, String own) {
        return new ModuleContext(cluster, own, 1, "app", List.of(), "/opt/safekit", "/var/safekit");
    }

    private static ClusterEffect of(ModuleConfig config, ClusterConfig next) {
        return ClusterEffect.of(config, on(NOW, "node1"), on(next, "node1"), PAIR);
    }

    @Test
    void a_third_node_disturbs_nobody_wherever_it_stands() {
        for (ClusterConfig next :
                List.of(
                        cluster("default", "node3", "node1", "node2", "private", "node1", "node2"),
                        cluster(
                                "default", "node1", "node3", "node2", "private", "node1", "node3",
                                "node2"),
                        cluster("default", "node1", "node2", "node3", "private", "node1", "node2"),
                        cluster(
                                "third", "node1", "node2", "default", "node1", "node2", "private",
                                "node1", "node2"))) {
            assertThat(of(MIRROR, next).kind()).isEqualTo(Kind.GOES_ON);
            assertThat(of(FARM, next).kind()).isEqualTo(Kind.GOES_ON);
        }
    }

    @Test
    void a_module_whose_lan_goes_cannot_be_there() {
        ClusterConfig next = cluster("default", "node1", "node2", "other", "node1", "node2");
        var stops = new ClusterEffect(Kind.STOPS, "the cluster has no lan 'private'");
        assertThat(of(MIRROR, next)).isEqualTo(stops);
        assertThat(of(FARM, next)).isEqualTo(stops);
        assertThat(of(config("<service mode=\"light\"><user/></service>"), next).kind())
                .isEqualTo(Kind.GOES_ON);
        // This was wrong before, so the change is not the reason.
        assertThat(ClusterEffect.of(FARM, on(next, "node1"), on(next, "node1"), List.of()).kind())
                .isEqualTo(Kind.GOES_ON);
    }

    @Test
    void a_node_that_leaves_a_lan_of_its_heartbeats_or_takes_its_address_stops_it() {
        ClusterConfig apart =
                cluster("default", "node1", "node2", "node3", "private", "node2", "node3");
        assertThat(of(MIRROR, apart).kind()).isEqualTo(Kind.STOPS);
        ClusterConfig taken =
                cluster("default", "node1", "node2", "new", "private", "node1", "node2");
        assertThat(of(MIRROR, taken).why())
                .isEqualTo("the virtual address 10.0.0.9 is the address of the node new");
    }

    @Test
    void machines_and_order_of_a_pair_change_when_it_is_stopped() {
        ClusterConfig without = cluster("default", "node1", "node3", "private", "node1", "node3");
        assertThat(of(MIRROR, without))
                .isEqualTo(new ClusterEffect(Kind.STAYS_BEHIND, "its node node2 would be missing"));
        ClusterConfig turned = cluster("default", "node2", "node1", "private", "node1", "node2");
        assertThat(of(MIRROR, turned))
                .isEqualTo(
                        new ClusterEffect(Kind.STAYS_BEHIND, "node2 would be listed before node1"));
        assertThat(of(FARM, turned).kind()).isEqualTo(Kind.GOES_ON);
    }

    @Test
    void a_pair_goes_on_under_other_names() {
        // The address follows from the number.
        ClusterConfig renamed = cluster("default", "node1", "node2b", "private", "node1", "node2b");
        assertThat(of(MIRROR, renamed).kind()).isEqualTo(Kind.GOES_ON);
        assertThat(ClusterEffect.of(MIRROR, on(NOW, "node2"), on(renamed, "node2b"), PAIR).kind())
                .isEqualTo(Kind.GOES_ON);
    }
}
