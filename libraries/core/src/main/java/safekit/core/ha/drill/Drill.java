package safekit.core.ha.drill;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.diagnostics.problem.Text;

/**
 * One drill, as far as it has come.
 *
 * @param steps those that have begun; all but the last one have passed
 * @param failure why it has not passed, in the form of {@link ProblemCodec}
 * @param restored whether the pair has returned to its initial roles
 */
public record Drill(
        Setup setup,
        Outcome outcome,
        List<Entry> steps,
        @Nullable String failure,
        boolean restored) {
    /** An interrupted drill says nothing about the module's failover. */
    public enum Outcome {
        PLANNED,
        RUNNING,
        PASSED,
        FAILED,
        INTERRUPTED
    }

    /**
     * What is fixed when a drill begins.
     *
     * @param id that of its job, which is the start time in milliseconds since 1970
     * @param coordinator the node that runs the job
     * @param primary in a drill on a replica, that node, like {@code secondary}
     * @param address the virtual IP address, if the module has one
     * @param port what the probe connects to; null if it is the user's command
     * @param canary the path of the canary file, if a directory would replicate it
     */
    public record Setup(
            long id,
            String module,
            String author,
            String coordinator,
            String primary,
            String secondary,
            @Nullable String address,
            @Nullable Integer port,
            @Nullable String canary,
            int timeoutSeconds) {
        public List<String> nodes() {
            return List.of(primary, secondary);
        }

        public String peerOf(String node) {
            return node.equals(primary) ? secondary : primary;
        }

        public Text title(DrillStep step) {
            return step.title(primary, secondary);
        }

        public Text probe() {
            return address == null || port == null
                    ? phrase("drill.probe.command")
                    : phrase("drill.probe.tcp", address, port);
        }
    }

    /** A step, with the outage that it has caused. */
    public record Entry(DrillStep step, @Nullable DrillOutage outage) {}

    public static Drill planned(Setup setup) {
        return new Drill(setup, Outcome.PLANNED, List.of(), null, false);
    }

    public boolean hasReached(DrillStep step) {
        return !steps.isEmpty() && steps.getLast().step() == step;
    }

    /** A probe that fails before the first outage says nothing about the failover. */
    public boolean foundFault() {
        return outcome == Outcome.FAILED && !hasReached(DrillStep.HEALTH);
    }

    public Drill begin(DrillStep step) {
        var all = new ArrayList<>(steps);
        all.add(new Entry(step, null));
        return new Drill(setup, Outcome.RUNNING, List.copyOf(all), null, false);
    }

    public Drill measured(DrillOutage outage) {
        var all = new ArrayList<>(steps);
        all.add(new Entry(all.removeLast().step(), outage));
        return new Drill(setup, outcome, List.copyOf(all), failure, restored);
    }

    public Drill passed() {
        return new Drill(setup, Outcome.PASSED, steps, null, true);
    }

    public Drill endedBy(Problem problem) {
        Outcome end =
                problem.code() == ProblemCode.DRILL_INTERRUPTED
                                || problem.code() == ProblemCode.ISOLATED_DRILL_INCONCLUSIVE
                        ? Outcome.INTERRUPTED
                        : Outcome.FAILED;
        return new Drill(
                setup, end, steps, ProblemCodec.print(problem.in(setup.module())), restored);
    }

    public Drill asRestored() {
        return new Drill(setup, outcome, steps, failure, true);
    }

    public static Problem interruption(Text reason) {
        return ProblemCode.DRILL_INTERRUPTED.problem().with("reason", reason);
    }
}
