package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.notes.NotesClient;
import safekit.lab.notes.NotesOracle;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;

/**
 * Routine operations on three nodes, with a mirror on node1 and node2 and a farm on all: replacing,
 * removing, adding, renaming and readdressing a node. Each takes at most five commands on node1,
 * while a client writes.
 */
@Tag("lab")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterDaysTest {
    private static final int MAX_COMMANDS = 5;
    private static final int NOTES = 8080;
    private static final String XML = "var/cluster/cluster.xml";
    private static final String ANY_STATE = "Local state <state>";

    private Servers servers;
    private List<Node> nodes;
    private List<Node> mirror;
    private Node node1;
    private Node node2;
    private Node node3;
    private int commandCount;

    @RegisterExtension final FailureReport report = new FailureReport(this::all);

    private List<Node> all() {
        var all = new ArrayList<>(nodes);
        all.addAll(mirror);
        return all;
    }

    @BeforeAll
    void open() {
        servers = Servers.installed(3, FarmModule.NAME, (_, _) -> {}, "default");
        nodes = servers.nodes();
        mirror = nodes.subList(0, 2).stream().map(node -> node.with("notes")).toList();
        node1 = nodes.get(0);
        node2 = nodes.get(1);
        node3 = nodes.get(2);
        type(joinCommand(node2));
        // As Notepad saves it: UTF-16, with the line ends of Windows.
        type("sed 's/$/\\r/' %1$s | iconv -t UTF-16 >saved && mv saved %1$s".formatted(XML));
        type(joinCommand(node3));
        // A node that is only busy must not count as off.
        type("sed -i 's#<lans#& mlost_count=\"50\" slost_count=\"50\"#' " + XML);
        type("safekit -H '*' -G");
        assertFewCommands();
        type("safekit module install -m farm farm.safe");
        node1.sh("cat >safekit/modules/farm/conf/userconfig.xml <<'END'\n" + farm() + "END")
                .orThrow();
        FarmModule.scripts().forEach(node1::script);
        type("safekit -H '*' -E farm");
        type("safekit -H '*' start -m farm");
        assertFewCommands();
        type("safekit module install -m notes notes.safe");
        node1.sh(
                        "sed -i -e 's#10.1.0.126#%s#; s#/safekit-notes#%s#; s#<heart>#%s#' %s"
                                .formatted(
                                        address(),
                                        node1.replicated(),
                                        OnServers.SOON,
                                        "safekit/modules/notes/conf/userconfig.xml"))
                .orThrow();
        type("safekit -H node1,node2 -E notes");
        type("safekit prim -m notes");
        type("safekit -H node2 second -m notes");
        assertFewCommands();
    }

    @AfterAll
    void close() {
        if (servers != null) {
            servers.close();
        }
    }

    private String farm() {
        return FarmModule.config(servers.virtualAddress());
    }

    private String address() {
        return servers.virtualAddress().replaceFirst("200$", "201");
    }

    /** Types a line on node1. */
    private Outcome attempt(String line) {
        commandCount++;
        return node1.sh("safekit() { safekit/safekit \"$@\"; }; " + line);
    }

    private String type(String line) {
        return attempt(line).orThrow().out();
    }

    private static String joinCommand(Node node) {
        String shown = node.safekit("cluster", "invite").orThrow().out();
        return shown.lines().filter(each -> each.contains("join")).findFirst().orElseThrow();
    }

    /**
     * Runs the operation while a client writes to the mirror. No acknowledged write may be lost.
     */
    private void underLoad(Runnable operation) {
        mirror.getFirst().becomes("PRIM Ready");
        mirror.getLast().becomes("SECOND Ready");
        nodes.forEach(node -> node.becomes("UP Ready"));
        all().forEach(Node::mark);
        commandCount = 0;
        var service = new InetSocketAddress(address(), NOTES);
        try (var client = new NotesClient(servers.lab().client().network(), service)) {
            client.awaitProgress(OnServers.PROGRESS);
            operation.run();
            client.awaitProgress(OnServers.PROGRESS);
            client.stop();
            String stored = node1.sh("cat " + node1.replicated() + "/notes.txt").orThrow().out();
            assertThat(NotesOracle.verify(client.acknowledged(), stored).lost()).isEmpty();
        }
        assertFewCommands();
        awaitAgreement();
    }

    /** Counts the commands since the last call. */
    private void assertFewCommands() {
        assertThat(commandCount).as("commands typed on node1").isLessThanOrEqualTo(MAX_COMMANDS);
        commandCount = 0;
    }

    private void awaitAgreement() {
        Await.until(
                "node1 hears all nodes, and none differs",
                OnServers.PROGRESS,
                () -> node1.safekit("cluster", "state").err().isEmpty());
    }

    /** Two administrators apply the same module at the same time; the first one is held up. */
    @Test
    void concurrent_configuration_is_refused_and_names_the_other_administrator() {
        String hold = node1.host().disk() + "/hold";
        node1.script(
                "confcheck",
                """
                #!/bin/sh
                if [ -e %1$s ]; then touch %1$s.on; fi
                while [ -e %1$s ]; do sleep 0.05; done
                """
                        .formatted(hold));
        type("safekit -H '*' -E farm");
        node2.sh("touch " + hold).orThrow();
        String line = node1.safe() + "/safekit -H '*' -E farm";
        node1.host().launch(node1.host().disk().resolve("first.out"), "sh", "-c", line);
        try {
            Await.until(
                    "the first one has begun on node2",
                    OnServers.PROGRESS,
                    () -> node2.sh("ls " + hold + ".on").succeeded());
            Outcome second = node3.safekit("-H", "*", "-E", "farm");
            assertThat(second.exit()).isEqualTo(1);
            assertThat(second.err())
                    .contains(
                            "node1: Error: root is currently configuring the module farm on several nodes");
        } finally {
            node2.sh("rm " + hold).orThrow();
        }
        Await.until(
                "the first one is done",
                OnServers.PROGRESS,
                () ->
                        node1.sh("cat first.out")
                                .out()
                                .contains("farm has this configuration on node1, node2, node3"));
        awaitAgreement();
    }

    /** Neither the mirror on node1 nor the farm on these nodes has stopped. */
    private void assertUninterrupted(Node... farm) {
        mirror.getFirst().neverLogged(OnTwoNodes.STOP_PRIM);
        for (Node node : farm) {
            node.neverLogged(ANY_STATE);
        }
    }

    @Test
    void empty_machine_replaces_a_node() {
        underLoad(() -> {
            node2.host().powerOff();
            mirror.getFirst().becomes("ALONE Ready");
            node2.replace();
            String next = type(joinCommand(node2));
            next.lines().filter(line -> line.startsWith("    ")).forEach(this::type);
            mirror.getLast().becomes("SECOND Ready");
            node2.becomes("UP Ready");
            assertUninterrupted(node1, node3);
        });
        mirror.getFirst().becomes("PRIM Ready");
    }

    @Test
    void node_is_removed_and_added_again() {
        underLoad(() -> {
            type("sed -i /node3/d " + XML);
            Outcome refused = attempt("safekit -H '*' -G");
            assertThat(refused.exit()).isEqualTo(1);
            assertThat(refused.err())
                    .contains(
                            "node3: Error: it would stop farm",
                            "safekit -H NODES -G --stop-modules",
                            "nothing is changed");
            node3.neverLogged(ANY_STATE);
            assertThat(type("safekit -H '*' -G --stop-modules"))
                    .contains("node3 has left the cluster");
            node3.becomes("STOP NotReady");
            assertFewCommands();
            String next = type(joinCommand(node3));
            next.lines().filter(line -> line.startsWith("    ")).forEach(this::type);
            node3.becomes("UP Ready");
            assertUninterrupted(node1, node2);
        });
    }

    @Test
    void renaming_nodes_stops_no_module() {
        for (String names :
                new String[] {
                    "s/\"node2\"/\"db\"/; s/\"node3\"/\"web\"/",
                    "s/\"db\"/\"node2\"/; s/\"web\"/\"node3\"/"
                }) {
            underLoad(() -> {
                type("sed -i '%s' %s".formatted(names, XML));
                type("safekit -H '*' -G");
                all().forEach(node -> node.loggedVerbosely(LiveClusterTest.IN_USE));
                assertUninterrupted(node1, node2, node3);
                mirror.getLast().neverLogged(ANY_STATE);
            });
        }
    }

    private String nodeAddress(Node node, boolean moved) {
        String address = node.host().address(servers.lab().lans().getFirst());
        return moved ? address.replaceFirst("([0-9]+)$", "5$1") : address;
    }

    @Test
    void node_changes_its_address() {
        for (boolean moved : new boolean[] {true, false}) {
            String second = nodeAddress(node2, moved);
            String third = nodeAddress(node3, moved);
            underLoad(() -> {
                // node3 comes back with its new address only. node2 has both for a while.
                node3.host().powerOff();
                node3.host().powerOn();
                readdress(node3, nodeAddress(node3, false), third);
                node3.boot();
                node2.sh("ip addr add %s/24 dev eth0".formatted(second)).orThrow();
                type(
                        "sed -i 's/\"%s\"/\"%s\"/; s/\"%s\"/\"%s\"/' %s"
                                .formatted(
                                        nodeAddress(node2, !moved),
                                        second,
                                        nodeAddress(node3, !moved),
                                        third,
                                        XML));
                type("safekit -H '*' -G");
                mirror.getLast().loggedVerbosely(LiveClusterTest.IN_USE).becomes("SECOND Ready");
                // systemd's default: keep the other addresses when the first is removed.
                node2.sh("echo 1 >/proc/sys/net/ipv4/conf/all/promote_secondaries").orThrow();
                node2.sh("ip addr del %s/24 dev eth0".formatted(nodeAddress(node2, !moved)))
                        .orThrow();
                node3.becomes("UP Ready");
                assertUninterrupted(node1, node2);
            });
        }
    }

    private void readdress(Node node, String from, String to) {
        if (!from.equals(to)) {
            node.sh("ip addr del %s/24 dev eth0 && ip addr add %s/24 dev eth0".formatted(from, to))
                    .orThrow();
        }
    }
}
