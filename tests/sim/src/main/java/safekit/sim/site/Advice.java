package safekit.sim.site;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Member;
import safekit.core.diagnostics.status.ReplicaVerdict;
import safekit.core.diagnostics.status.StatusEvaluator;
import safekit.core.diagnostics.status.Verdict;

/** Reads {@code safekit status} as an administrator does who knows that no server is lost. */
record Advice(Sites sites) {
    private static final Set<String> UNTRUE =
            Set.of("when.dataLost", "when.poweredOff", "when.siteLost");

    /**
     * The commands for the most serious problem.
     *
     * @param earlier how often advice has been followed before
     */
    List<Fix> next(int earlier) {
        List<Problem> problems = verdict().problems();
        var fixes = new ArrayList<Fix>();
        for (Fix fix : problems.isEmpty() ? List.<Fix>of() : problems.getFirst().remedies()) {
            String condition = fix.when() instanceof Text.Phrase(String key, var _) ? key : "";
            if (UNTRUE.contains(condition)
                    || (condition.equals("when.wayBack") && (earlier == 0 || !failsOnReplica()))) {
                break;
            }
            fixes.add(fix.node().isEmpty() ? Fix.on(rightData().name, fix.command()) : fix);
        }
        return fixes;
    }

    private boolean failsOnReplica() {
        return sites.broken.contains(sites.replica)
                && sites.replica.gate(sites.removed).admitsReplica();
    }

    private PairNode rightData() {
        return sites.nodes.stream()
                .filter(each -> sites.referee.isComplete(each.anchored.data))
                .findFirst()
                .orElse(sites.nodes.getFirst());
    }

    private Verdict verdict() {
        var members = new ArrayList<Member>();
        for (PairNode node : sites.nodes) {
            members.add(
                    new Member(
                            node.name,
                            "",
                            List.of(
                                    new Member.ConfiguredModule(
                                            Sites.PLAN.module(), Mode.MIRROR, node.condition()))));
        }
        Replica replica = sites.replica;
        Condition site =
                replica.serves
                        ? Condition.running(
                                new DisplayState(ModuleState.ALONE, Substate.Ready),
                                Condition.Copy.GOOD,
                                -1,
                                "")
                        : Condition.stopped(Condition.Copy.GOOD, Condition.End.BY_ITSELF, "");
        Problem failing =
                ProblemCode.APPLICATION_DOWN
                        .on(replica.name)
                        .in(Sites.PLAN.siteModule())
                        .with(Impact.NOT_SERVING)
                        .with(Severity.WARNING);
        members.add(
                new Member(
                        replica.name,
                        "",
                        replica.isConfigured
                                ? List.of(
                                        new Member.ConfiguredModule(
                                                Sites.PLAN.siteModule(), Mode.MIRROR, site))
                                : List.of(),
                        replica.serves && !replica.applicationRuns ? List.of(failing) : List.of()));
        return StatusEvaluator.of(
                replica.name,
                members,
                List.of(),
                List.of(new ReplicaVerdict(Sites.PLAN, replica.promotion.value())));
    }
}
