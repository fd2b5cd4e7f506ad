package safekit.core.diagnostics.status;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.List;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Text;

/** Explains why a module is stopped or waiting on a node, and which command helps. */
final class Absence {

    private Absence() {}

    static boolean isIntended(Condition.End end) {
        return end == Condition.End.ORDERED || end == Condition.End.NEVER_RAN;
    }

    /** Whether the node reports by itself why it takes no part, so that nothing need be added. */
    static boolean explainsItself(Condition condition) {
        return condition.rule().equals(DiskProblems.RULE)
                || condition.rule().equals(StaleState.KILLED);
    }

    static Problem of(StatusEvaluator.ModuleView view, String node, Severity severity) {
        return describe(view, node, view.condition(node)).with(severity);
    }

    private static Problem describe(
            StatusEvaluator.ModuleView view, String node, Condition condition) {
        if (condition.is(ModuleState.STOP)) {
            return stopped(view, node, condition);
        }
        if (condition.hasObstacle()) {
            return ProblemCode.START_BLOCKED
                    .on(node)
                    .with("reason", capital(sentence(condition.why())))
                    .fixedBy(view.fix(node, "log"));
        }
        if (ProtectionWait.applies(condition)) {
            return new ProtectionWait(view, node, condition).describe();
        }
        if (explainsItself(condition)) {
            return waiting(view, node, condition).fixedBy();
        }
        if (condition.state().substate() == Substate.Transient) {
            return ProblemCode.CHANGING_STATE
                    .on(node)
                    .with("state", condition.state())
                    .fixedBy(view.fix(node, "waitstart"));
        }
        return waiting(view, node, condition);
    }

    private static Problem stopped(
            StatusEvaluator.ModuleView view, String node, Condition condition) {
        Fix start = view.fix(node, "start");
        if (isRequested(condition)) {
            boolean isNew = condition.end() == Condition.End.NEVER_RAN;
            return (isNew ? ProblemCode.NEVER_STARTED : ProblemCode.STOPPED_ON_REQUEST)
                    .on(node)
                    .fixedBy(start);
        }
        return ProblemCode.STOPPED
                .on(node)
                .with("reason", stopReason(view, node, condition))
                .fixedBy(
                        isIntended(condition.end())
                                ? List.of(start)
                                : List.of(view.fix(node, "log"), start));
    }

    /** Whether an administrator has stopped this very module, or has not started it yet. */
    static boolean isRequested(Condition condition) {
        return condition.end() == Condition.End.NEVER_RAN
                || (condition.end() == Condition.End.ORDERED
                        && condition.rule().isEmpty()
                        && condition.why().isEmpty());
    }

    /** A sentence about why a module is stopped. */
    static Text stopReason(StatusEvaluator.ModuleView view, String node, Condition condition) {
        String why = sentence(condition.why());
        if (condition.rule().equals(Condition.START_REFUSED)) {
            return phrase("stop.refused", why);
        }
        if (condition.rule().equals(Condition.SHUTDOWN)) {
            return phrase("stop.shutdown");
        }
        if (condition.end() == Condition.End.NEVER_RAN) {
            return phrase("stop.neverStarted");
        }
        if (condition.end() == Condition.End.ORDERED) {
            // With a reason, the module is not meant to run, but no command ended its last run.
            return condition.why().isEmpty()
                    ? phrase("stop.requested")
                    : phrase("stop.logged", why);
        }
        if (view.failed().contains(node)) {
            return phrase("stop.failure");
        }
        return condition.why().isEmpty()
                ? phrase("stop.unexplained")
                : phrase("stop.unexpected", why);
    }

    /** A module in WAIT NotReady. A user's own failover rules appear by their labels. */
    static Problem waiting(StatusEvaluator.ModuleView view, String node, Condition condition) {
        Text suspended = view.failoverOff().get(node);
        Text reason =
                switch (condition.rule()) {
                    case "" -> phrase("wait.unknown");
                    case "failover_off" ->
                            suspended == null
                                    ? phrase("wait.failoverOff")
                                    : phrase("wait.suspended", suspended);
                    case "splitbrain_failure" -> phrase("wait.witness");
                    case "degraded_server" -> phrase("wait.degraded");
                    case "rfs_nosync_wait" -> phrase("wait.nosync");
                    case "rfs_syncat_wait" -> phrase("wait.syncat");
                    case "rfs_notuptodate_server" ->
                            view.conditions().size() == 1 && !view.lacking().isEmpty()
                                    ? phrase("wait.peerLacksModule", view.module())
                                    : phrase("wait.oldData");
                    case DiskProblems.RULE -> phrase("wait.disk");
                    case StaleState.KILLED -> phrase("wait.killed");
                    default -> phrase("wait.rule", condition.rule());
                };
        Problem waits = ProblemCode.WAITING.on(node).with("reason", reason);
        Fix why = view.fix(node, "why");
        boolean onCommand =
                List.of("failover_off", "splitbrain_failure").contains(condition.rule())
                        && view.nodes(each -> each.state().state().serves()).isEmpty();
        return onCommand
                ? waits.fixedBy(why, view.keep(node).when("when.noOtherPrimary"))
                : waits.fixedBy(why);
    }

    /** Reports the nodes that say that they have the module, but not yet its state. */
    static void reportUnknownStates(StatusEvaluator.ModuleView view, List<Problem> found) {
        for (String node : view.unreported()) {
            found.add(ProblemCode.STATE_UNKNOWN.on(node).fixedBy(view.fix(node, "state")));
        }
    }

    static String sentence(String words) {
        return words.endsWith(".") ? words : words + ".";
    }

    static String capital(String words) {
        return Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }
}
