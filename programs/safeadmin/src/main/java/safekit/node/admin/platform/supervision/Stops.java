package safekit.node.admin.platform.supervision;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.node.local.Reporter;

/**
 * Lets a command wait for a stopping module, instead of addressing a process that is about to exit:
 * {@code stop} returns before the application has ended. Thread-safe.
 */
public final class Stops {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration NOTICE_DELAY = Duration.ofSeconds(3);

    private final Supervisor supervisor;
    private final ModuleStates states;
    private final Map<String, Integer> stopRequests = new ConcurrentHashMap<>();

    public Stops(Supervisor supervisor, ModuleStates states) {
        this.supervisor = supervisor;
        this.states = states;
    }

    /** Records a stop request, which cancels the commands in {@link #awaitEnd}. */
    public void requested(String module) {
        stopRequests.merge(module, 1, Integer::sum);
    }

    /**
     * Waits while the module is stopping. A further stop request takes precedence and fails this.
     *
     * @param command the command that waits, to be named to the user
     */
    public void awaitEnd(String module, String command, Reporter reporter)
            throws IOException, CommandFailed {
        int before = stopRequests.getOrDefault(module, 0);
        Deadline notice = Deadline.after(NOTICE_DELAY);
        boolean warned = false;
        while (isStopping(module)) {
            if (reporter.isAbandoned()) {
                throw new CommandFailed(Problem.Code.CANCELLED, "the caller has disconnected");
            }
            failIfStopRequested(module, command, before);
            if (!warned && notice.hasPassed()) {
                warned = true;
                reporter.warn(
                        "the module %1$s is still stopping: %2$s waits for it (safekit log -m %1$s)"
                                .formatted(module, command));
            }
            Poll.pause(POLL);
        }
    }

    /** Lets a command wait for something else. Fails as {@link #awaitEnd} does. */
    public void await(String module, String command, Runnable waiting) throws CommandFailed {
        int before = stopRequests.getOrDefault(module, 0);
        waiting.run();
        failIfStopRequested(module, command, before);
    }

    private void failIfStopRequested(String module, String command, int requestsBefore)
            throws CommandFailed {
        if (stopRequests.getOrDefault(module, 0) != requestsBefore) {
            throw new CommandFailed(Problem.Code.CANCELLED, command + " given up")
                    .because("the module %s received a stop command meanwhile".formatted(module));
        }
    }

    /** Whether the module is stopping, on request or by itself. */
    private boolean isStopping(String module) throws IOException {
        SupervisedProcess process = supervisor.process(module);
        if (process == null) {
            return false;
        }
        if (process.isUnwanted()) {
            return true;
        }
        ModuleStates.SignOfLife pulse = states.pulse(module);
        return pulse != null && pulse.ends();
    }
}
