package safekit.node.admin.platform.job;

import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.Problem;
import safekit.api.Problem.Code;
import safekit.api.Progress;
import safekit.api.Result;
import safekit.api.job.JobReport;
import safekit.api.job.JobSummary;
import safekit.api.job.JobSummary.State;
import safekit.node.local.Reporter;

/**
 * One run of an action. It records what the action reports, and passes that on to the caller for as
 * long as one is attached. Thread-safe.
 */
public final class Job implements Reporter {
    private static final int MAX_STEPS = 200;
    private static final int MAX_OUTPUT_BYTES = 32 << 10;

    private final Consumer<JobSummary> listener;
    private final Deque<JobReport.Step> steps = new ArrayDeque<>();
    private byte[] output = new byte[0];
    private JobSummary summary;
    private @Nullable Progress progress;
    private @Nullable Result result;
    private @Nullable Problem problem;
    private volatile @Nullable Reporter caller;
    private volatile boolean cancelled;

    Job(JobSummary summary, Consumer<JobSummary> listener) {
        this.summary = summary;
        this.listener = listener;
    }

    static String now() {
        return OffsetDateTime.now(ZoneId.systemDefault())
                .truncatedTo(ChronoUnit.SECONDS)
                .format(DateTimeFormatter.ISO_OFFSET_DATE_TIME);
    }

    /** Sets who sees the job's reports as they happen; null for nobody. */
    public void attach(@Nullable Reporter reporter) {
        caller = reporter;
    }

    @Override
    public void step(String text) {
        record(false, text, null);
        forward(reporter -> reporter.step(text));
    }

    @Override
    public void stateReached(String state, String text) {
        record(false, text, state);
        forward(reporter -> reporter.step(text));
    }

    @Override
    public void warn(String text) {
        record(true, text, null);
        forward(reporter -> reporter.warn(text));
    }

    @Override
    public void scriptOutput(byte[] bytes) {
        append(bytes);
        forward(reporter -> reporter.scriptOutput(bytes));
    }

    @Override
    public void progress(Progress next) {
        synchronized (this) {
            progress = next;
        }
        forward(reporter -> reporter.progress(next));
    }

    /** The caller may read slowly, so this must not hold the job's lock. */
    private void forward(Consumer<Reporter> report) {
        Reporter attached = caller;
        if (attached != null) {
            report.accept(attached);
        }
    }

    private synchronized void record(boolean warning, String text, @Nullable String state) {
        if (steps.size() == MAX_STEPS) {
            steps.removeFirst();
        }
        steps.add(new JobReport.Step(now(), warning, text, state));
        progress = null;
    }

    private synchronized void append(byte[] bytes) {
        byte[] all = Arrays.copyOf(output, output.length + bytes.length);
        System.arraycopy(bytes, 0, all, output.length, bytes.length);
        output = Arrays.copyOfRange(all, Math.max(0, all.length - MAX_OUTPUT_BYTES), all.length);
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }

    @Override
    public boolean isAbandoned() {
        Reporter attached = caller;
        return cancelled || (attached != null && attached.isAbandoned());
    }

    @Override
    public JobSummary job() {
        return summary();
    }

    public void cancel() {
        cancelled = true;
    }

    public void complete(Result value) {
        end(value.exitCode() == 0 ? State.SUCCEEDED : State.FAILED, value, null);
    }

    public void fail(Problem why) {
        end(cancelled || why.code() == Code.CANCELLED ? State.CANCELLED : State.FAILED, null, why);
    }

    private synchronized void end(State state, @Nullable Result value, @Nullable Problem why) {
        caller = null;
        progress = null;
        result = value;
        problem = why;
        summary =
                new JobSummary(
                        summary.id(),
                        summary.operation(),
                        summary.module(),
                        summary.author(),
                        state,
                        summary.started(),
                        now());
        listener.accept(summary);
        notifyAll();
    }

    public synchronized JobSummary summary() {
        return summary;
    }

    public synchronized boolean isRunning() {
        return summary.state() == State.RUNNING;
    }

    public synchronized JobReport report() {
        String text = new String(output, StandardCharsets.UTF_8);
        return new JobReport(summary, List.copyOf(steps), text, progress, result, problem);
    }

    /** Returns the report when the job has ended, or else after this time. */
    @SuppressWarnings("WaitNotInLoop") // The caller looks at the state and calls again.
    public synchronized JobReport awaitEnd(long millis) throws InterruptedException {
        if (isRunning()) {
            wait(millis);
        }
        return report();
    }
}
