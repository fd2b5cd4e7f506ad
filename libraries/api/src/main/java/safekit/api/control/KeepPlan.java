package safekit.api.control;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import safekit.api.CommandFailed;
import safekit.api.Printer;
import safekit.api.Problem.Code;
import safekit.api.Result;
import safekit.core.diagnostics.status.Condition.Copy;

/**
 * What {@code keep} will do, or has done.
 *
 * @param kept the node whose data is kept, as it was before
 * @param other the node whose data is given up, as it was before
 * @param stopsOther whether the other node is stopped first
 */
public record KeepPlan(
        String module, KeepFacts kept, KeepFacts other, boolean stopsOther, Outcome outcome)
        implements Result {
    private static final Pattern STATE =
            Pattern.compile("^\\S+ is (?:unreachable|([A-Z]+) \\w+)$", Pattern.MULTILINE);

    /** How far the command has got. */
    public enum Outcome {
        /** The node is already the primary of a working pair. */
        UNCHANGED,
        PLANNED,
        DONE
    }

    /**
     * Fails if the choice is pointless, would replace complete data with incomplete data, or would
     * stop the other node for one that cannot start.
     */
    public static KeepPlan of(String module, KeepFacts kept, KeepFacts other) throws CommandFailed {
        String keepOther = "safekit keep %s -m %s".formatted(other.node(), module);
        if (kept.copy() == null) {
            throw new CommandFailed(Code.UNREACHABLE, kept.node() + " is unreachable")
                    .advise(
                            "start that node and try again, or keep the other one with %s",
                            keepOther);
        }
        boolean complete =
                !other.replaced()
                        && (other.copy() == Copy.GOOD
                                || other.copy() == Copy.SAME
                                || other.copy() == Copy.OLD);
        if ((kept.copy() == Copy.MIXED || kept.copy() == Copy.NEW)
                && !kept.replaced()
                && complete) {
            throw new CommandFailed(
                            Code.CONFLICT, kept.node() + " has no complete copy of the data")
                    .advise("keep the node that has one, with %s", keepOther);
        }
        boolean connected = !kept.blocked() && !other.blocked();
        if (connected && kept.role().equals("SECOND") && other.role().equals("PRIM")) {
            throw new CommandFailed(Code.CONFLICT, "both nodes have the same data")
                    .advise("to switch over, run %s", "safekit swap -m " + module);
        }
        if (connected && kept.serves() && other.role().equals("SECOND")) {
            return new KeepPlan(module, kept, other, false, Outcome.UNCHANGED);
        }
        boolean stopsOther =
                other.serves()
                        || other.role().equals("SECOND")
                        || mayPromote(other)
                        || (kept.replaced() && other.role().equals("WAIT"));
        if ((stopsOther || kept.replaced()) && kept.obstacle() != null) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s cannot start on %s now".formatted(module, kept.node()))
                    .because(kept.obstacle())
                    .advise("nothing was changed; see %s", "safekit status -m " + module);
        }
        return new KeepPlan(module, kept, other, stopsOther, Outcome.PLANNED);
    }

    /** Whether a waiting node could become primary by itself while it receives no heartbeats. */
    private static boolean mayPromote(KeepFacts node) {
        return node.role().equals("WAIT")
                && (node.copy() == Copy.GOOD
                        || node.copy() == Copy.SAME
                        || node.copy() == Copy.NONE);
    }

    /**
     * Reads the other node's {@link KeepFacts#role} in a printed plan, because it may change before
     * the user agrees.
     */
    public static Optional<String> otherRoleIn(String plan) {
        return STATE.matcher(plan)
                .results()
                .skip(1)
                .map(each -> each.group(1) == null ? "UNKNOWN" : each.group(1))
                .findFirst();
    }

    /** Whether the other node is stopped when the kept one becomes primary. */
    public boolean outdatesOther() {
        return stopsOther || other.role().equals("STOP");
    }

    /**
     * A module that an administrator has stopped stays stopped, unless that was to replace data. So
     * does the loser of a split brain without replicated data: it has no outdated copy to hold it
     * back, and would start again.
     */
    public boolean startsOther() {
        if (other.copy() == Copy.NONE && other.serves() && kept.serves()) {
            return false;
        }
        return stopsOther
                || (other.role().equals("STOP") && (!other.stoppedOnRequest() || comparesAll()));
    }

    /** Whether the logs of changes say nothing about the data, which must be compared in full. */
    public boolean comparesAll() {
        return kept.replaced() || other.replaced();
    }

    /** Whether the other node resyncs without a further command. */
    public boolean resyncsOther() {
        return startsOther() || other.role().equals("WAIT");
    }

    public KeepPlan done() {
        return new KeepPlan(module, kept, other, stopsOther, Outcome.DONE);
    }

    @Override
    public void print(Printer out) {
        switch (outcome) {
            case UNCHANGED ->
                    out.line(
                            "%s: %s is primary, and %s is its secondary."
                                    .formatted(ChangePlan.NOTHING, kept.node(), other.node()));
            case DONE ->
                    out.line(
                            "%s runs on %s, with the data of that node."
                                    .formatted(module, kept.node()));
            case PLANNED -> {
                kept.print(out);
                other.print(out);
                out.line("");
                out.line("Plan: keep the data of %s on %s".formatted(module, kept.node()));
                steps().forEach(step -> out.line("  - " + step));
                for (String warning : warnings()) {
                    out.line(out.paint(Printer.Highlight.WARNING, "Warning: " + warning));
                }
            }
        }
    }

    private List<String> steps() {
        var steps = new ArrayList<String>();
        if (stopsOther) {
            steps.add("Stop the module on " + other.node());
        }
        steps.add(
                (kept.serves() ? "Keep the application running on " : "Start the application on ")
                        + kept.node());
        steps.add(
                (resyncsOther() ? "Resync %s from %s" : "Resync %s from %s when it starts again")
                        .formatted(other.node(), kept.node()));
        return steps;
    }

    private List<String> warnings() {
        var warnings = new ArrayList<String>();
        if (other.copy() == null) {
            warnings.add(
                    "make sure that %s is powered off. If it is only cut off, both nodes may run the application."
                            .formatted(other.node()));
        }
        if (kept.replaced()) {
            warnings.add(
                    "the application continues with whatever %s has now. Check those files first."
                            .formatted(kept.node()));
        } else if (kept.copy() == Copy.MIXED) {
            warnings.add("the application may find the data of %s corrupt.".formatted(kept.node()));
        }
        if (kept.copy() != Copy.NONE) {
            warnings.add(
                    "the application loses any changes that only %1$s has. The resync moves them to the quarantine of %1$s."
                            .formatted(other.node()));
        }
        return warnings;
    }
}
