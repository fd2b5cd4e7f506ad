package safekit.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import safekit.api.monitoring.UpgradePlan;
import safekit.api.monitoring.UpgradeRepairs;
import safekit.cli.Client.NotRunning;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.config.upgrade.NodeReport;
import safekit.core.diagnostics.status.Condition;
import safekit.core.protocol.local.LocalMessage.Output;

class UpgradeRunTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Pair pair = new Pair();

    /**
     * Two nodes with the mirror db, which node1 serves. The command runs on node2: while that one
     * restarts, nobody answers at all.
     */
    private static final class Pair implements UpgradeRun.Nodes, UpgradeRun.Clock {
        private final List<String> orders = new ArrayList<>();
        private final boolean[] isNew = new boolean[2];
        private final List<String> repaired = new ArrayList<>();
        private String unsafe = "";
        private String tooOld = "";
        private String lacking = "";
        private int primary;
        private int away = -1;
        private long nanos;
        private boolean comesBack = true;
        private boolean answers = true;

        /** Whether somebody starts the light module mail while node2 restarts. */
        private boolean startsMore;

        @Override
        public List<NodeReport> ask() throws NotRunning {
            if (away == 1) {
                throw new NotRunning();
            }
            return List.of(report(0), report(1));
        }

        private NodeReport report(int node) {
            String name = "node" + (node + 1);
            if (away == node) {
                return NodeReport.unreachable(name, "it does not answer");
            }
            ModuleState state =
                    away >= 0
                            ? ModuleState.ALONE
                            : node == primary ? ModuleState.PRIM : ModuleState.SECOND;
            var modules = new ArrayList<>(List.of(module("db", Mode.MIRROR, state)));
            if (startsMore && isNew[1]) {
                modules.add(module("mail", Mode.LIGHT, ModuleState.UP));
            }
            return new NodeReport(name, "", isNew[node] ? "2" : "1", "2", modules);
        }

        private static NodeReport.Module module(String name, Mode mode, ModuleState state) {
            var ready = new DisplayState(state, Substate.Ready);
            return new NodeReport.Module(
                    name, mode, Condition.running(ready, Condition.Copy.GOOD, -1, ""), false);
        }

        @Override
        public boolean isTooOld(String node) {
            return node.equals(tooOld);
        }

        @Override
        public UpgradeRepairs repairs() {
            assertThat(isNew).as("an older safeadmin lacks the command").containsOnly(true);
            return UpgradeRepairs.parse(lacking + lacking);
        }

        @Override
        public String execute(String node, String... words) throws IOException {
            if (words[0].equals("upgrade repair")) {
                repaired.add(node);
                return unsafe;
            }
            orders.add(node + " " + String.join(" ", words));
            if (words[0].equals("swap")) {
                primary = 1 - primary;
            } else {
                away = node.equals("node1") ? 0 : 1;
            }
            if (!answers) {
                String text = "Error: the connection to " + node + " ended before its answer\n";
                return ClusterNodes.outcome(3, List.of(Output.of(2, text)));
            }
            return "";
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void pass() {
            nanos += TimeUnit.SECONDS.toNanos(1);
            if (away >= 0 && comesBack) {
                isNew[away] = true;
                away = -1;
            }
        }
    }

    private int run(@Nullable String answer) throws IOException, NotRunning {
        return command().run(answer == null ? null : new BufferedReader(new StringReader(answer)));
    }

    private UpgradeRun command() {
        return command(false);
    }

    private UpgradeRun command(boolean interrupt) {
        var stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        return new UpgradeRun(pair, pair, stream, stream, interrupt);
    }

    private String printed() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    void it_goes_on_while_safeadmin_restarts_here_and_says_where_the_application_is()
            throws Exception {
        assertThat(run(null)).isZero();
        assertThat(pair.orders)
                .containsExactly(
                        "node2 upgrade restart states=db SECOND Ready",
                        "node1 swap module=db",
                        "node1 upgrade restart states=db SECOND Ready");
        assertThat(printed())
                .contains(
                        "safeadmin on this node does not answer yet",
                        "node1 does not answer yet",
                        "All nodes run SafeKit 2.")
                .endsWith("db is on node2 now. To move it back: safekit swap -m db\n");
        assertThat(run(null)).isZero();
        assertThat(pair.orders).hasSize(3);
    }

    @Test
    void scripts_are_repaired_on_all_nodes_and_one_that_stays_unsafe_is_named_once()
            throws Exception {
        pair.unsafe = "db: its update needs a restart";
        assertThat(run(null)).isZero();
        assertThat(pair.repaired).containsExactly("node1", "node2");
        assertThat(printed()).containsOnlyOnce("Warning: " + pair.unsafe);
    }

    @Test
    void repairs_are_listed_once_and_an_upgraded_cluster_gets_them_only_after_a_yes()
            throws Exception {
        pair.lacking = "automatic=db: update\nmanual=db: safekit restart -m db\n";
        assertThat(run(null)).isZero();
        assertThat(printed())
                .containsOnlyOnce("db: update")
                .containsOnlyOnce("safekit restart -m db");

        printed.reset();
        pair.repaired.clear();
        assertThat(command().plan(true)).isZero();
        assertThat(printed())
                .contains(
                        "\"steps\":[\"db: update\"]", "\"manual\":[\"db: safekit restart -m db\"]");
        assertThat(run("no\n")).isEqualTo(1);
        assertThat(pair.repaired).isEmpty();
        assertThat(run("yes\n")).isZero();
        assertThat(pair.repaired).containsExactly("node1", "node2");
        assertThat(pair.orders).hasSize(3);
    }

    @Test
    void a_plan_changes_nothing() throws Exception {
        assertThat(command().plan(false)).isZero();
        assertThat(printed())
                .isEqualTo(
                        """
                        node1 runs SafeKit 1, but has 2 installed
                        node2 runs SafeKit 1, but has 2 installed
                          1. node2: restart of safeadmin
                          2. db: swap, the application moves from node1 to node2
                          3. node1: restart of safeadmin
                          4. %s
                        To do this: safekit upgrade run
                        """
                                .formatted(UpgradePlan.REPAIR));
        assertThat(pair.orders).isEmpty();
    }

    @Test
    void a_plan_has_a_json_form() throws Exception {
        assertThat(command().plan(true)).isZero();
        assertThat(printed())
                .hasLineCount(1)
                .startsWith(
                        "{\"nodes\":[{\"name\":\"node1\",\"running\":\"1\",\"installed\":\"2\"},")
                .contains("\"steps\":[\"node2: restart of safeadmin\",", "\"verdict\":\"WELL\"");
    }

    @Test
    void only_a_yes_begins_it() throws Exception {
        assertThat(run("no\n")).isEqualTo(1);
        assertThat(run("")).isEqualTo(1);
        assertThat(pair.orders).isEmpty();
        assertThat(run("yes\n")).isZero();
        assertThat(pair.orders).hasSize(3);
    }

    @Test
    void it_stops_when_a_node_does_not_come_back() throws Exception {
        pair.comesBack = false;
        assertThat(run(null)).isEqualTo(1);
        assertThat(pair.orders).hasSize(1);
        assertThat(printed())
                .contains(
                        "Error: Stopped at \"node2: restart of safeadmin\"",
                        "journalctl -u safeadmin");
    }

    @Test
    void a_node_that_restarts_need_not_answer() throws Exception {
        pair.answers = false;
        assertThat(run(null)).isZero();
        assertThat(pair.orders).hasSize(3);
        assertThat(printed())
                .contains("no answer: the connection to node2 ended before its answer")
                .doesNotContain("Stopped at");
    }

    @Test
    void it_interrupts_nothing_that_its_plan_did_not_name() throws Exception {
        pair.startsMore = true;
        assertThat(command(true).run(null)).isEqualTo(1);
        assertThat(pair.orders).containsExactly("node2 upgrade restart states=db SECOND Ready");
        assertThat(printed())
                .contains("Error: node1: mail would be interrupted")
                .endsWith(": safekit upgrade run --interrupt\n");
    }

    @Test
    void without_safeadmin_it_does_not_begin() {
        pair.away = 1;
        assertThatThrownBy(() -> run(null)).isInstanceOf(NotRunning.class);
    }

    @Test
    void an_upgrade_that_would_skip_a_release_changes_nothing_and_names_the_node()
            throws Exception {
        for (String node : List.of(UpgradeRun.Nodes.HERE, "node1")) {
            pair.tooOld = node;
            assertThat(run(null)).isEqualTo(1);
            assertThat(printed())
                    .contains("SafeKit on " + node + " is too old", "previous release");
        }
        assertThat(pair.orders).isEmpty();
    }

    @Test
    void the_answers_of_several_nodes_are_taken_apart() {
        NodeReport one = pair.report(0);
        var outputs = new ArrayList<Output>();
        outputs.add(Output.of(1, "---------------- Server=node1 ----------------\n"));
        one.print().forEach(line -> outputs.add(Output.of(1, line + "\n")));
        outputs.add(Output.of(1, "---------------- Server=node2 ----------------\n"));
        outputs.add(Output.of(2, "Error: node2 does not answer (10.0.0.2: refused)\n"));
        assertThat(ClusterNodes.read(outputs))
                .satisfiesExactly(
                        each -> assertThat(each).isEqualTo(one),
                        each ->
                                assertThat(each.silence())
                                        .isEqualTo("node2 does not answer (10.0.0.2: refused)"));
    }
}
