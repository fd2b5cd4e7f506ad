package safekit.node.admin.config.local;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.job.JobSummary;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.platform.supervision.ExclusiveWork;
import safekit.node.local.Reporter;

/**
 * Lets only one command at a time change the modules of this node, because ids, directories and
 * addresses are checked against those of the other modules. Thread-safe, but not reentrant.
 */
public final class InstallLock {
    private static final Duration POLL = Duration.ofMillis(50);

    private final AtomicReference<@Nullable Holder> holder = new AtomicReference<>();

    /** Work that has a result. */
    @FunctionalInterface
    public interface Work<T> {
        T run() throws IOException, CommandFailed;
    }

    /**
     * @param job null for a step of a delivery, which is no job on this node
     */
    private record Holder(String module, @Nullable JobSummary job) {
        String notice() {
            if (job == null) {
                return "waiting for safekit -E, which is configuring the module %s; to find its job: safekit -H \"*\" job list"
                        .formatted(module);
            }
            return "waiting for the job %1$d (%2$s of %3$s, by %4$s); to end it: safekit job cancel %1$d"
                    .formatted(job.id(), job.operation(), module, job.author());
        }
    }

    /** Does the work under the lock. A caller that has to wait is told for whom. */
    public void run(String module, Reporter reporter, ExclusiveWork work)
            throws IOException, CommandFailed {
        acquire(module, reporter);
        try {
            work.run();
        } finally {
            holder.set(null);
        }
    }

    /** Like {@link #run}, for work that has a result. */
    public <T> T get(String module, Reporter reporter, Work<T> work)
            throws IOException, CommandFailed {
        acquire(module, reporter);
        try {
            return work.run();
        } finally {
            holder.set(null);
        }
    }

    private void acquire(String module, Reporter reporter) throws CommandFailed {
        var mine = new Holder(module, reporter.job());
        Holder announced = null;
        for (Holder other = holder.compareAndExchange(null, mine);
                other != null;
                other = holder.compareAndExchange(null, mine)) {
            if (!other.equals(announced)) {
                announced = other;
                reporter.warn(other.notice());
            }
            Poll.pause(POLL);
            if (reporter.isAbandoned()) {
                throw new CommandFailed(
                        Problem.Code.CANCELLED,
                        "the command was cancelled while it waited, and has changed nothing");
            }
        }
    }
}
