package safekit.core.diagnostics.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.status.Condition.Copy;
import safekit.core.diagnostics.status.Condition.End;

/** What {@code safekit status} tells an administrator on node1 in each situation. */
class StatusEvaluatorTest {
    private static final Condition PRIM = runs(ModuleState.PRIM, Substate.Ready, Copy.GOOD);
    private static final Condition ALONE = runs(ModuleState.ALONE, Substate.Ready, Copy.GOOD);
    private static final Condition SECOND = runs(ModuleState.SECOND, Substate.Ready, Copy.GOOD);
    private static final Condition UP = runs(ModuleState.UP, Substate.Ready, Copy.NONE);
    private static final Condition NEVER_RAN = Condition.stopped(Copy.NEW, End.NEVER_RAN, "");

    @Test
    void all_is_well() {
        Verdict report = mirror(PRIM, SECOND);
        assertThat(report.exitCode()).isZero();
        assertThat(report.text())
                .containsExactly(
                        "MODULE  KIND    SERVED BY  DATA",
                        "db      mirror  node1      safe on both nodes",
                        "",
                        "All is well.");
    }

    @Test
    void the_secondary_was_stopped_by_an_administrator() {
        Verdict report = mirror(ALONE, Condition.stopped(Copy.SAME, End.ORDERED, ""));
        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.text())
                .containsExactly(
                        "MODULE  KIND    SERVED BY  DATA",
                        "db      mirror  node1      on node1 only",
                        "",
                        "db: it is stopped on node2.",
                        "  An administrator stopped it.",
                        "    on node2:  safekit start -m db",
                        "  [STOPPED_ON_REQUEST, warning; manual: problems.md]");
    }

    @Test
    void the_last_report_of_a_lost_primary_is_no_split_brain() {
        assertThat(only(mirror(PRIM, ALONE)).code()).isEqualTo(ProblemCode.PAIR_UNCONFIRMED);
        assertThat(mirror(PRIM, ALONE).modules().getFirst().serving()).containsExactly("node2");
        assertThat(only(mirror(ALONE, ALONE)).code()).isEqualTo(ProblemCode.SPLIT_BRAIN);
    }

    @Test
    void all_is_well_only_beside_data_that_is_safe() {
        for (Condition secondary :
                List.of(SECOND, runs(ModuleState.SECOND, Substate.Transient, Copy.MIXED))) {
            for (Condition primary : List.of(PRIM, ALONE)) {
                Verdict report = mirror(primary, secondary);
                assertThat(report.exitCode() == 0).isEqualTo(report.modules().getFirst().safe());
            }
        }
    }

    @Test
    void no_administrator_is_blamed_for_a_shutdown_or_a_refused_start() {
        assertThat(only(mirror(ALONE, Condition.shutDown(Copy.OLD))).cause())
                .contains("upgrade of safeadmin");
        assertThat(
                        only(mirror(
                                        ALONE,
                                        Condition.stopped(Copy.OLD, End.ORDERED, "prim refused")))
                                .cause())
                .isEqualTo("It stopped: prim refused.");
        Condition refused = Condition.startRefused(Copy.SAME, "/srv/data is missing");
        for (Condition other : List.of(ALONE, waits(Copy.SAME), Condition.shutDown(Copy.SAME))) {
            assertThat(mirror(other, refused).problems())
                    .extracting(Problem::cause)
                    .contains(
                            "Its automatic start was refused and is retried: /srv/data is missing.")
                    .noneMatch(cause -> cause.contains("administrator"));
        }
    }

    @Test
    void the_secondary_ended_by_itself() {
        Verdict report =
                mirror(ALONE, Condition.stopped(Copy.SAME, End.BY_ITSELF, "/srv/data is a link"));
        assertThat(only(report).cause()).isEqualTo("It stopped unexpectedly: /srv/data is a link.");
        assertThat(commands(report)).containsExactly("node2: log", "node2: start");
    }

    @Test
    void the_secondary_is_brought_up_to_date() {
        var copying =
                Condition.running(
                        new DisplayState(ModuleState.SECOND, Substate.Transient),
                        Copy.MIXED,
                        -1,
                        "");
        Verdict report = mirror(ALONE.withPercent(42), copying);
        assertThat(report.members())
                .extracting(member -> member.modules().getFirst().condition())
                .containsExactly(ALONE, copying.withPercent(42));
        assertThat(only(mirror(ALONE.withPercent(100), copying.withPercent(100))).what())
                .as("left over from an earlier resync")
                .isEqualTo("node2 is resyncing");
        assertThat(report.modules().getFirst().data()).isEqualTo("being copied to node2, 42 %");
        assertThat(only(report).what()).isEqualTo("node2 is resyncing: 42 %");
        assertThat(report.exitCode()).isEqualTo(1);
    }

    @Test
    void both_serve() {
        Verdict report = mirror(ALONE, ALONE);
        assertThat(report.exitCode()).isEqualTo(4);
        assertThat(report.modules().getFirst().serving()).containsExactly("node1", "node2");
        assertThat(only(report).what()).isEqualTo("split brain: node1 and node2 are both primary");
    }

    @Test
    void both_wait_for_the_first_order() {
        Verdict report = mirror(waits(Copy.NEW), waits(Copy.NEW));
        assertThat(report.exitCode()).isEqualTo(4);
        assertThat(only(report).what())
                .isEqualTo("no node is primary, because the first primary has not been chosen");
        assertThat(only(report).remedies())
                .extracting(Fix::command)
                .containsExactly(
                        "safekit module start -m db --source node1",
                        "safekit module start -m db --source node2");
    }

    @Test
    void both_wait_after_a_split_brain() {
        Verdict report = mirror(waits(Copy.GOOD), waits(Copy.GOOD));
        assertThat(only(report).what())
                .isEqualTo(
                        "no node is primary, because node1 and node2 were stopped during a split brain");
        assertThat(commands(report)).containsExactly(": keep node1", ": keep node2");
    }

    @Test
    void the_node_with_newer_data_is_stopped() {
        Verdict report = mirror(waits(Copy.OLD), Condition.stopped(Copy.GOOD, End.ORDERED, ""));
        assertThat(report.exitCode()).isEqualTo(4);
        assertThat(report.modules().getFirst().data()).isEqualTo("newest on node2");
        assertThat(commands(report)).containsExactly("node2: start");
    }

    @Test
    void the_node_with_newer_data_is_silent() {
        Verdict report = mirror(waits(Copy.SAME), null);
        assertThat(report.exitCode()).isEqualTo(4);
        assertThat(report.text())
                .containsExactly(
                        "MODULE  KIND    SERVED BY  DATA",
                        "db      mirror  not known  not known",
                        "",
                        "node2 is unreachable.",
                        "  Check that it is powered on, that its network is up and that safeadmin is",
                        "  running.",
                        "    on node2:  safekit status",
                        "  [NODE_UNREACHABLE, warning; manual: problems.md]",
                        "As a result:",
                        "db: no reachable node is primary, because node1 is waiting for node2.",
                        "  node2 may have newer data, so bring it back first.",
                        "  Only if the data of node2 is permanently lost:",
                        "    safekit keep node1 -m db",
                        "  [WAITING_FOR_PEER, critical; manual: problems.md]");
    }

    @Test
    void the_other_node_is_silent_and_this_one_serves() {
        Verdict report = mirror(ALONE, null);
        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.problems())
                .extracting(Problem::what)
                .containsExactly("node2 is unreachable", "only node1 has the newest data");
    }

    @Test
    void the_primary_serves_without_replication() {
        var waiting =
                Condition.running(
                        new DisplayState(ModuleState.WAIT, Substate.NotReady),
                        Copy.SAME,
                        -1,
                        "degraded_server");
        assertThat(only(mirror(ALONE, waiting)).what())
                .isEqualTo("node1 is primary without replication");
    }

    @Test
    void stopped_on_purpose_everywhere() {
        Condition stopped = Condition.stopped(Copy.SAME, End.ORDERED, "");
        Verdict report = mirror(stopped, stopped);
        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.modules().getFirst().data()).isEqualTo("safe on both nodes");
        assertThat(only(report).cause()).isEqualTo("An administrator stopped it.");
        assertThat(commands(report)).containsExactly("node1: start", "node2: start");
    }

    @Test
    void never_started() {
        Verdict report = mirror(NEVER_RAN, NEVER_RAN);
        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.modules().getFirst().data()).isEqualTo("none yet");
        assertThat(commands(report))
                .containsExactly(": module start --source node1", ": module start --source node2");
    }

    @Test
    void ended_by_itself_everywhere_is_no_purpose() {
        Condition failed = Condition.stopped(Copy.SAME, End.BY_ITSELF, "");
        assertThat(mirror(failed, failed).exitCode()).isEqualTo(4);
    }

    @Test
    void a_farm_misses_a_node() {
        Verdict report =
                StatusEvaluator.of(
                        "node1",
                        List.of(
                                member("node1", "web", Mode.FARM, UP),
                                member("node2", "web", Mode.FARM, UP),
                                member(
                                        "node3",
                                        "web",
                                        Mode.FARM,
                                        Condition.stopped(Copy.NONE, End.ORDERED, ""))),
                        List.of());
        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.modules().getFirst().serving()).containsExactly("node1", "node2");
        assertThat(commands(report)).containsExactly("node3: start");
    }

    @Test
    void a_node_may_not_have_published_its_state_yet() {
        var old =
                new Member(
                        "node2", "", List.of(new Member.ConfiguredModule("db", Mode.MIRROR, null)));
        Verdict report =
                StatusEvaluator.of(
                        "node1", List.of(member("node1", "db", Mode.MIRROR, PRIM), old), List.of());
        assertThat(only(report).what()).isEqualTo("node2 does not report the state of the module");
    }

    @Test
    void asked_on_a_node_without_the_module() {
        Verdict report =
                StatusEvaluator.of(
                        "node3",
                        List.of(
                                member("node1", "db", Mode.MIRROR, PRIM),
                                member("node2", "db", Mode.MIRROR, SECOND),
                                new Member("node3", "", List.of())),
                        List.of());
        assertThat(report.exitCode()).isZero();
    }

    @Test
    void nothing_is_configured_yet() {
        assertThat(StatusEvaluator.withoutCluster(false).exitCode()).isEqualTo(1);
        assertThat(StatusEvaluator.withoutCluster(false).text()).contains("    safekit init");
        assertThat(StatusEvaluator.withoutCluster(true).text())
                .contains("    safekit cluster config");
        Verdict report =
                StatusEvaluator.of("node1", List.of(new Member("node1", "", List.of())), List.of());
        assertThat(only(report).what()).isEqualTo("No module is configured");
        assertThat(report.text()).contains("    safekit init");
    }

    @Test
    void a_replaced_node_gets_the_module_from_the_primary() {
        var db = new Member.ConfiguredModule("db", Mode.MIRROR, ALONE);
        var members =
                List.of(new Member("node1", "", List.of(db)), new Member("node2", "", List.of()));
        assertThat(StatusEvaluator.of("node2", members, List.of()).text())
                .containsSequence(
                        "    on node1:  safekit -H node1,node2 -E db",
                        "    here:  safekit second -m db");
    }

    @Test
    void each_state_of_a_pair_gives_an_answer_of_80_columns() {
        var all = new ArrayList<@Nullable Condition>();
        for (Copy copy : Copy.values()) {
            for (String state :
                    List.of(
                            "PRIM Ready",
                            "ALONE Transient",
                            "SECOND Ready",
                            "SECOND Transient",
                            "WAIT NotReady",
                            "WAIT Transient")) {
                all.add(Condition.parse("state=" + state + ";copy=" + copy));
            }
            for (End end : List.of(End.ORDERED, End.BY_ITSELF, End.NEVER_RAN)) {
                all.add(Condition.stopped(copy, end, "the disk is full"));
            }
        }
        all.add(null);
        for (Condition one : all) {
            for (Condition other : all) {
                Verdict report = mirror(one, other);
                boolean well = report.exitCode() == 0;
                assertThat(well).as("%s %s", one, other).isEqualTo(report.problems().isEmpty());
                assertThat(report.text())
                        .as("%s %s", one, other)
                        .allMatch(line -> line.length() <= 80);
                boolean pair =
                        one != null
                                && other != null
                                && List.of(one.state().toString(), other.state().toString())
                                        .containsAll(List.of("PRIM Ready", "SECOND Ready"));
                assertThat(well).as("%s %s", one, other).isEqualTo(pair);
            }
        }
    }

    @Test
    void a_condition_is_told_in_words() {
        Condition failed = Condition.stopped(Copy.OLD, End.BY_ITSELF, "a=b; c\nd");
        assertThat(Condition.parse(failed.print()))
                .isEqualTo(Condition.stopped(Copy.OLD, End.BY_ITSELF, "a=b; c d"));
        assertThat(Condition.parse("colour=red;" + PRIM.print())).isEqualTo(PRIM);
        assertThat(Condition.parse("state=HAPPY Ready")).isNull();
        assertThat(Condition.parse("nonsense")).isNull();
    }

    @Test
    void a_report_for_one_module_leaves_out_what_does_not_affect_it() {
        var db = new Member.ConfiguredModule("db", Mode.MIRROR, PRIM);
        var web =
                new Member.ConfiguredModule(
                        "web", Mode.FARM, Condition.stopped(Copy.NONE, End.BY_ITSELF, "crash"));
        Verdict all =
                StatusEvaluator.of(
                        "node1",
                        List.of(
                                new Member("node1", "", List.of(db, web)),
                                member("node2", "db", Mode.MIRROR, SECOND),
                                member("node3", "web", Mode.FARM, null)),
                        List.of());

        assertThat(StatusEvaluator.limitedTo("db", all).text())
                .isEqualTo(mirror(PRIM, SECOND).text());
        Verdict farm = StatusEvaluator.limitedTo("web", all);
        assertThat(farm.modules()).extracting(Verdict.Line::module).containsExactly("web");
        assertThat(farm.problems()).isEqualTo(all.problems()).hasSize(2);
        assertThat(farm.exitCode()).isEqualTo(4);
    }

    @Test
    void a_report_for_one_mirror_includes_its_unreachable_node() {
        Verdict all = mirror(ALONE, null);
        assertThat(StatusEvaluator.limitedTo("db", all)).isEqualTo(all);
    }

    private static Condition runs(ModuleState state, Substate substate, Copy copy) {
        return Condition.running(new DisplayState(state, substate), copy, -1, "");
    }

    private static Condition waits(Copy copy) {
        return Condition.running(
                new DisplayState(ModuleState.WAIT, Substate.NotReady),
                copy,
                -1,
                "rfs_notuptodate_server");
    }

    /** The report for a mirror. A null condition is a silent node. */
    private static Verdict mirror(@Nullable Condition one, @Nullable Condition other) {
        return StatusEvaluator.of(
                "node1",
                List.of(
                        member("node1", "db", Mode.MIRROR, one),
                        member("node2", "db", Mode.MIRROR, other)),
                List.of());
    }

    private static Member member(
            String node, String module, Mode mode, @Nullable Condition condition) {
        return condition == null
                ? new Member(node, Member.NO_HEARTBEAT, List.of())
                : new Member(
                        node, "", List.of(new Member.ConfiguredModule(module, mode, condition)));
    }

    private static Problem only(Verdict report) {
        assertThat(report.problems()).hasSize(1);
        return report.problems().getFirst();
    }

    /** The commands that the report advises, such as {@code node2: start}. */
    private static List<String> commands(Verdict report) {
        return report.problems().stream()
                .flatMap(problem -> problem.remedies().stream())
                .map(step ->
                        step.node()
                                + ": "
                                + step.command()
                                        .replace("safekit ", "")
                                        .replace(" -m db", "")
                                        .replace(" -m web", ""))
                .toList();
    }
}
