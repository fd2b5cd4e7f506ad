package safekit.core.diagnostics.health;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/**
 * Decides when the background health check of one module is due, and which problems {@code safekit
 * status} shows for it. Times are readings of a monotonic clock. Not thread-safe.
 */
public final class HealthWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(60);
    private static final Duration INTERVAL_IF_INCOMPLETE = Duration.ofSeconds(20);
    private static final Duration INTERVAL_WITH_PROBLEMS = Duration.ofSeconds(1);

    private final String module;
    private @Nullable List<String> lastInputs;
    private Duration lastCheck = Duration.ZERO;
    private List<CheckResult> errors = List.of();
    private List<Problem> exhaustedVolumes = List.of();
    private boolean applicationFails;
    private String failure = "";
    private String failedRequest = "";
    private @Nullable String ownNode;
    private String directories = "";
    private boolean complete = true;
    private boolean slowNode;

    /** Whether the application runs and another node of the module is reachable. */
    private boolean inService;

    /** Whether the nodes were compared since the application first ran on these directories. */
    private boolean verified;

    /**
     * What can be known about a module without running the check.
     *
     * @param states its states on the nodes that are reachable
     * @param versions texts that change when the configuration, the accounts or the packages change
     */
    public record Observation(List<DisplayState> states, List<String> versions) {}

    public HealthWatch(String module) {
        this.module = module;
    }

    /** Returns whether a check is due. If so, the caller runs it and reports the outcome. */
    public boolean observe(Observation observation, Duration now) {
        var inputs = new ArrayList<>(observation.versions());
        inputs.add(applicationFails ? "failing" : "");
        inService = false;
        for (DisplayState state : observation.states()) {
            boolean ready = state.isReady();
            boolean secondary = ready && state.state() == ModuleState.SECOND;
            boolean active = ready && state.state().serves();
            inputs.add(active ? "active" : secondary ? "secondary" : "");
            inService |= active || secondary;
        }
        inService &= observation.states().size() > 1;
        if (lastInputs != null
                && errors.isEmpty()
                && isChangingRoles(observation.states())
                && now.minus(lastCheck).compareTo(INTERVAL) < 0) {
            lastInputs = List.of(); // The check is due afterwards, even with the same roles.
            return false;
        }
        Duration usual = complete ? INTERVAL : INTERVAL_IF_INCOMPLETE;
        // Repeating a check at once would add to the load that made it time out.
        boolean urgent = slowNode ? !errors.isEmpty() : !problems().isEmpty();
        Duration interval = urgent ? INTERVAL_WITH_PROBLEMS : usual;
        boolean due = !inputs.equals(lastInputs) || now.minus(lastCheck).compareTo(interval) >= 0;
        lastInputs = inputs;
        return due;
    }

    /**
     * While clients wait for a primary, a check would take CPU time from the application's start.
     */
    private static boolean isChangingRoles(List<DisplayState> states) {
        return states.stream().anyMatch(each -> each.substate() == Substate.Transient)
                && states.stream().noneMatch(each -> each.isReady() && each.state().serves());
    }

    /** Sets the name of this node, which can change while the module runs. */
    public void setOwnNode(String name) {
        ownNode = name;
    }

    /**
     * Sets whether the application fails on this node, for which a full volume may be the cause.
     */
    public void setApplicationFails(boolean fails) {
        applicationFails = fails;
    }

    /** Sets what the module replicates, as any text; empty if nothing. */
    public void setDirectories(String replicated) {
        verified &= directories.equals(replicated);
        directories = replicated;
    }

    public void finished(ModuleHealth health, Duration now) {
        lastCheck = now;
        failure = "";
        failedRequest = health.failedRequest().orElse("");
        errors = health.openErrors(errors);
        exhaustedVolumes =
                health.nodes().stream()
                        .filter(each -> each.node().equals(ownNode))
                        .flatMap(each -> StorageChecks.exhausted(each).stream())
                        .map(each -> each.in(module))
                        .toList();
        slowNode = health.hasSlowNode();
        verified |= inService && !health.isInconclusive();
        complete =
                !health.isInconclusive() && health.nodes().stream().allMatch(NodeFacts::answered);
    }

    /** The check could not be run at all. */
    public void failed(String reason, Duration now) {
        lastCheck = now;
        failure = reason;
        slowNode = false;
    }

    /** The number of errors that are open after the last check. */
    public int errorCount() {
        return errors.size();
    }

    /** Whether the last check was conclusive and all nodes answered. */
    public boolean isComplete() {
        return complete;
    }

    public List<Problem> problems() {
        var problems = new ArrayList<Problem>();
        for (CheckResult error : errors) {
            // Every node reports all errors, but an error disqualifies only the node that has it.
            Impact impact = error.node().equals(ownNode) ? Impact.CANNOT_TAKE_OVER : Impact.NONE;
            problems.add(Objects.requireNonNull(error.problem()).in(module).with(impact));
        }
        for (Problem volume : exhaustedVolumes) {
            if (applicationFails
                    && problems.stream().noneMatch(each -> each.id().equals(volume.id()))) {
                problems.add(volume);
            }
        }
        if (!failure.isEmpty()) {
            problems.add(incomplete(ProblemCode.HEALTH_CHECK_FAILS.here().with("error", failure)));
        } else if (inService && !verified && !directories.isEmpty() && errors.isEmpty()) {
            Text detail =
                    failedRequest.isEmpty()
                            ? Text.empty()
                            : phrase("health.requestFailed", failedRequest);
            problems.add(
                    incomplete(ProblemCode.HEALTH_CHECK_PENDING.problem().with("detail", detail)));
        }
        return problems;
    }

    private Problem incomplete(Problem problem) {
        return problem.in(module).fixedBy("safekit healthcheck -m " + module);
    }
}
