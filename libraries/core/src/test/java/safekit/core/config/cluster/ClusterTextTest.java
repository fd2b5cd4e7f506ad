package safekit.core.config.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterTextTest {
    private static final String WRITTEN =
            """
            <cluster><lans port="4900">
              <lan name="default"> <!-- <node name="old" addr="10.0.0.9"/> -->
                <node addr="10.0.0.1" name="node1"/>
                <node name='node2'
                      addr='10.0.0.2'></node> <!-- in the cellar -->
              </lan>
              <lan name="private"><node name="node1" addr="10.1.0.1"/><node name="node2" addr="10.1.0.2"/></lan>
            </lans></cluster>
            """;

    private static ClusterConfig read(String xml) {
        return ClusterReader.read("cluster.xml", xml).usable();
    }

    @Test
    void a_node_comes_behind_the_others_and_all_else_stays() {
        String text =
                ClusterText.withNode(
                        WRITTEN,
                        read(WRITTEN),
                        "node3",
                        Map.of("default", "10.0.0.3", "private", "10.1.0.3"));
        assertThat(text.replaceAll("\\n *<node name=\"node3\" addr=\"[0-9.]+\"/>", ""))
                .isEqualTo(WRITTEN);
        ClusterConfig config = read(text);
        assertThat(config.nodes()).containsExactly("node1", "node2", "node3");
        assertThat(config.lans())
                .allSatisfy(lan -> assertThat(lan.nodes().getLast().name()).isEqualTo("node3"));
    }

    @Test
    void a_node_without_an_address_in_a_lan_is_not_in_it() {
        String text =
                ClusterText.withNode(
                        WRITTEN, read(WRITTEN), "node3", Map.of("private", "10.1.0.3"));
        assertThat(read(text).lans().getFirst().node("node3")).isNull();
    }

    @Test
    void lines_of_windows_do_no_harm() {
        String windows = WRITTEN.replace("\n", "\r\n");
        String text =
                ClusterText.withNode(
                        windows, read(windows), "node3", Map.of("default", "10.0.0.3"));
        assertThat(read(text).nodes()).containsExactly("node1", "node2", "node3");
    }

    @Test
    void two_nodes_are_a_cluster() {
        assertThat(read(ClusterText.ofTwo("a", "fd00::1", "b", "fd00::2", List.of())).nodes())
                .containsExactly("a", "b");
    }

    @Test
    void the_access_of_a_node_is_set_replaced_and_removed_in_each_lan() {
        String xml =
                """
                <cluster><lans><lan name="a"><node name="n1" addr="10.0.0.1"/><node access='full' name="n3" addr="10.0.0.3" /></lan>
                <lan name="b"><node name="n3" addr="10.1.0.3"></node></lan></lans></cluster>
                """;
        String restricted =
                ClusterText.withAccess(
                        xml, ClusterReader.read("c", xml).usable(), "n3", Node.Access.RESTRICTED);
        ClusterConfig config = ClusterReader.read("c", restricted).usable();
        assertThat(config.restricted()).containsExactly("n3");
        assertThat(config.nodesWith(Node.Access.FULL)).isEmpty();
        assertThat(ClusterText.withAccess(restricted, config, "n3", null))
                .isEqualTo(xml.replace(" access='full'", ""));
    }
}
