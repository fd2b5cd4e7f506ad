package safekit.core.ha.failover;

import java.util.List;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;

/** What the failover machine wants now. */
public sealed interface Verdict {
    /** The label of the built-in rule that lets a module leave WAIT NotReady. */
    String WAKEUP_LABEL = "Implicit_wakeup";

    /** No rule acts, and a start may continue. */
    record Nothing() implements Verdict {}

    /** The start stays in WAIT Transient, because resources of this wait rule have no value yet. */
    record Hold(String label, List<ResourcePattern> awaited) implements Verdict {
        String awaitedNames() {
            return String.join(", ", awaited.stream().map(ResourcePattern::toString).toList());
        }
    }

    /**
     * A rule wants this action now.
     *
     * @param reason the sentence that {@code safekit why} and the log of decisions show
     */
    record Act(RuleAction action, String label, String reason) implements Verdict {
        /** The line of the module log for this action. */
        public LogLine line() {
            return action == RuleAction.wakeup
                    ? Message.WAKEUP_FROM_RULE.line()
                    : Message.ACTION_FROM_RULE.line(action, label);
        }
    }
}
