package safekit.node.problem;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.PeriodicTask;

/**
 * The open problems of one process. safeadmin has a board, and so has each module process, which
 * sends its problems to safeadmin with each sign of life. The board is kept in memory only, so it
 * also works while a disk is full or hangs. Thread-safe.
 *
 * <p>Code that notices a problem calls {@link #raise} and later {@link #clear}. Problems that
 * follow from files or from the machine come from a {@link Source}, which is polled.
 */
public final class ProblemBoard implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ProblemBoard.class.getName());
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    /** How long a command waits for a source. After that it gets the source's last result. */
    private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(2);

    private final Map<String, List<Problem>> problems = new ConcurrentSkipListMap<>();

    /** For each source, the number of the last request for a refresh that it has answered. */
    private final Map<String, Long> answered = new ConcurrentHashMap<>();

    private volatile Runnable listener = () -> {};

    // Guarded by this.
    private final List<PeriodicTask> polls = new ArrayList<>();
    private long requested = 1;
    private boolean closed;

    /** Looks for problems of one kind. */
    @FunctionalInterface
    public interface Source {
        /** The problems at this moment. It is called often, so it must be cheap. */
        List<Problem> find() throws IOException;
    }

    public ProblemBoard() {}

    /** Sets what is run after each change, on the thread that made it. */
    public void setListener(Runnable changed) {
        listener = changed;
    }

    /** Opens a problem, or replaces the one with this key. */
    public void raise(String key, Problem problem) {
        replace(key, List.of(problem));
    }

    /** Closes the problems with this key, if there are any. */
    public void clear(String key) {
        replace(key, List.of());
    }

    /** Replaces all problems with this key. */
    public void replace(String key, List<Problem> open) {
        List<Problem> before =
                open.isEmpty() ? problems.remove(key) : problems.put(key, List.copyOf(open));
        if (!open.equals(before == null ? List.of() : before)) {
            listener.run();
        }
    }

    /** The open problems, in the order of their keys. */
    public List<Problem> all() {
        return problems.values().stream().flatMap(List::stream).toList();
    }

    /**
     * Polls a source from now on: every few seconds and at each refresh. It has its own thread, so
     * that a source that hangs delays no other one.
     *
     * @param subject what the source checks, such as {@code the quarantine}; also its key
     */
    public synchronized void addSource(String subject, Source source) {
        if (!closed) {
            answered.put(subject, 0L);
            var task =
                    new PeriodicTask(
                            "check " + subject, POLL_INTERVAL, () -> poll(subject, source));
            polls.add(task);
            task.start();
        }
    }

    /** Has all sources polled soon, without waiting for them. */
    public synchronized void refreshSoon() {
        requested++;
        polls.forEach(PeriodicTask::wake);
    }

    /** Has all sources polled now, and waits a limited time for them. */
    public synchronized void refresh() {
        refreshSoon();
        long request = requested;
        Deadline deadline = Deadline.after(REFRESH_TIMEOUT);
        Interrupts.run(() -> {
            while (!isAnswered(request) && !closed && !deadline.hasPassed()) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline.remainingNanos());
            }
        });
    }

    private boolean isAnswered(long request) {
        return answered.values().stream().allMatch(last -> last >= request);
    }

    private void poll(String subject, Source source) {
        long request;
        synchronized (this) {
            request = requested;
        }
        replace(subject, find(subject, source));
        synchronized (this) {
            answered.put(subject, request);
            notifyAll();
        }
    }

    /** A source that fails is a problem itself: otherwise status would call all well unchecked. */
    private static List<Problem> find(String subject, Source source) {
        try {
            return source.find();
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "checking " + subject + " failed", e);
            // The message of a subclass is often only a path.
            String error =
                    e.getClass() == IOException.class
                            ? String.valueOf(e.getMessage())
                            : e.toString();
            return List.of(ProblemCode.CHECK_FAILED.here().about(subject).with("error", error));
        }
    }

    /** Stops polling. */
    @Override
    public synchronized void close() {
        closed = true;
        polls.forEach(PeriodicTask::close);
        notifyAll();
    }
}
