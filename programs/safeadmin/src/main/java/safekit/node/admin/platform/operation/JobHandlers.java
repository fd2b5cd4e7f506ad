package safekit.node.admin.platform.operation;

import java.io.IOException;
import java.time.Duration;
import safekit.api.Access;
import safekit.api.CommandFailed;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.Progress;
import safekit.api.catalog.Catalog;
import safekit.api.catalog.JobOperations;
import safekit.api.job.JobList;
import safekit.api.job.JobReport;
import safekit.api.job.JobSummary;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Interrupts;
import safekit.node.admin.platform.job.Job;
import safekit.node.admin.platform.job.Jobs;

/** Shows and cancels jobs. */
public record JobHandlers(Jobs jobs) {
    private static final long PROGRESS_INTERVAL_MILLIS = 500;

    public void register(Handlers handlers) {
        handlers.add(JobOperations.LIST, _ -> new JobList(jobs.list()));
        handlers.add(JobOperations.SHOW, call -> job(call).report());
        handlers.add(JobOperations.WAIT, this::await);
        handlers.addAction(JobOperations.CANCEL, this::cancel);
        handlers.addAction(JobOperations.SUPPORTED, _ -> {});
    }

    /** A job's output can quote configurations, so it takes the role that the job itself needed. */
    private Job job(Call call) throws CommandFailed {
        Job job = jobs.get(call.get(JobOperations.ID));
        Operation<?> operation = Catalog.find(job.summary().operation());
        if (operation != null) {
            Access.check(call.caller(), operation.arguments());
        }
        return job;
    }

    private JobReport await(Call call) throws IOException, CommandFailed {
        Job job = job(call);
        int seconds = call.get(JobOperations.TIMEOUT);
        Deadline end = seconds > 0 ? Deadline.after(Duration.ofSeconds(seconds)) : Deadline.never();
        while (true) {
            JobReport report =
                    Interrupts.orFail("the job", () -> job.awaitEnd(PROGRESS_INTERVAL_MILLIS));
            boolean running = report.job().state() == JobSummary.State.RUNNING;
            if (!running || end.hasPassed() || call.isAbandoned()) {
                return report;
            }
            Progress progress = report.progress();
            if (progress != null) {
                call.progress(progress);
            }
        }
    }

    private void cancel(Call call) throws CommandFailed {
        Job job = job(call);
        long id = job.summary().id();
        if (!job.isRunning()) {
            throw new CommandFailed(Code.CONFLICT, "the job %d has already ended".formatted(id))
                    .advise("%s shows its outcome", "safekit job show " + id);
        }
        job.cancel();
        call.step(
                "The job %1$d is being cancelled. To see its outcome: safekit job wait %1$d"
                        .formatted(id));
    }
}
