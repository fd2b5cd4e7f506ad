package safekit.core.config.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.status.Condition;

class UpgradeTest {
    private static final String OLD = "1.0~20261220.aa";
    private static final String NEW = "1.0~20261221.bb";

    /**
     * Parses a node such as {@code node1 old db=PRIM web=UP}. Farm names begin with {@code web},
     * and light module names with {@code light}. A lowercase state is Transient, and FAILED means
     * that the module has stopped without a command.
     */
    private static NodeReport node(String description) {
        String[] all = description.split(" ", -1);
        if (all[1].equals("silent")) {
            return NodeReport.unreachable(all[0], "it does not answer");
        }
        var modules = new ArrayList<NodeReport.Module>();
        for (String each : Arrays.asList(all).subList(2, all.length)) {
            String[] parts = each.split("=", -1);
            modules.add(module(parts[0], parts[1]));
        }
        String installed = all[1].equals("lacks") ? OLD : NEW;
        return new NodeReport(all[0], "", all[1].equals("new") ? NEW : OLD, installed, modules);
    }

    private static NodeReport.Module module(String name, String word) {
        Mode mode =
                name.startsWith("web")
                        ? Mode.FARM
                        : name.startsWith("light") ? Mode.LIGHT : Mode.MIRROR;
        if (word.equals("FAILED")) {
            var failed = Condition.stopped(Condition.Copy.GOOD, Condition.End.BY_ITSELF, "");
            return new NodeReport.Module(name, mode, failed, false);
        }
        ModuleState state = ModuleState.valueOf(word.toUpperCase(Locale.ROOT));
        boolean waits = state == ModuleState.WAIT || state == ModuleState.STOP;
        Substate substate =
                word.equals(word.toUpperCase(Locale.ROOT))
                        ? waits ? Substate.NotReady : Substate.Ready
                        : Substate.Transient;
        var condition =
                Condition.running(new DisplayState(state, substate), Condition.Copy.GOOD, -1, "");
        return new NodeReport.Module(name, mode, condition, false);
    }

    private static List<NodeReport> nodes(String... nodes) {
        return Arrays.stream(nodes).map(UpgradeTest::node).toList();
    }

    /** Summarizes the plan, with only the verdict for its last step. */
    private static String plan(String... nodes) {
        return plan(false, nodes);
    }

    private static String plan(boolean interrupt, String... nodes) {
        var text = new StringBuilder();
        for (Step step : Upgrade.plan(nodes(nodes), interrupt)) {
            text.append(
                    switch (step) {
                        case Step.Swap swap -> "swap " + swap.module() + " to " + swap.to() + ", ";
                        case Step.Restart restart ->
                                "restart "
                                        + restart.node()
                                        + (restart.interrupted().isEmpty()
                                                ? ", "
                                                : " without " + restart.interrupted() + ", ");
                        case Step.Settle ignored -> "wait, ";
                        case Step.End end -> end.verdict().name().toLowerCase(Locale.ROOT);
                    });
        }
        return text.toString();
    }

    private static String end(String... nodes) {
        return Upgrade.plan(nodes(nodes), false).getLast().text();
    }

    @Test
    void secondary_restarts_first_and_a_switchover_follows() {
        assertThat(plan("node1 old db=PRIM", "node2 old db=SECOND"))
                .isEqualTo("restart node2, swap db to node2, restart node1, well");
    }

    @Test
    void interrupted_upgrade_resumes_where_it_stopped() {
        assertThat(plan("node1 old db=PRIM", "node2 new db=SECOND"))
                .isEqualTo("swap db to node2, restart node1, well");
        assertThat(plan("node1 old db=SECOND", "node2 new db=PRIM"))
                .isEqualTo("restart node1, well");
        assertThat(plan("node1 new db=SECOND", "node2 new db=PRIM")).isEqualTo("well");
    }

    @Test
    void node_with_fewer_primaries_restarts_first() {
        assertThat(plan("node1 old a=PRIM b=PRIM c=SECOND", "node2 old a=SECOND b=SECOND c=PRIM"))
                .isEqualTo(
                        "swap c to node1, restart node2, swap a to node2, swap b to node2,"
                                + " swap c to node2, restart node1, well");
    }

