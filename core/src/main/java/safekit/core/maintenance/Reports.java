package safekit.core.maintenance;

import static safekit.core.status.ReportedProblem.NODE;

import java.util.List;
import java.util.function.LongFunction;
import safekit.core.status.Matter;
import safekit.core.status.Matter.Level;
import safekit.core.status.Matter.Step;
import safekit.core.status.ReportedProblem;
import safekit.core.status.Suspension;

/**
 * What {@code safekit status} reports about maintenance, drained nodes and switches.
 *
 * @param dates formats seconds since 1970 as local time
 */
public record Reports(LongFunction<String> dates) {
    private static final String SUSPENDED = "Checkers, process monitoring and failover are off";

    /** A module in maintenance. All nodes report the same text, so status shows it once. */
    public ReportedProblem window(String module, Window window, long nowMillis) {
        String end = dates.apply(window.until());
        boolean overdue = window.isOverdue(nowMillis);
        String cause =
                "Started by %s at %s%s. %s."
                        .formatted(
                                window.author(),
                                dates.apply(window.since()),
                                window.reason().isEmpty() ? "" : " (" + window.reason() + ")",
                                SUSPENDED);
        return problem(
                        Level.ATTENTION,
                        module,
                        (overdue
                                        ? "still in maintenance, which was to end at "
                                        : "in maintenance until ")
                                + end,
                        overdue
                                ? cause
                                        + " They resume as soon as the application runs and all checkers"
                                        + " and monitored processes are up."
                                : cause,
                        end(module))
                .about(
                        new Suspension(
                                Suspension.MAINTENANCE,
                                window.since(),
                                window.until(),
                                window.author(),
                                window.reason()));
    }

    /** What keeps supervision from resuming on this node. */
    public ReportedProblem failed(String module, Observation observation, boolean ready) {
        String command = ready ? "safekit restart -m " : "safekit log -m ";
        return problem(
                Level.ATTENTION,
                module,
                "maintenance cannot end on %s: %s".formatted(NODE, observation.detail()),
                "Nothing is restarted automatically, because the application may be half upgraded.",
                new Step("When the cause is fixed", "", command + module));
    }

    /** A {@code safekit maintenance run} on this node. */
    public ReportedProblem run(String module, String author, long since, boolean ended) {
        String started =
                "Started by %s at %s. %s on that node"
                        .formatted(author, dates.apply(since), SUSPENDED);
        var run = new Suspension(Suspension.COMMAND, since, 0, author, "");
        if (!ended) {
            return problem(
                            Level.ATTENTION,
                            module,
                            "a maintenance command is running on " + NODE,
                            started + " until the command ends.")
                    .about(run);
        }
        return problem(
                        Level.ATTENTION,
                        module,
                        "a maintenance command has ended on " + NODE,
                        started + " until all checkers and monitored processes are up.",
                        end(module))
                .about(run);
    }

    /**
     * A drained node.
     *
     * @param serving the mirrors and farms that it serves nevertheless, after a failover for
     *     example
     */
    public ReportedProblem drained(String author, long since, List<String> serving) {
        String cause = "Drained by %s at %s.".formatted(author, dates.apply(since));
        var resume = new Step("When the work on it is done", "", "safekit node resume");
        var drain = new Suspension(Suspension.DRAIN, since, 0, author, "");
        if (serving.isEmpty()) {
            return problem(Level.ATTENTION, "", NODE + " is drained", cause, resume).about(drain);
        }
        return problem(
                        Level.ATTENTION,
                        "",
                        "%s is drained, but runs %s".formatted(NODE, String.join(", ", serving)),
                        cause,
                        new Step("Before you work on it", "", "safekit node drain"),
                        resume)
                .about(drain);
    }

    /**
     * A switch that is off. It is a notice only: it may be meant to stay.
     *
     * @param name the command that sets it, such as {@code checker}
     * @param author empty if an earlier version stored the switch
     */
    public ReportedProblem switchedOff(String module, String name, String author, long since) {
        return problem(
                        Level.WELL,
                        module,
                        "%s is off on %s".formatted(name, NODE),
                        "Switched off%s at %s."
                                .formatted(
                                        author.isEmpty() ? "" : " by " + author,
                                        dates.apply(since)),
                        new Step(
                                "To switch it on",
                                "",
                                "safekit %s on -m %s".formatted(name, module)))
                .about(new Suspension(name, since, 0, author, ""));
    }

    /**
     * Maintenance that this node cannot apply, so that supervision may differ from what is shown.
     */
    public static ReportedProblem notApplied(String module, String why) {
        return problem(
                Level.ATTENTION,
                module,
                NODE + " cannot apply the maintenance settings",
                why + ". It keeps trying.");
    }

    private static Step end(String module) {
        return new Step("To end it now", "", "safekit maintenance off -m " + module);
    }

    private static ReportedProblem problem(
            Level level, String module, String what, String cause, Step... steps) {
        return new ReportedProblem(
                new Matter(level, module, what, cause, List.of(steps)),
                ReportedProblem.Impact.NONE);
    }
}
