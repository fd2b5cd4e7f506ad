package safekit.node.cluster;

import static safekit.node.farm.Hosts.await;

import java.io.IOException;
import java.net.DatagramSocket;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.node.farm.Hosts;

/** Runs cluster members on separate hosts, and at the maximum cluster size. */
class ClusterOnHostsTest {
    private static final String XML =
            """
            <cluster><lans>
            <lan name="four"><node name="node1" addr="10.77.0.11"/>
            <node name="node2" addr="10.77.0.99"/></lan>
            <lan name="six"><node name="node1" addr="[fd77::11]"/>
            <node name="node2" addr="[fd77::12]"/></lan>
            </lans></cluster>
            """;

    @Test
    void one_working_ipv6_lan_is_enough() throws Exception {
        byte[] key = ClusterFiles.newKey();
        try (var hosts = new Hosts(2);
                TestMember one = hosts.in("s1", () -> new TestMember(1).join(XML, key, 1));
                TestMember two = hosts.in("s2", () -> new TestMember(2).join(XML, key, 2))) {
            await("node1", () -> one.hasTables(two.table(2)));
            await("node2", () -> two.hasTables(one.table(1)));
        }
    }

    @Test
    @Tag("slow")
    void sixty_four_nodes_exchange_their_tables() throws Exception {
        var xml = new StringBuilder("<cluster><lans pulse=\"1500\" port=\"" + port() + "\">");
        xml.append("<lan name=\"default\">");
        for (int node = 1; node <= 64; node++) {
            xml.append("<node name=\"node%1$d\" addr=\"127.0.1.%1$d\"/>".formatted(node));
        }
        xml.append("</lan></lans></cluster>");
        byte[] key = ClusterFiles.newKey();
        var all = new ArrayList<TestMember>();
        try {
            for (int node = 1; node <= 64; node++) {
                all.add(new TestMember(node).join(xml.toString(), key, node));
            }
            await("all", () -> all.stream().allMatch(one -> one.members.unreachable().isEmpty()));
        } finally {
            all.forEach(TestMember::close);
        }
    }

    private static int port() throws IOException {
        try (var any = new DatagramSocket()) {
            return any.getLocalPort();
        }
    }
}
