package safekit.api.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.config.ModuleData;
import safekit.api.config.ModuleImpact.Effect;
import safekit.api.control.ChangePlan.AddedDirectory;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Condition.Copy;

class ChangePlannerTest {
    private static final List<String> NODES = List.of("a", "b");
    private static final Condition STOPPED = Condition.stopped(Copy.OLD, Condition.End.ORDERED, "");
    private static final ChangePlanner PAIR =
            mirror(ready(ModuleState.PRIM), ready(ModuleState.SECOND));
    private static final ChangePlanner ALONE = mirror(ready(ModuleState.ALONE), STOPPED);
    private static final int MISSING = -1;

    @Test
    void a_change_stops_as_little_as_it_needs_and_the_primary_last() throws CommandFailed {
        assertThat(stops(PAIR, Effect.LIVE)).isEmpty();
        assertThat(stops(PAIR, Effect.NEEDS_SECONDARY_STOP)).containsExactly("b");
        assertThat(stops(PAIR, Effect.NEEDS_STOP)).containsExactly("b", "a");
        assertThat(stops(ALONE, Effect.NEEDS_STOP)).containsExactly("a");
    }

    @Test
    void the_node_that_has_the_directory_becomes_primary() throws CommandFailed {
        for (ChangePlan plan :
                List.of(add(PAIR, 0, 5, null), add(PAIR, MISSING, 0, null), add(PAIR, 5, 5, "b"))) {
            assertThat(plan.switchover()).isTrue();
            assertThat(plan.stops()).containsExactly("a", "b");
        }
        assertThat(add(PAIR, 5, MISSING, null).switchover()).isFalse();
        assertThat(add(PAIR, 0, 0, null).switchover()).isFalse();
    }

    @Test
    void a_directory_or_a_service_stops_only_the_secondary() throws CommandFailed {
        assertThat(add(PAIR, 5, MISSING, null).stops()).containsExactly("b");

        var part = new Interruption(List.of("web"), List.of(), List.of());
        ChangePlan plan = PAIR.plan(List.of(), NODES, List.of(Effect.LIVE), part, List.of(), null);
        assertThat(plan.stops()).containsExactly("b");
        assertThat(plan.active()).isEmpty();
        assertThat(plan.restarts()).containsExactly("web");

        var whole = new Interruption(List.of("web"), List.of("java"), List.of());
        plan = PAIR.plan(List.of(), NODES, List.of(Effect.LIVE), whole, List.of(), null);
        assertThat(plan.active()).containsExactly("a");
        assertThat(plan.restarts()).isEmpty();
    }

    @Test
    void a_directory_that_no_node_has_needs_no_switchover() throws CommandFailed {
        ChangePlanner swapped = mirror(ready(ModuleState.SECOND), ready(ModuleState.PRIM));
        ChangePlan plan = add(swapped, MISSING, MISSING, null);
        assertThat(plan.source()).isEqualTo("b");
        assertThat(plan.switchover()).isFalse();
    }

    @Test
    void files_are_never_replaced_unasked_or_by_an_empty_directory() {
        assertThatThrownBy(() -> add(PAIR, 5, 5, null))
                .hasMessageContaining("--source a or --source b");
        assertThatThrownBy(() -> add(PAIR, 0, 5, "a")).hasMessageContaining("a has no files in /d");
        assertThatThrownBy(() -> add(ALONE, 0, 5, null)).hasMessageContaining("not in sync");
    }

    @Test
    void one_file_is_counted_in_the_singular() {
        assertThat(files("a", 1).text()).contains(": 1 file,");
        assertThat(files("a", 2).text()).contains(": 2 files,");
    }

    @Test
    void a_rollback_reports_the_cause_but_not_that_the_module_is_down() {
        String failure =
                "a: the module db does not run: FATAL: typo\nsafekit status -m db shows what to do next";
        assertThat(ChangePlan.unchanged("db").rolledBack(Problem.Code.FAILED, failure))
                .hasMessageEndingWith("previous configuration: a: the start failed: FATAL: typo");
    }

    @Test
    void nothing_is_changed_during_a_split_brain() {
        assertThatThrownBy(() ->
                        mirror(ready(ModuleState.ALONE), ready(ModuleState.ALONE))
                                .requireSettled(NODES))
                .hasMessageContaining("both nodes are primary");
    }

    private static List<String> stops(ChangePlanner planner, Effect effect) throws CommandFailed {
        return planner.plan(List.of(), NODES, List.of(effect), Interruption.NONE, List.of(), null)
                .stops();
    }

    private static ChangePlan add(ChangePlanner planner, int onA, int onB, @Nullable String source)
            throws CommandFailed {
        return planner.plan(
                List.of(),
                NODES,
                List.of(),
                Interruption.NONE,
                List.of(files("a", onA), files("b", onB)),
                source);
    }

    private static AddedDirectory files(String node, int count) {
        return new AddedDirectory(
                node,
                new ModuleData.Directory(
                        "/d", count != MISSING, Math.max(0, count), 0, null, true, null));
    }

    private static ChangePlanner mirror(Condition a, Condition b) {
        return new ChangePlanner(
                new ControlPlan.Situation(
                        "db", Mode.MIRROR, new TreeMap<>(Map.of("a", a, "b", b)), List.of()));
    }

    private static Condition ready(ModuleState state) {
        return Condition.running(new DisplayState(state, Substate.Ready), Copy.GOOD, -1, "");
    }
}
