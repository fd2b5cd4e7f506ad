package safekit.api.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.api.CommandFailed;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Condition.Copy;

class ControlPlanTest {
    private static final Condition PRIM = ready(ModuleState.PRIM);
    private static final Condition SECOND = ready(ModuleState.SECOND);

    @Test
    void the_secondary_stops_first() throws CommandFailed {
        assertThat(ControlPlan.stop(mirror(PRIM, SECOND)))
                .isEqualTo(new ControlPlan(List.of("b", "a"), List.of(), true));
        assertThat(ControlPlan.stop(mirror(SECOND, PRIM)).nodes()).containsExactly("a", "b");
    }

    @Test
    void a_primary_keeps_running_while_its_unreachable_secondary_could_take_over()
            throws CommandFailed {
        assertThatThrownBy(() -> ControlPlan.stop(situation(Mode.MIRROR, List.of("b"), PRIM)))
                .hasMessageContaining("b is unreachable, and the secondary would take over");
        assertThat(ControlPlan.stop(situation(Mode.MIRROR, List.of("b"), ready(ModuleState.ALONE))))
                .isEqualTo(new ControlPlan(List.of("a"), List.of("b"), true));
    }

    @Test
    void a_third_node_does_not_matter_to_a_mirror() throws CommandFailed {
        assertThat(
                        ControlPlan.stop(situation(Mode.MIRROR, List.of("c"), PRIM, SECOND))
                                .unreachable())
                .isEmpty();
    }

    @Test
    void the_node_with_the_newest_data_starts_first() throws CommandFailed {
        for (Copy older : List.of(Copy.SAME, Copy.OLD, Copy.MIXED, Copy.NEW)) {
            assertThat(ControlPlan.start(mirror(stopped(older), stopped(Copy.GOOD))).nodes())
                    .containsExactly("b", "a");
        }
        assertThat(ControlPlan.start(mirror(stopped(Copy.MIXED), stopped(Copy.SAME))).nodes())
                .containsExactly("b", "a");
    }

    private static ControlPlan.Situation importingOnA(ControlPlan.Situation known) {
        return new ControlPlan.Situation(
                known.module(), known.mode(), known.conditions(), known.unreachable(), "a");
    }

    @Test
    void a_pending_import_starts_on_its_node_even_after_a_start_that_did_not_commit_it()
            throws CommandFailed {
        for (Copy copy : List.of(Copy.NEW, Copy.GOOD, Copy.SAME)) {
            var known = importingOnA(mirror(stopped(copy), stopped(Copy.NEW)));
            assertThat(known.cuttingOver()).isEqualTo("a");
            assertThat(ControlPlan.startFrom("a", known).nodes()).containsExactly("a", "b");
            assertThatThrownBy(() -> ControlPlan.startFrom("b", known))
                    .hasMessageContaining("a has the imported data");
        }
    }

    @Test
    void no_cutover_overwrites_data_while_the_other_node_may_have_been_primary() {
        for (Condition other : List.of(stopped(Copy.GOOD), ready(ModuleState.ALONE))) {
            var known = importingOnA(mirror(stopped(Copy.NEW), other));
            assertThat(known.cuttingOver()).isNull();
            assertThatThrownBy(() -> ControlPlan.requireCutover("a", known))
                    .hasMessageContaining("b has been primary");
        }
        var alone = importingOnA(situation(Mode.MIRROR, List.of("b"), stopped(Copy.NEW)));
        assertThatThrownBy(() -> ControlPlan.requireCutover("a", alone))
                .hasMessageContaining("b is unreachable");
    }

    @Test
    void equal_data_and_no_data_need_no_choice() throws CommandFailed {
        for (Copy copy : List.of(Copy.SAME, Copy.NONE)) {
            assertThat(ControlPlan.start(mirror(stopped(copy), stopped(copy))).nodes())
                    .containsExactly("a", "b");
        }
    }

    @Test
    void a_running_primary_stays_the_primary() throws CommandFailed {
        assertThat(ControlPlan.start(mirror(stopped(Copy.GOOD), ready(ModuleState.ALONE))).nodes())
                .containsExactly("b", "a");
    }

    @Test
    void the_start_is_refused_when_the_newest_data_is_unknown() {
        assertThatThrownBy(() -> ControlPlan.start(mirror(stopped(Copy.NEW), stopped(Copy.NEW))))
                .hasMessageContainingAll("first start", "safekit module start -m db --source b");
        assertThatThrownBy(() -> ControlPlan.start(mirror(stopped(Copy.GOOD), stopped(Copy.GOOD))))
                .hasMessageContaining("both nodes have been primary");
        assertThatThrownBy(() -> ControlPlan.start(mirror(stopped(Copy.OLD), stopped(Copy.MIXED))))
                .hasMessageContaining("no node has complete and current data");
    }

    @Test
    void a_first_start_begins_with_its_source_and_can_be_repeated() throws CommandFailed {
        for (Condition source :
                List.of(stopped(Copy.NEW), stopped(Copy.GOOD), ready(ModuleState.ALONE))) {
            assertThat(ControlPlan.startFrom("b", mirror(stopped(Copy.NEW), source)).nodes())
                    .containsExactly("b", "a");
        }
    }

    @Test
    void a_source_never_overrules_data_that_may_be_newer() {
        for (Copy other : List.of(Copy.GOOD, Copy.SAME, Copy.OLD)) {
            assertThatThrownBy(() ->
                            ControlPlan.startFrom("a", mirror(stopped(Copy.NEW), stopped(other))))
                    .hasMessageContaining("has run before");
        }
        var alone = situation(Mode.MIRROR, List.of("b"), stopped(Copy.NEW));
        assertThatThrownBy(() -> ControlPlan.startFrom("a", alone))
                .hasMessageContaining("b is unreachable");
        assertThatThrownBy(() -> ControlPlan.startFrom("x", alone))
                .hasMessageContaining("'x' is not a reachable node");
    }

    @Test
    void without_its_peer_only_the_newest_data_starts() throws CommandFailed {
        assertThatThrownBy(() ->
                        ControlPlan.start(situation(Mode.MIRROR, List.of("b"), stopped(Copy.SAME))))
                .hasMessageContaining("b is unreachable");
        assertThat(ControlPlan.start(situation(Mode.MIRROR, List.of("b"), stopped(Copy.GOOD))))
                .isEqualTo(new ControlPlan(List.of("a"), List.of("b"), true));
    }

    @Test
    void a_farm_uses_all_reachable_nodes_whatever_fails() throws CommandFailed {
        var farm = situation(Mode.FARM, List.of("c"), stopped(Copy.NEW), ready(ModuleState.UP));
        var all = new ControlPlan(List.of("a", "b"), List.of("c"), false);
        assertThat(ControlPlan.start(farm)).isEqualTo(all);
        assertThat(ControlPlan.stop(farm)).isEqualTo(all);
    }

    private static ControlPlan.Situation mirror(Condition a, Condition b) {
        return situation(Mode.MIRROR, List.of(), a, b);
    }

    private static ControlPlan.Situation situation(
            Mode mode, List<String> unreachable, Condition... nodes) {
        var conditions = new LinkedHashMap<String, Condition>();
        for (Condition each : nodes) {
            conditions.put(Character.toString('a' + conditions.size()), each);
        }
        return new ControlPlan.Situation("db", mode, conditions, unreachable);
    }

    private static Condition ready(ModuleState state) {
        return Condition.running(new DisplayState(state, Substate.Ready), Copy.GOOD, -1, "");
    }

    private static Condition stopped(Copy copy) {
        return Condition.stopped(copy, Condition.End.ORDERED, "");
    }
}
