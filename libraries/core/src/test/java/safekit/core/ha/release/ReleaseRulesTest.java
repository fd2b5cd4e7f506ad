package safekit.core.ha.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.base.ModuleState;
import safekit.core.ha.generation.Boot;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.ReplicaFacts;
import safekit.core.ha.release.ReleaseChoice.Accepted;
import safekit.core.ha.release.ReleaseChoice.Part;
import safekit.core.ha.release.ReleaseChoice.Refused;

class ReleaseRulesTest {
    private static final GenerationRecord NEW = GenerationRecord.empty(1);
    private static final GenerationRecord OFFERED = NEW.first(5).offering(100, Boot.CLEAN);
    private static final GenerationRecord A = OFFERED.pairedAsPrimary("b", Boot.CLEAN);
    private static final GenerationRecord B =
            NEW.receivedAll(OFFERED, "a", Boot.CLEAN).pairedAsSecondary();

    private static ReleaseNode node(String name, String state, GenerationRecord data) {
        var now = ModuleState.valueOf(state);
        return new ReleaseNode(
                name,
                now,
                new ReplicaFacts(data, now.serves(), true, true, name.charAt(0), name),
                null);
    }

    private static ReleaseRules mirror(ReleaseNode... nodes) {
        return new ReleaseRules("db", true, List.of(nodes), List.of(), null);
    }

    private static ReleaseRules light(ModuleState a, ModuleState b) {
        var nodes =
                List.of(new ReleaseNode("a", a, null, null), new ReleaseNode("b", b, null, null));
        return new ReleaseRules("app", false, nodes, List.of(), null);
    }

    private static Accepted to(String target, boolean switchover) {
        return new Accepted(target, Part.RETIRE, switchover, List.of());
    }

    private static void refuses(ReleaseChoice choice, String cause) {
        assertThat(((Refused) choice).cause()).contains(cause);
    }

    private static void needsForce(ReleaseRules rules, String target, String cause) {
        refuses(rules.choose(target, false), cause);
        var forced = (Accepted) rules.choose(target, true);
        assertThat(forced.target()).isEqualTo(target);
        assertThat(forced.risks()).hasSize(1);
    }

    @Test
    void the_primary_is_the_default_and_the_secondary_needs_a_switchover() {
        var rules = mirror(node("a", "PRIM", A), node("b", "SECOND", B));
        assertThat(rules.choose(null, false)).isEqualTo(to("a", false));
        assertThat(rules.choose("b", false)).isEqualTo(to("b", true));
        refuses(rules.choose("arbiter", true), "does not have the module");
    }

    @Test
    void a_stopped_mirror_goes_to_the_newest_copy() {
        var rules = mirror(node("a", "STOP", A), node("b", "STOP", B.takenOver(7)));
        assertThat(rules.choose(null, false)).isEqualTo(to("b", false));
        needsForce(rules, "a", "b may have changes that a lacks");
        assertThat(mirror(node("a", "STOP", A), node("b", "STOP", B)).choose(null, false))
                .isEqualTo(to("a", false));
    }

    @Test
    void a_split_brain_needs_a_name_and_force() {
        for (String state : List.of("ALONE", "STOP")) {
            var rules = mirror(node("a", state, A.withNewId(6)), node("b", state, B.takenOver(7)));
            refuses(rules.choose(null, true), "split brain");
            needsForce(rules, "a", "may have changes");
            needsForce(rules, "b", "may have changes");
        }
    }

    @Test
    void an_incomplete_copy_is_never_chosen() {
        var rules = mirror(node("a", "ALONE", A.withNewId(6)), node("b", "SECOND", B.receiving()));
        refuses(rules.choose("b", true), "resync is incomplete");
        assertThat(rules.choose(null, false)).isEqualTo(to("a", false));
    }

    @Test
    void an_unreachable_peer_needs_force_and_must_not_be_paired() {
        needsForce(
                new ReleaseRules("db", true, List.of(node("a", "ALONE", A)), List.of("b"), null),
                "a",
                "unreachable");
        refuses(
                new ReleaseRules("db", true, List.of(node("a", "PRIM", A)), List.of("b"), null)
                        .choose("a", true),
                "still runs");
    }

    @Test
    void a_node_that_has_missed_the_release_is_not_the_default() {
        var rules = mirror(node("b", "WAIT", B));
        refuses(rules.choose(null, true), "only b has the module");
        needsForce(rules, "a", "does not have the module");
        needsForce(rules, "b", "may already run the application");
    }

    @Test
    void an_outdated_copy_is_never_the_default() {
        var old = node("b", "STOP", B.stale());
        refuses(
                new ReleaseRules("db", true, List.of(old), List.of("a"), null).choose(null, true),
                "has the current data");
        needsForce(mirror(old), "b", "out of date");
    }

    @Test
    void an_interrupted_release_keeps_its_choice() {
        var rules =
                new ReleaseRules(
                        "db", true, List.of(node("b", "STOP", B)), List.of(), to("a", false));
        assertThat(rules.choose(null, false)).isEqualTo(to("a", false));
        refuses(rules.choose("b", true), "interrupted");
    }

    @Test
    void a_light_module_that_runs_on_one_node_is_not_started_on_both_unasked() {
        var everywhere = new Accepted(null, Part.RUN, false, List.of());
        assertThat(light(ModuleState.UP, ModuleState.UP).choose(null, false)).isEqualTo(everywhere);
        assertThat(light(ModuleState.STOP, ModuleState.STOP).choose(null, false))
                .isEqualTo(everywhere);
        var rules = light(ModuleState.UP, ModuleState.STOP);
        refuses(rules.choose(null, false), "stopped on b");
        assertThat(rules.choose("a", false)).isEqualTo(to("a", false));
        assertThat(((Accepted) rules.choose(null, true)).others()).isEqualTo(Part.RUN);
    }

    @Test
    void a_mirror_that_has_never_started_needs_no_force() {
        assertThat(mirror(node("a", "STOP", NEW), node("b", "STOP", NEW)).choose("b", false))
                .isEqualTo(
                        new Accepted(
                                "b",
                                Part.RETIRE,
                                false,
                                List.of("a may have changes that b lacks. They stay in its copy")));
        assertThat(mirror(node("a", "STOP", NEW), node("b", "STOP", NEW)).choose(null, false))
                .isEqualTo(new Accepted(null, Part.RESTORE, false, List.of()));
    }
}
