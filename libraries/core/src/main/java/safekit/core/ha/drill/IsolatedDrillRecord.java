package safekit.core.ha.drill;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import safekit.core.base.WallClock;
import safekit.core.config.module.replication.Schedule;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.ha.drill.Drill.Outcome;

/**
 * What both nodes store about the isolated drills of a module (docs/protocol/files.md).
 *
 * @param version increases with each change, so that the newer of two copies wins
 * @param drill the latest one
 * @param lastResult the latest one that was not interrupted. An inconclusive drill does not replace
 *     a failed one
 */
public record IsolatedDrillRecord(
        long version,
        Drill drill,
        SandboxFindings findings,
        @Nullable Drill lastResult,
        Drill.@Nullable Setup lastPass) {
    /** Without a schedule, no later drill may ever come and close the problem. */
    private static final Duration UNSCHEDULED_PROBLEM = Duration.ofDays(1);

    /** The record with the progress of a drill. */
    public static IsolatedDrillRecord after(
            @Nullable IsolatedDrillRecord earlier, Drill drill, SandboxFindings findings) {
        var base =
                Objects.requireNonNullElse(
                        earlier, new IsolatedDrillRecord(0, drill, findings, null, null));
        boolean passed = drill.outcome() == Outcome.PASSED;
        boolean knownFault = base.lastResult != null && base.lastResult.foundFault();
        boolean counts = passed || drill.foundFault() || (problemOf(drill) != null && !knownFault);
        return new IsolatedDrillRecord(
                Math.max(base.version + 1, drill.setup().id()),
                drill,
                findings,
                counts ? drill : base.lastResult,
                passed ? drill.setup() : base.lastPass);
    }

    private static @Nullable Problem problemOf(Drill drill) {
        String line = drill.failure();
        Problem problem = line == null ? null : ProblemCodec.parse(line);
        return problem == null || problem.code() == ProblemCode.DRILL_INTERRUPTED ? null : problem;
    }

    public boolean isRunning() {
        return drill.outcome() == Outcome.RUNNING;
    }

    /** Keeps the version, so that the real outcome still wins if it arrives later. */
    public IsolatedDrillRecord orphaned() {
        Problem problem =
                Drill.interruption(phrase("isolated.orphaned", drill.setup().secondary()));
        return new IsolatedDrillRecord(
                version, drill.endedBy(problem), findings, lastResult, lastPass);
    }

    public boolean replaces(@Nullable IsolatedDrillRecord other) {
        return other == null
                || version > other.version
                || (version == other.version && other.isRunning() && !isRunning());
    }

    /** What this node reports in its status. An interrupted drill does not close a problem. */
    public List<Problem> problems(String node, boolean scheduled, long nowMillis) {
        Problem problem = lastResult == null ? null : problemOf(lastResult);
        if (lastResult == null || problem == null || !lastResult.setup().secondary().equals(node)) {
            return List.of();
        }
        boolean recentFailure =
                lastResult.outcome() == Outcome.FAILED
                        && !WallClock.hasPassed(
                                UNSCHEDULED_PROBLEM, lastResult.setup().id(), nowMillis);
        String options = " --isolated -m " + problem.module();
        return scheduled || recentFailure
                ? List.of(
                        problem.fixedBy(
                                Fix.run("safekit drill report" + options),
                                Fix.run("safekit drill" + options).when("when.fixed")))
                : List.of();
    }

    /**
     * When the next scheduled drill is due, which is in the past if one was missed. Times in the
     * future come from a wrong clock, and are ignored.
     */
    public static ZonedDateTime due(
            @Nullable IsolatedDrillRecord stored,
            Schedule schedule,
            long configuredMillis,
            ZonedDateTime now) {
        Drill last = stored == null ? null : stored.lastResult;
        long since =
                LongStream.of(configuredMillis, last == null ? 0 : last.setup().id())
                        .filter(time -> !WallClock.isFuture(time, now.toInstant().toEpochMilli()))
                        .max()
                        .orElse(0);
        return schedule.next(Instant.ofEpochMilli(since).atZone(now.getZone()));
    }
}
