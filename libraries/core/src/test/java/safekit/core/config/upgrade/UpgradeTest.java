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
     * A node in words, such as {@code node1 old db=PRIM web=UP}. The names of farms begin with
     * {@code web}, those of light modules with {@code light}. A state in small letters is
     * Transient, and a module that is FAILED has ended by itself.
     */
    private static NodeReport node(String words) {
        String[] all = words.split(" ", -1);
        if (all[1].equals("silent")) {
            return NodeReport.silent(all[0], "it does not answer");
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

    /** The whole plan; of the end only whether all is well. */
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
    void the_secondary_comes_first_then_a_swap() {
        assertThat(plan("node1 old db=PRIM", "node2 old db=SECOND"))
                .isEqualTo("restart node2, swap db to node2, restart node1, well");
    }

    @Test
    void whoever_was_interrupted_begins_where_it_ended() {
        assertThat(plan("node1 old db=PRIM", "node2 new db=SECOND"))
                .isEqualTo("swap db to node2, restart node1, well");
        assertThat(plan("node1 old db=SECOND", "node2 new db=PRIM"))
                .isEqualTo("restart node1, well");
        assertThat(plan("node1 new db=SECOND", "node2 new db=PRIM")).isEqualTo("well");
    }

    @Test
    void with_primaries_on_both_nodes_the_one_with_fewer_comes_first() {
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
    void what_nobody_can_take_over_is_interrupted_only_by_the_word_for_it() {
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
    void who_agrees_to_a_plan_agrees_to_the_interruptions_that_it_names() {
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
    void nothing_is_missing_for_a_light_module() {
        assertThat(end("node1 old light=UP", "node2 old light=UP"))
                .startsWith("node1: light would be interrupted, as by each restart")
                .doesNotContain("safekit status")
                .endsWith(": safekit upgrade run --interrupt");
        assertThat(end("node1 old light=UP db=ALONE", "node2 new light=UP db=STOP"))
                .contains("node1: db would", "`safekit status` says", "node1: light would");
    }

    @Test
    void a_silent_node_takes_nothing_over_and_is_named_at_the_end() {
        assertThat(plan("node1 old db=PRIM web=UP", "node2 silent")).isEqualTo("refused");
        String[] three = {"node1 old db=PRIM", "node2 old db=SECOND", "node3 silent"};
        assertThat(plan(three)).isEqualTo("restart node2, swap db to node2, restart node1, partly");
        assertThat(plan("node1 silent", "node2 silent")).isEqualTo("refused");
        assertThat(end(three)).contains("Not known: node3 (it does not answer)");
    }

    @Test
    void a_secondary_whose_primary_is_silent_does_not_restart() {
        String[] orphan = {"node1 silent", "node2 old db=SECOND"};
        assertThat(plan(orphan)).isEqualTo("refused");
        assertThat(plan(true, orphan)).isEqualTo("refused");
        assertThat(end(orphan)).startsWith("node2: db is secondary, and its primary does not");
    }

    @Test
    void no_node_follows_one_on_which_the_newer_version_has_lost_a_module() {
        String[] red = {"node1 new web=FAILED", "node2 old web=UP", "node3 old web=UP"};
        assertThat(plan(true, red)).isEqualTo("refused");
        assertThat(end(red)).contains("safekit -H node1 why -m web");
        assertThat(plan("node1 new web=STOP", "node2 old web=UP", "node3 old web=UP"))
                .isEqualTo("restart node2, restart node3, well");
    }

    @Test
    void a_copy_is_awaited() {
        assertThat(plan("node1 old db=ALONE", "node2 new db=second"))
                .isEqualTo("wait, swap db to node2, restart node1, well");
        assertThat(plan("node1 old db=ALONE", "node2 new db=SECOND"))
                .isEqualTo("wait, swap db to node2, restart node1, well");
        assertThat(plan("node1 old db=ALONE web=UP", "node2 new db=wait web=wait"))
                .isEqualTo("wait, swap db to node2, restart node1, well");
    }

    @Test
    void nothing_begins_before_all_have_the_package() {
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
                        "1.0-SNAPSHOT",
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
    void what_a_node_tells_can_be_read_by_versions_that_know_less() {
        NodeReport report = node("node1 old db=PRIM web=up");
        var lines = new ArrayList<>(report.print());
        lines.addFirst("colour=blue");
        assertThat(NodeReport.parse("node1", lines)).isEqualTo(report);
        assertThat(NodeReport.parse("node1", List.of("running=1")).isSilent()).isTrue();
    }

    private static Step.Progress after(Step step, String... nodes) {
        return step.progress(nodes(nodes));
    }

    @Test
    void a_swap_is_done_when_both_have_their_new_roles() {
        var swap = new Step.Swap("db", "node1", "node2");
        assertThat(after(swap, "node1 old db=PRIM", "node2 new db=SECOND"))
                .isEqualTo(Step.Progress.STANDS);
        assertThat(after(swap, "node1 old db=second", "node2 new db=PRIM"))
                .isEqualTo(Step.Progress.MOVES);
        assertThat(after(swap, "node1 old db=SECOND", "node2 new db=PRIM"))
                .isEqualTo(Step.Progress.DONE);
    }

    @Test
    void a_resync_that_the_primary_measures_may_take_long() {
        var alone = new DisplayState(ModuleState.ALONE, Substate.Ready);
        var sending = Condition.running(alone, Condition.Copy.GOOD, 40, "");
        var primary = new NodeReport.Module("db", Mode.MIRROR, sending, false);
        var now =
                List.of(
                        new NodeReport("node1", "", OLD, NEW, List.of(primary)),
                        node("node2 new db=second"));
        var restart = new Step.Restart("node2", List.of(module("db", "SECOND")), List.of());

        assertThat(restart.progress(now)).isEqualTo(Step.Progress.COPIES);
        assertThat(Upgrade.moving(now))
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
                .isEqualTo(Step.Progress.MOVES);
        assertThat(after(restart, "node2 old db=SECOND waits=WAIT")).isEqualTo(Step.Progress.MOVES);
        assertThat(after(restart, "node2 new db=second waits=WAIT")).isEqualTo(Step.Progress.MOVES);
        assertThat(after(restart, "node2 new db=STOP waits=WAIT")).isEqualTo(Step.Progress.STANDS);
        assertThat(after(restart, "node2 new db=SECOND waits=WAIT")).isEqualTo(Step.Progress.DONE);
    }
}
