package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;

/** The commands that manage an arbiter and report on it, used carelessly on three nodes. */
@Tag("lab")
class ArbiterCommandsTest {
    private static final String FILE = "safekit/modules/app/conf/userconfig.xml";
    private static final Pattern HERE = Pattern.compile("(?m)^ +here: +(.*)$");

    private final Servers servers = Servers.open(3, "unused");
    private final Node node1 = servers.nodes().get(0).with("app");
    private final Node node2 = servers.nodes().get(1).with("app");
    private final Node node3 = servers.nodes().get(2).with("app");

    @RegisterExtension final FailureReport report = new FailureReport(() -> List.of(node1, node2));

    @BeforeEach
    void uninstallTheFarm() {
        servers.nodes().forEach(node -> node.order("module", "uninstall"));
    }

    @AfterEach
    void close() {
        servers.close();
    }

    private Outcome init(String... more) {
        var words = new ArrayList<>(List.of("init", "notes.safe", "--yes", "--peer", "node2"));
        words.addAll(List.of("--ip", servers.virtualAddress()));
        words.addAll(List.of("--directory", node1.replicated().toString()));
        words.addAll(List.of(more));
        return node1.attempt(words.toArray(String[]::new));
    }

    private void startPair() {
        node1.prim().becomes("ALONE Ready");
        node2.second().becomes("SECOND Ready");
        node1.becomes("PRIM Ready");
    }

    private static Outcome add(Node node, String arbiter) {
        return node.attempt("arbiter", "add", arbiter);
    }

    private static Outcome remove(Node node) {
        return node.attempt("arbiter", "remove");
    }

    private static String file(Node node) {
        return node.sh("cat " + FILE).orThrow().out();
    }

    private static void refused(Outcome outcome, String why) {
        assertThat(outcome.err()).contains(why);
        assertThat(outcome.exit()).isEqualTo(1);
    }

    /** Waits until the status has these texts, wherever it breaks its lines, and returns it. */
    private static String awaitStatus(Node node, String... texts) {
        var status = new AtomicReference<>("");
        Await.until(
                "the status on %s has %s".formatted(node.name(), List.of(texts)),
                WithArbiter.PROGRESS,
                () -> {
                    status.set(node.safekit("status").out());
                    String line = status.get().replaceAll("\\s+", " ");
                    return Stream.of(texts).allMatch(line::contains);
                });
        return status.get();
    }

    /**
     * Runs the commands that the text advises for this node, as if they were pasted into a shell.
     */
    private static void paste(Node node, String text) {
        List<String> commands = HERE.matcher(text).results().map(each -> each.group(1)).toList();
        assertThat(commands).isNotEmpty();
        node.sh("set -e; PATH=$PATH:%s; %s".formatted(node.safe(), String.join("; ", commands)))
                .orThrow();
    }

    /** Metrics come from the last report of the module's process, so they lag behind the status. */
    private static void awaitMetric(Node node, String line) {
        Await.until(line, WithArbiter.PROGRESS, () -> node.safekit("metrics").out().contains(line));
    }

    private void hasNoArbiterResources() {
        for (Node node : List.of(node1, node2)) {
            Await.until(
                    "the arbiter's resources are gone on " + node.name(),
                    WithArbiter.PROGRESS,
                    () -> !node.attempt("state", "-v").orThrow().out().contains("arbiter."));
        }
    }