    @Test
    void a_farm_restarts_one_node_after_the_other() {
        assertThat(plan("node1 old web=UP", "node2 old web=UP", "node3 old web=UP"))
                .isEqualTo("restart node1, restart node2, restart node3, well");
    }

    @Test
    void module_without_standby_is_interrupted_only_with_the_interrupt_option() {
        String[] alone = {"node1 old db=ALONE", "node2 old db=STOP"};
        assertThat(plan(alone)).isEqualTo("restart node2, refused");
        assertThat(end(alone))
                .contains("node1: db would be interrupted", "safekit upgrade run --interrupt");
        assertThat(plan(true, alone)).isEqualTo("restart node2, restart node1 without [db], well");
        assertThat(plan("node1 old web=UP", "node2 old web=STOP"))
                .isEqualTo("restart node2, refused");
        assertThat(plan("node1 old light=UP", "node2 old light=UP")).isEqualTo("refused");
        assertThat(plan("node1 old db=ALONE", "node2 old db=ALONE")).isEqualTo("refused");
    }

    @Test
    void confirming_a_plan_permits_only_the_interruptions_that_it_lists() {
        List<NodeReport> before = nodes("node1 old db=ALONE web=UP", "node2 old db=STOP web=UP");
        Set<String> agreed = Upgrade.interrupted(Upgrade.plan(before, true));
        assertThat(agreed).containsExactly("db");

        List<NodeReport> same = nodes("node1 old db=ALONE web=UP", "node2 new db=STOP web=UP");
        assertThat(Upgrade.next(same, agreed))
                .isInstanceOfSatisfying(
                        Step.Restart.class,
                        restart -> assertThat(restart.interrupted()).containsExactly("db"));

        List<NodeReport> worse = nodes("node1 old db=ALONE web=UP", "node2 new db=STOP web=STOP");
        assertThat(Upgrade.next(worse, agreed))
                .isInstanceOfSatisfying(
                        Step.End.class,
                        end -> {
                            assertThat(end.verdict()).isEqualTo(Step.Verdict.REFUSED);
                            assertThat(end.text())
                                    .startsWith("node1: web would be interrupted")
                                    .endsWith(": safekit upgrade run --interrupt");
                        });
    }

    @Test
    void refusal_for_a_light_module_does_not_suggest_a_missing_node() {
        assertThat(end("node1 old light=UP", "node2 old light=UP"))
                .startsWith("node1: light would be interrupted, as on every restart")
                .doesNotContain("safekit status")
                .endsWith(": safekit upgrade run --interrupt");
        assertThat(end("node1 old light=UP db=ALONE", "node2 new light=UP db=STOP"))
                .contains("node1: db would", "`safekit status` says", "node1: light would");
    }

    @Test
    void unreachable_node_is_no_standby_and_is_reported_at_the_end() {
        assertThat(plan("node1 old db=PRIM web=UP", "node2 silent")).isEqualTo("refused");
        String[] three = {"node1 old db=PRIM", "node2 old db=SECOND", "node3 silent"};
        assertThat(plan(three)).isEqualTo("restart node2, swap db to node2, restart node1, partly");
        assertThat(plan("node1 silent", "node2 silent")).isEqualTo("refused");
        assertThat(end(three)).contains("Not known: node3 (it does not answer)");
    }

    @Test
    void secondary_with_an_unreachable_primary_does_not_restart() {
        String[] orphan = {"node1 silent", "node2 old db=SECOND"};
        assertThat(plan(orphan)).isEqualTo("refused");
        assertThat(plan(true, orphan)).isEqualTo("refused");
        assertThat(end(orphan)).startsWith("node2: db is secondary, and its primary does not");
    }

    @Test
    void upgrade_stops_when_a_module_fails_on_an_upgraded_node() {
        String[] failed = {"node1 new web=FAILED", "node2 old web=UP", "node3 old web=UP"};
        assertThat(plan(true, failed)).isEqualTo("refused");
        assertThat(end(failed)).contains("safekit -H node1 why -m web");
        assertThat(plan("node1 new web=STOP", "node2 old web=UP", "node3 old web=UP"))
                .isEqualTo("restart node2, restart node3, well");
    }

