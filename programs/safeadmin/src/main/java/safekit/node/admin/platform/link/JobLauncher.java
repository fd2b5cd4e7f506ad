package safekit.node.admin.platform.link;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.operation.Call;

/**
 * Runs scheduled work as requests to this node, so that an action appears in the command log and
 * can be cancelled. A feature launches a job for as long as it is due; this class prevents
 * overlapping attempts and spaces them out. Thread-safe.
 */
public final class JobLauncher {
    private static final String USER = "safekit:schedule";

    private final NodeClient client;
    private final Map<String, Attempt> attempts = new HashMap<>();
    private final Set<String> running = new HashSet<>();

    /**
     * The pause between the attempts of a job, which doubles from the first to the longest.
     *
     * @param includesAttempt whether it counts from the start of an attempt instead of its end
     */
    public record Retry(Duration first, Duration longest, boolean includesAttempt) {
        public static Retry fromStart(Duration first, Duration longest) {
            return new Retry(first, longest, true);
        }

        Duration after(Duration pause) {
            return Duration.ofMillis(
                    Math.clamp(2 * pause.toMillis(), first.toMillis(), longest.toMillis()));
        }
    }

    private record Attempt(Instant due, Duration pause, Deadline next, String failure) {}

    public JobLauncher(NodeClient client) {
        this.client = client;
    }

    /** Whether a schedule has made this call. */
    public static boolean hasLaunched(Call call) {
        return call.author().equals(USER);
    }

    /**
     * Does nothing while the same job runs, and for a pause after it.
     *
     * @param failed gets the reason
     */
    public void launch(Arguments<?> job, Duration pause, Consumer<String> failed) {
        launch(
                job,
                Instant.EPOCH,
                new Retry(pause, pause, false),
                reason -> {
                    failed.accept(reason);
                    return reason;
                });
    }

    /**
     * Does nothing while the same job runs or pauses.
     *
     * @param due when it became due. Attempts for another time no longer count
     * @param explain turns the error output into the text of {@link #failure}
     */
    public synchronized void launch(
            Arguments<?> job, Instant due, Retry retry, UnaryOperator<String> explain) {
        Attempt last = last(job, due);
        if (isRunning(job) || (last != null && !last.next().hasPassed())) {
            return;
        }
        Duration pause = last == null ? retry.first() : retry.after(last.pause());
        var attempt = new Attempt(due, pause, Deadline.after(pause), failure(job, due));
        // First, so that a job that gets no thread does not count as running.
        Threads.start(key(job), () -> run(job, attempt, retry, explain));
        attempts.put(key(job), attempt);
        running.add(key(job));
    }

    private void run(
            Arguments<?> job, Attempt attempt, Retry retry, UnaryOperator<String> explain) {
        String failure = "";
        try (NodeSession session = client.local(NodeClient.ROOT)) {
            String _ = session.call(NodeClient.request(job.with(Common.USER, USER)));
        } catch (IOException | CommandFailed e) {
            failure = explain.apply(Objects.requireNonNullElse(e.getMessage(), e.toString()));
        } finally {
            Deadline next =
                    retry.includesAttempt() ? attempt.next() : Deadline.after(attempt.pause());
            synchronized (this) {
                attempts.put(key(job), new Attempt(attempt.due(), attempt.pause(), next, failure));
                running.remove(key(job));
            }
        }
    }

    /** Why the last attempt that has ended for this due time has failed; otherwise empty. */
    public synchronized String failure(Arguments<?> job, Instant due) {
        Attempt last = last(job, due);
        return last == null ? "" : last.failure();
    }

    public synchronized boolean isRunning(Arguments<?> job) {
        return running.contains(key(job));
    }

    /** Whether none of this launcher's jobs runs. */
    public synchronized boolean isIdle() {
        return running.isEmpty();
    }

    private @Nullable Attempt last(Arguments<?> job, Instant due) {
        Attempt last = attempts.get(key(job));
        return last != null && last.due().equals(due) ? last : null;
    }

    private static String key(Arguments<?> job) {
        return String.join(" ", job.words());
    }
}