    @Test
    void a_running_mirror_gets_and_loses_its_arbiter_on_both_nodes_or_on_neither() {
        init("--arbiter", "none").orThrow();
        startPair();
        String original = file(node1);

        refused(add(node3, "node3"), "run this command on node1 or node2");
        refused(add(node1, "node2"), "node2 cannot be both");
        refused(add(node1, "nod3"), "did you mean 'node3'?");
        refused(node1.attempt("-H", "*", "arbiter", "add", "node3"), "without -H");
        for (Node edited : List.of(node1, node2)) {
            edited.sh("echo '<!-- draft -->' >> " + FILE).orThrow();
            refused(add(node1, "node3"), "not applied");
            edited.sh("sed -i '$d' " + FILE).orThrow();
            assertThat(file(node1)).isEqualTo(original);
        }

        assertThat(add(node2, "node3").orThrow().out()).contains("protects app from split brain");
        assertThat(add(node1, "node3").orThrow().out()).contains("already the arbiter");
        assertThat(file(node1)).contains("<arbiter node=\"node3\"").isEqualTo(file(node2));
        assertThat(node1.safekit("-H", "*", "-E", "app").orThrow().out())
                .contains("on node1, node2\n");
        assertThat(node1.attempt("-H", "*", "state").orThrow().out()).doesNotContain("node3");
        assertThat(node1.safekit("-H", "*", "level").orThrow().out()).contains("Server=node3");
        node1.sh("sed -i s/node3/third/ var/cluster/cluster.xml").orThrow();
        refused(node1.safekit("-H", "*", "-G"), "safekit arbiter remove -m app");
        node1.sh("sed -i s/third/node3/ var/cluster/cluster.xml").orThrow();

        node3.endDaemon();
        paste(node1, awaitStatus(node1, "the arbiter node3 is unreachable from node1 and node2"));
        hasNoArbiterResources();
        assertThat(remove(node2).orThrow().out()).contains("has no arbiter");
        refused(add(node1, "node3"), "node3 does not answer");
        assertThat(file(node2)).isEqualTo(original.replaceAll(" *<witness/>\n", ""));
        assertThat(List.of(node1.state(), node2.state()))
                .containsExactly("PRIM Ready", "SECOND Ready");
    }

    @Test
    void init_sets_an_arbiter_that_one_node_cannot_remove_alone() {
        refused(init("--arbiter", "node2"), "node2 cannot be both");
        refused(init("--arbiter", "node3", "--witness", "gateway"), "an arbiter or a witness");
        init().orThrow();
        assertThat(file(node2)).contains("<arbiter node=\"node3\"");
        var _ = awaitStatus(node2, "Choose the node that has the right data");
        refused(node1.safekit("-H", "node1,node3", "-E", "app"), "node3 cannot be both");
        startPair();
        refused(node3.attempt("why"), "this node only stores its arbiter lock");
        assertThat(node3.safekit("module", "list").orThrow().out()).doesNotContain("app");

        node1.order("module", "stop");
        assertThat(remove(node1).orThrow().out()).contains("safekit witness add -m app");
        hasNoArbiterResources();
        assertThat(add(node1, "node3").orThrow().out())
                .contains("once the module has been started");

        node2.endDaemon();
        refused(remove(node1), "only while both of its nodes are reachable");
        node1.sh("sed -i '/<arbiter node/d' " + FILE).orThrow();
        refused(node1.attempt("config"), "only while both of its nodes are reachable");
    }

    @Test
    void the_reports_follow_the_arbiter_and_their_advice_works() {
        init().orThrow();
        remove(node1).orThrow();
        startPair();
        // Its other advice, such as a drill or a start at boot, is not about the arbiter.
        paste(node1, node1.safekit("healthcheck").out().replaceAll(".*safekit (?!arbiter).*", ""));
        for (Node node : servers.nodes()) {
            var _ = awaitStatus(node, "protection by arbiter node3, working.", "All is well.");
        }
        assertThat(node2.safekit("healthcheck").out())
                .contains("[OK] The arbiter node3 is configured");
        awaitMetric(node2, "safekit_protection_up module=app 1");

        node3.host().powerOff();
        var _ = awaitStatus(node2, "not working on node1 and node2");
        assertThat(node2.safekit("healthcheck").out())
                .contains("[WARN] Automatic failover is not possible");
        awaitMetric(node2, "safekit_protection_up module=app 0");

        node1.host().powerOff();
        String status =
                awaitStatus(
                        node2,
                        "node2 is waiting for the arbiter node3",
                        "sure that node1 is powered off");
        assertThat(node2.attempt("why").out())
                .contains("may not run the application without node1: the arbiter does not answer");
        assertThat(status).contains("    safekit keep node2 -m app\n");
        node2.attempt("keep", "node2", "--yes").orThrow();
        assertThat(node2.state()).isEqualTo("ALONE Ready");

        node3.boot();
        node1.boot();
        node1.start().becomes("SECOND Ready");
        var _ = awaitStatus(node3, "protection by arbiter node3, working.", "All is well.");
    }
}