    @Test
    void upgrade_waits_for_a_resync() {
        assertThat(plan("node1 old db=ALONE", "node2 new db=second"))
                .isEqualTo("wait, swap db to node2, restart node1, well");
        assertThat(plan("node1 old db=ALONE", "node2 new db=SECOND"))
                .isEqualTo("wait, swap db to node2, restart node1, well");
        assertThat(plan("node1 old db=ALONE web=UP", "node2 new db=wait web=wait"))
                .isEqualTo("wait, swap db to node2, restart node1, well");
    }

    @Test
    void upgrade_requires_the_package_on_all_nodes() {
        String[] mixed = {"node1 old db=PRIM", "node2 lacks db=SECOND", "node3 lacks"};
        assertThat(plan(mixed)).isEqualTo("refused");
        assertThat(end(mixed))
                .startsWith(
                        "node2 lacks SafeKit %s: it has %s installed.%nnode3 lacks"
                                .formatted(NEW, OLD));
    }

    @Test
    void versions_are_compared_as_dpkg_does() {
        List<String> sorted =
                List.of(
                        "1.0~1.a",
                        "1.0~1.b",
                        "1.0~2.a",
                        "1.0~10.a",
                        "1.0",
                        "1.0a",
                        "1.0+1",
                        "1.1",
                        "1.10");
        for (int i = 0; i < sorted.size(); i++) {
            for (int j = 0; j < sorted.size(); j++) {
                assertThat(Integer.signum(PackageVersion.compare(sorted.get(i), sorted.get(j))))
                        .as("%s, %s", sorted.get(i), sorted.get(j))
                        .isEqualTo(Integer.compare(i, j));
            }
        }
    }

    @Test
    void report_parser_skips_unknown_lines() {
        NodeReport report = node("node1 old db=PRIM web=up");
        var lines = new ArrayList<>(report.print());
        lines.addFirst("colour=blue");
        assertThat(NodeReport.parse("node1", lines)).isEqualTo(report);
        assertThat(NodeReport.parse("node1", List.of("running=1")).isUnreachable()).isTrue();
    }

    private static Step.Progress after(Step step, String... nodes) {
        return step.progress(nodes(nodes));
    }

    @Test
    void a_swap_is_done_when_both_have_their_new_roles() {
        var swap = new Step.Swap("db", "node1", "node2");
        assertThat(after(swap, "node1 old db=PRIM", "node2 new db=SECOND"))
                .isEqualTo(Step.Progress.STALLED);
        assertThat(after(swap, "node1 old db=second", "node2 new db=PRIM"))
                .isEqualTo(Step.Progress.IN_TRANSITION);
        assertThat(after(swap, "node1 old db=SECOND", "node2 new db=PRIM"))
                .isEqualTo(Step.Progress.DONE);
    }

    @Test
    void resync_reported_by_the_primary_gets_the_long_timeout() {
        var alone = new DisplayState(ModuleState.ALONE, Substate.Ready);
        var sending = Condition.running(alone, Condition.Copy.GOOD, 40, "");
        var primary = new NodeReport.Module("db", Mode.MIRROR, sending, false);
        var now =
                List.of(
                        new NodeReport("node1", "", OLD, NEW, List.of(primary)),
                        node("node2 new db=second"));
        var restart = new Step.Restart("node2", List.of(module("db", "SECOND")), List.of());

        assertThat(restart.progress(now)).isEqualTo(Step.Progress.RESYNCING);
        assertThat(Upgrade.transitions(now))
                .anyMatch(each -> each.endsWith("on node2, 40 % are copied"));
    }

    @Test
    void a_restart_is_done_when_the_modules_are_back() {
        var restart =
                new Step.Restart(
                        "node2",
                        List.of(module("db", "SECOND"), module("waits", "WAIT")),
                        List.of());
        assertThat(after(restart, "node1 old db=PRIM", "node2 silent"))
                .isEqualTo(Step.Progress.IN_TRANSITION);
        assertThat(after(restart, "node2 old db=SECOND waits=WAIT"))
                .isEqualTo(Step.Progress.IN_TRANSITION);
        assertThat(after(restart, "node2 new db=second waits=WAIT"))
                .isEqualTo(Step.Progress.IN_TRANSITION);
        assertThat(after(restart, "node2 new db=STOP waits=WAIT")).isEqualTo(Step.Progress.STALLED);
        assertThat(after(restart, "node2 new db=SECOND waits=WAIT")).isEqualTo(Step.Progress.DONE);
    }
}
