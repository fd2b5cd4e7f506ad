package safekit.node.admin.platform.job;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.job.JobSummary;
import safekit.core.base.WallClock;

/** The running jobs of this node and the most recent finished ones. Thread-safe. */
public final class Jobs {
    private static final int MAX_FINISHED = 100;

    private final List<Job> jobs = new ArrayList<>();
    private final Consumer<JobSummary> listener;
    private long lastId;

    /**
     * @param listener is called when a job starts and when it ends; it must not block
     */
    public Jobs(Consumer<JobSummary> listener) {
        this.listener = listener;
    }

    public synchronized Job start(String operation, String module, String author) {
        // Ids follow the clock, so that a restarted safeadmin does not reuse them.
        // Drills are dated by them, so they must not stay ahead after the clock was corrected.
        long now = System.currentTimeMillis();
        lastId = WallClock.isFuture(lastId, now) ? now : WallClock.nextSerial(lastId, now);
        while (jobs.stream().anyMatch(each -> each.summary().id() == lastId)) {
            lastId++;
        }
        var summary =
                new JobSummary(
                        lastId,
                        operation,
                        module,
                        author,
                        JobSummary.State.RUNNING,
                        Job.now(),
                        null);
        List<Job> finished = jobs.stream().filter(each -> !each.isRunning()).toList();
        if (finished.size() >= MAX_FINISHED) {
            jobs.remove(finished.getFirst());
        }
        var job = new Job(summary, listener);
        jobs.add(job);
        listener.accept(summary);
        return job;
    }

    /** Oldest first. */
    public synchronized List<JobSummary> list() {
        return jobs.stream().map(Job::summary).toList();
    }

    public synchronized Job get(long id) throws CommandFailed {
        for (Job job : jobs) {
            if (job.summary().id() == id) {
                return job;
            }
        }
        throw new CommandFailed(Code.NOT_FOUND, "this node has no job " + id)
                .advise(
                        "%s shows the recent ones, and %s also older commands",
                        "safekit job list", "safekit cmdlog");
    }
}
