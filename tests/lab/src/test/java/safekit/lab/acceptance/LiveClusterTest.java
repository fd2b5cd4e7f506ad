package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Lan;
import safekit.lab.host.Outcome;
import safekit.lab.product.Clusters;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** `safekit cluster config` changes the cluster while a mirror runs. */
class LiveClusterTest extends OnTwoNodes {
    static final String IN_USE = "The new cluster configuration is in use";
    private static final String ANY_STATE = "Local state <state>";

    private static final int ADDRESS_OFFSET = 100;

    /** The number of a third node, which no host of the lab has. */
    private static final int THIRD = 50;

    LiveClusterTest() {
        super(NotesModule.quick());
    }

    @Test
    void new_key_and_lan_are_applied_under_write_load() {
        pair.paired();
        long process = node1.moduleProcess();
        String same = Clusters.of(pair.lab(), pair.nodes());
        String lan = same.substring(same.indexOf(" <lan"), same.indexOf("</lan>") + 7);
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            Clusters.apply(
                    pair.nodes(),
                    same.replace("<lans>\n", "<lans>\n" + lan.replace("default", "third")));
            pair.nodes().forEach(node -> node.loggedVerbosely(IN_USE));
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        pair.nodes().forEach(node -> node.neverLogged(ANY_STATE));
        assertThat(node1.moduleProcess()).isEqualTo(process);
        pair.becomesEqual();
    }

    @Test
    void heartbeats_and_replication_move_to_new_addresses_without_downtime() {
        pair.paired();
        long process = node1.moduleProcess();
        String cluster = Clusters.of(pair.lab(), pair.nodes());
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            for (Node node : pair.nodes()) {
                for (Lan lan : pair.lab().lans()) {
                    String old = node.host().address(lan);
                    String next = newAddress(old);
                    node.sh(
                                    "ip addr add %s/24 dev eth%d"
                                            .formatted(next, pair.lab().lans().indexOf(lan)))
                            .orThrow();
                    cluster = cluster.replace('"' + old + '"', '"' + next + '"');
                }
            }
            Clusters.apply(pair.nodes(), cluster);
            pair.nodes().forEach(node -> node.loggedVerbosely(IN_USE));
            blockOldAddresses();
            pair.converges();
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        node1.neverLogged(STOP_PRIM);
        assertThat(node1.moduleProcess()).isEqualTo(process);
        assertThat(node1.resource("heartbeat.default")).isEqualTo("up");
        assertThat(node1.resource("heartbeat.flow")).isEqualTo("up");
        pair.becomesEqual();
        // Otherwise the next test's change would move the addresses too.
        unblockOldAddresses();
        pair.mark();
        Clusters.apply(pair.nodes(), Clusters.of(pair.lab(), pair.nodes()));
        pair.nodes().forEach(node -> node.loggedVerbosely(IN_USE));
        node2.logged("Local state SECOND Ready");
    }

    private static String newAddress(String address) {
        int dot = address.lastIndexOf('.') + 1;
        return address.substring(0, dot)
                + (Integer.parseInt(address.substring(dot)) + ADDRESS_OFFSET);
    }

    private void blockOldAddresses() {
        for (Node node : pair.nodes()) {
            node.sh(
                            "nft add table inet old && nft 'add chain inet old in"
                                    + " { type filter hook input priority 0 ; }'")
                    .orThrow();
            for (Lan lan : pair.lab().lans()) {
                String old = node.host().address(lan);
                node.sh("nft add rule inet old in ip daddr " + old + " drop").orThrow();
            }
        }
    }

    /** The tests after this one use the old addresses. */
    @AfterEach
    void unblockOldAddresses() {
        pair.nodes().forEach(node -> node.sh("nft delete table inet old 2>&1 || true").orThrow());
    }

    /** If one node switched alone, its heartbeats would be lost and the other would take over. */
    @Test
    void switch_waits_until_a_name_resolves_on_both_nodes() {
        pair.paired();
        // In the new cluster the nodes see each other, by the other lan.
        String address = node1.host().address(pair.lab().lans().getLast());
        String cluster = Clusters.of(pair.lab(), pair.nodes());
        String known = "echo %s db1 >> /etc/hosts".formatted(address);
        node1.sh(known).orThrow();
        Clusters.apply(pair.nodes(), cluster.replace('"' + address + '"', "\"db1\""));
        node2.logged("The new cluster configuration is not used yet: <reason>");
        Await.until(
                "the nodes see each other",
                PROGRESS,
                () -> node1.safekit("cluster", "state").out().contains("node2"));
        node1.neverLogged(IN_USE);
        node2.sh(known).orThrow();
        pair.nodes().forEach(node -> node.loggedVerbosely(IN_USE));
        pair.nodes().forEach(node -> node.neverLogged(ANY_STATE));
        assertThat(node2.resource("heartbeat.default")).isEqualTo("up");
    }

