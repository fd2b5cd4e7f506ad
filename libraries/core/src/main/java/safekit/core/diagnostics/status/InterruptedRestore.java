package safekit.core.diagnostics.status;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.List;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.status.StatusEvaluator.ModuleVerdict;

/**
 * Reports a restore that has stopped a mirror and has not finished. The module's states suggest a
 * stop on request, so the usual verdict would be a warning, with a start that may be refused.
 */
public final class InterruptedRestore {
    /** Follows the time in the ID of a recovery point that the pair's own history has. */
    public static final String IN_HISTORY = "@history";

    private static final String INCOMPLETE = "incomplete";
    private static final String COMPLETE = "complete";

    private InterruptedRestore() {}

    /** This node was replacing its files with those of the backup. */
    public static Problem withIncompleteFiles(String module, String backup, String previousData) {
        return ProblemCode.RESTORE_INTERRUPTED
                .here()
                .in(module)
                .about(INCOMPLETE)
                .with("state", phrase("restore.incomplete", previousData))
                .fixedBy(command(backup, module));
    }

    /**
     * Repeats the restore of the backup with this ID, or of the recovery point, whose ID is a time.
     */
    public static String command(String id, String module) {
        if (id.endsWith(IN_HISTORY)) {
            return "safekit point restore --at %s -m %s"
                    .formatted(id.replace(IN_HISTORY, ""), module);
        }
        return "safekit %s %s -m %s"
                .formatted(
                        id.contains(":") ? "replica restore --at" : "backup restore", id, module);
    }

    /** This node had not begun to replace its files, or had finished. */
    public static Problem withCompleteFiles(String module) {
        return ProblemCode.RESTORE_INTERRUPTED
                .here()
                .in(module)
                .about(COMPLETE)
                .with("state", phrase("restore.complete"))
                .fixedBy("safekit module start -m " + module);
    }

    /** Another node has begun a restore. That is a problem only while it is unreachable. */
    public static Problem begunOn(String node, String module) {
        return ProblemCode.RESTORE_INTERRUPTED
                .on(node)
                .in(module)
                .with(Severity.NOTICE)
                .with("state", phrase("restore.unreachable", node));
    }

    /** Whether only {@link #correct} adds this report to the verdict. */
    static boolean isCorrected(Problem problem, List<Member> members) {
        return isReport(problem) && members.stream().anyMatch(each -> each.has(problem.module()));
    }

    private static boolean isReport(Problem problem) {
        return problem.code() == ProblemCode.RESTORE_INTERRUPTED;
    }

    static ModuleVerdict correct(ModuleVerdict verdict, List<Member> members) {
        ModuleVerdict corrected = verdict;
        for (Member member : members) {
            for (Problem each : member.problems()) {
                if (isReport(each) && each.module().equals(verdict.line().module())) {
                    corrected = correct(corrected, each.reportedBy(member.node()), members);
                }
            }
        }
        return corrected;
    }

    private static ModuleVerdict correct(
            ModuleVerdict verdict, Problem report, List<Member> members) {
        Verdict.Line line = verdict.line();
        String node = report.node();
        boolean down = line.serving().isEmpty();
        if (report.subject().item().equals(INCOMPLETE)) {
            return !down || isNewerElsewhere(report, members)
                    ? resyncing(verdict, report)
                    : new ModuleVerdict(line.unsafe("incomplete on " + node), List.of(report));
        }
        var problems = new ArrayList<>(verdict.problems());
        if (down && report.subject().item().equals(COMPLETE)) {
            problems.removeIf(each -> each.severity() != Severity.CRITICAL);
            problems.addFirst(report);
        } else if (down
                && members.stream().anyMatch(it -> it.node().equals(node) && it.isSilent())) {
            problems.addFirst(report.with(Severity.CRITICAL));
        }
        return new ModuleVerdict(line, problems);
    }

    /** The other node has been made primary meanwhile, so its data counts. */
    private static ModuleVerdict resyncing(ModuleVerdict verdict, Problem report) {
        boolean down = verdict.line().serving().isEmpty();
        var problems = new ArrayList<>(verdict.problems());
        problems.removeIf(each -> !down && each.node().equals(report.node()));
        Fix resync = Fix.on(report.node(), "safekit second fullsync -m " + report.module());
        problems.add(
                report.with(down ? Severity.CRITICAL : Severity.WARNING)
                        .fixedBy(resync.when("when.peerPrimary")));
        return new ModuleVerdict(verdict.line(), problems);
    }

    private static boolean isNewerElsewhere(Problem report, List<Member> members) {
        return members.stream()
                .filter(member -> !member.node().equals(report.node()))
                .flatMap(member -> member.condition(report.module()).stream())
                .anyMatch(each -> each.copy() == Condition.Copy.GOOD);
    }
}
