package safekit.node.cluster;

import static safekit.node.farm.Hosts.await;

import java.io.IOException;
import java.net.DatagramSocket;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.node.farm.Hosts;

/** Runs safeadmins on hosts of their own, as many as a cluster may have. */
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
    void one_lan_is_enough_and_it_may_speak_ipv6() throws Exception {
        byte[] key = ClusterFiles.newKey();
        try (var hosts = new Hosts(2);
                TestMember one = hosts.in("s1", () -> new TestMember(1).in(XML, key, 1));
                TestMember two = hosts.in("s2", () -> new TestMember(2).in(XML, key, 2))) {
            await("node1", () -> one.knows(two.table(2)));
            await("node2", () -> two.knows(one.table(1)));
        }
    }

    @Test
    @Tag("slow")
    void sixty_four_nodes_know_each_other() throws Exception {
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
                all.add(new TestMember(node).in(xml.toString(), key, node));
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
