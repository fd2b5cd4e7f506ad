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
 * The ordinary days of a cluster of three nodes, with a mirror on node1 and node2 and a farm on
 * all: a machine is replaced, leaves, comes, has another name or another address. Everything is
 * typed on node1, in at most five commands, while a client writes.
 */
@Tag("lab")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterDaysTest {
    private static final int MOST = 5;
    private static final int NOTES = 8080;
    private static final String XML = "var/cluster/cluster.xml";
    private static final String ANY_STATE = "Local state <state>";

    private Servers servers;
    private List<Node> nodes;
    private List<Node> mirror;
    private Node node1;
    private Node node2;
    private Node node3;
    private int typed;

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
        type(join(node2));
        // As Notepad saves it: UTF-16, with the line ends of Windows.
        type("sed 's/$/\\r/' %1$s | iconv -t UTF-16 >saved && mv saved %1$s".formatted(XML));
        type(join(node3));
        // A node that is only busy must not count as off.
        type("sed -i 's#<lans#& mlost_count=\"50\" slost_count=\"50\"#' " + XML);
        type("safekit -H '*' -G");
        wereFewCommands();
        type("safekit module install -m farm farm.safe");
        node1.sh("cat >safekit/modules/farm/conf/userconfig.xml <<'END'\n" + farm() + "END")
                .orThrow();
        FarmModule.scripts().forEach(node1::script);
        type("safekit -H '*' -E farm");
        type("safekit -H '*' start -m farm");
        wereFewCommands();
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
        wereFewCommands();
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
        typed++;
        return node1.sh("safekit() { safekit/safekit \"$@\"; }; " + line);
    }

    private String type(String line) {
        return attempt(line).orThrow().out();
    }

    /** The line that a node without a cluster shows. */
    private static String join(Node node) {
        String shown = node.safekit("cluster", "invite").orThrow().out();
        return shown.lines().filter(each -> each.contains("join")).findFirst().orElseThrow();
    }

    /** Does this while a client of the mirror writes. Nothing that it was promised may be lost. */
    private void underClients(Runnable day) {
        mirror.getFirst().becomes("PRIM Ready");
        mirror.getLast().becomes("SECOND Ready");
        nodes.forEach(node -> node.becomes("UP Ready"));
        all().forEach(Node::mark);
        typed = 0;
        var service = new InetSocketAddress(address(), NOTES);
        try (var client = new NotesClient(servers.lab().client().network(), service)) {
            client.awaitProgress(OnServers.PROGRESS);
            day.run();
            client.awaitProgress(OnServers.PROGRESS);
            client.stop();
            String held = node1.sh("cat " + node1.replicated() + "/notes.txt").orThrow().out();
            assertThat(NotesOracle.verify(client.acknowledged(), held).lost()).isEmpty();
        }
        wereFewCommands();
        awaitAgreement();
    }

    /** Counts the commands since the last call. */
    private void wereFewCommands() {
        assertThat(typed).as("commands typed on node1").isLessThanOrEqualTo(MOST);
        typed = 0;
    }

    private void awaitAgreement() {
        Await.until(
                "node1 hears all nodes, and none differs",
                OnServers.PROGRESS,
                () -> node1.safekit("cluster", "state").err().isEmpty());
    }

    /** Two administrators apply the same module at the same time; the first one is held up. */
    @Test
    void of_two_administrators_one_is_told_who_the_other_is() {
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
                    .contains("node1: Error: root configures the module farm on several nodes");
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

    /** The application on node1 was never stopped, nor that of the farm on these nodes. */
    private void wentOn(Node... farm) {
        mirror.getFirst().neverLogged(OnTwoNodes.STOP_PRIM);
        for (Node node : farm) {
            node.neverLogged(ANY_STATE);
        }
    }

    @Test
    void an_empty_machine_takes_the_place_of_a_node() {
        underClients(
                () -> {
                    node2.host().powerOff();
                    mirror.getFirst().becomes("ALONE Ready");
                    node2.replace();
                    String next = type(join(node2));
                    next.lines().filter(line -> line.startsWith("    ")).forEach(this::type);
                    mirror.getLast().becomes("SECOND Ready");
                    node2.becomes("UP Ready");
                    wentOn(node1, node3);
                });
        mirror.getFirst().becomes("PRIM Ready");
    }

    @Test
    void a_node_leaves_and_another_one_comes() {
        underClients(
                () -> {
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
                    wereFewCommands();
                    String next = type(join(node3));
                    next.lines().filter(line -> line.startsWith("    ")).forEach(this::type);
                    node3.becomes("UP Ready");
                    wentOn(node1, node2);
                });
    }

    @Test
    void nodes_get_other_names_and_nothing_stops() {
        for (String names :
                new String[] {
                    "s/\"node2\"/\"db\"/; s/\"node3\"/\"web\"/",
                    "s/\"db\"/\"node2\"/; s/\"web\"/\"node3\"/"
                }) {
            underClients(
                    () -> {
                        type("sed -i '%s' %s".formatted(names, XML));
                        type("safekit -H '*' -G");
                        all().forEach(node -> node.loggedVerbosely(LiveClusterTest.IN_USE));
                        wentOn(node1, node2, node3);
                        mirror.getLast().neverLogged(ANY_STATE);
                    });
        }
    }

    private String away(Node node, boolean there) {
        String address = node.host().address(servers.lab().lans().getFirst());
        return there ? address.replaceFirst("([0-9]+)$", "5$1") : address;
    }

    @Test
    void a_node_gets_another_address() {
        for (boolean there : new boolean[] {true, false}) {
            String second = away(node2, there);
            String third = away(node3, there);
            underClients(
                    () -> {
                        // node3 comes back with its new address only. node2 has both for a while.
                        node3.host().powerOff();
                        node3.host().powerOn();
                        readdress(node3, away(node3, false), third);
                        node3.boot();
                        node2.sh("ip addr add %s/24 dev eth0".formatted(second)).orThrow();
                        type(
                                "sed -i 's/\"%s\"/\"%s\"/; s/\"%s\"/\"%s\"/' %s"
                                        .formatted(
                                                away(node2, !there),
                                                second,
                                                away(node3, !there),
                                                third,
                                                XML));
                        type("safekit -H '*' -G");
                        mirror.getLast()
                                .loggedVerbosely(LiveClusterTest.IN_USE)
                                .becomes("SECOND Ready");
                        // As systemd sets it: other addresses stay when the first one goes.
                        node2.sh("echo 1 >/proc/sys/net/ipv4/conf/all/promote_secondaries")
                                .orThrow();
                        node2.sh("ip addr del %s/24 dev eth0".formatted(away(node2, !there)))
                                .orThrow();
                        node3.becomes("UP Ready");
                        wentOn(node1, node2);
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