    @Test
    void switch_waits_for_a_peer_that_is_being_renamed() {
        pair.paired();
        String same = Clusters.of(pair.lab(), pair.nodes());
        Clusters.apply(
                pair.nodes(),
                same.replace("\"node2\"", "\"other\""),
                () -> {
                    node1.neverLogged(IN_USE);
                    assertThat(node1.state()).isEqualTo("PRIM Ready");
                });
        pair.nodes().forEach(node -> node.loggedVerbosely(IN_USE));
        pair.mark();
        Clusters.apply(pair.nodes(), same);
        pair.nodes().forEach(node -> node.loggedVerbosely(IN_USE));
        pair.nodes().forEach(node -> node.neverLogged(ANY_STATE));
    }

    /** The cluster of the pair with a third node, which comes before this line of each lan. */
    private String withThird(String line) {
        String cluster = Clusters.of(pair.lab(), pair.nodes());
        var text = new StringBuilder();
        int lan = -1;
        for (String each : cluster.lines().toList()) {
            lan += each.contains("<lan ") ? 1 : 0;
            if (each.contains(line) && lan >= 0) {
                String address = pair.lab().lans().get(lan).address(THIRD);
                text.append("  <node name=\"new\" addr=\"%s\"/>\n".formatted(address));
            }
            text.append(each).append('\n');
        }
        return text.toString();
    }

    /** The third node is listed before, between and after the other two, and is then removed. */
    @Test
    void third_node_is_added_under_write_load() {
        pair.paired();
        long process = node1.moduleProcess();
        try (var client = pair.client()) {
            for (String cluster :
                    List.of(
                            withThird("\"node1\""),
                            withThird("\"node2\""),
                            withThird(" </lan>"),
                            Clusters.of(pair.lab(), pair.nodes()))) {
                client.awaitProgress(PROGRESS);
                Clusters.apply(pair.nodes(), cluster, () -> client.awaitProgress(PROGRESS));
                pair.nodes().forEach(node -> node.loggedVerbosely(IN_USE));
                client.awaitProgress(PROGRESS);
                pair.nodes().forEach(node -> node.neverLogged(ANY_STATE));
                pair.mark();
            }
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        assertThat(node1.moduleProcess()).isEqualTo(process);
        assertThat(node2.resource("heartbeat.default")).isEqualTo("up");
        pair.becomesEqual();
    }

    @Test
    void in_a_cluster_of_three_a_module_waits_until_its_other_node_is_known() {
        pair.paired();
        pair.bothStopped();
        Clusters.apply(pair.nodes(), withThird("\"node2\""));
        node2.endDaemon();
        Await.until(
                "node1 does not count node2 any more",
                PROGRESS,
                () -> !node1.safekit("cluster", "state").out().contains("node2"));
        node1.sh("rm " + node1.safevar() + "/modules/notes/pair").orThrow();
        String known = "its other node is not known yet: run safekit config -m notes there";
        assertThat(node1.attempt("config").err()).contains("notes cannot start yet: " + known);
        node1.start().becomes("WAIT NotReady").logged("The start waits: " + known);
        long process = node1.moduleProcess();
        node2.boot();
        node2.start();
        pair.converges();
        assertThat(node1.moduleProcess()).isEqualTo(process);
        Clusters.apply(pair.nodes(), Clusters.of(pair.lab(), pair.nodes()));
    }

    @Test
    void removing_a_lan_in_use_requires_the_stop_modules_option() {
        pair.paired();
        String cluster = Clusters.of(pair.lab(), pair.nodes());
        int last = cluster.lastIndexOf(" <lan ");
        String without = cluster.substring(0, last) + "</lans></cluster>\n";
        String file = node1.host().disk().resolve("without.xml").toString();
        node1.sh("cat > %s <<'END'\n%sEND\n".formatted(file, without)).orThrow();
        String before = Clusters.applied(node1);
        String reason =
                "the module notes is running and cannot be in this cluster:"
                        + " the cluster has no lan 'private'";
        Outcome checked = node1.safekit("cluster", "confcheck", file);
        assertThat(checked.err()).contains(reason, "refuses this while they run");
        assertThat(checked.exit()).isZero();
        Outcome refused = node1.safekit("cluster", "config", file);
        assertThat(refused.err())
                .contains(reason, "safekit cluster config " + file + " --stop-modules");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(Clusters.applied(node1)).isEqualTo(before);
        pair.nodes().forEach(node -> node.neverLogged(ANY_STATE));
        node1.safekit("cluster", "config", file, "--stop-modules").orThrow();
        node1.becomes("STOP NotReady");
        node2.becomes("ALONE Ready");
        Clusters.apply(pair.nodes(), cluster);
    }
}
