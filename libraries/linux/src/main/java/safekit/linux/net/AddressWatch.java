package safekit.linux.net;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;
import safekit.linux.net.AddressProbe.Answer;
import safekit.linux.net.AddressProbe.Target;

/**
 * Runs an {@link AddressProbe} ahead of the moment at which its answer is needed. The probe goes on
 * asking and listening in the background until that moment, so its answer is as recent as that of a
 * probe that has only just ended. Thread-safe.
 */
public final class AddressWatch {
    private static final System.Logger LOG = System.getLogger(AddressWatch.class.getName());

    private final Targets source;
    private final Supplier<List<MacAddress>> ignored;
    private final Duration limit;
    private final Duration lifetime;

    /** The background probe, for as long as nobody has claimed an address. Guarded by this. */
    private @Nullable Run current;

    /** Finds the addresses to ask for. */
    @FunctionalInterface
    public interface Targets {
        List<Target> find() throws IOException;
    }

    /**
     * @param source is called on the background thread
     * @param ignored see {@link AddressProbe#ask}
     * @param limit for how long nobody must have claimed an address
     * @param lifetime how long after the latest {@link #start} the background probe gives up
     */
    public AddressWatch(
            Targets source, Supplier<List<MacAddress>> ignored, Duration limit, Duration lifetime) {
        this.source = source;
        this.ignored = ignored;
        this.limit = limit;
        this.lifetime = lifetime;
    }

    /** Starts the background probe, or extends the one that runs. Returns at once. */
    public synchronized void start() {
        if (current == null) {
            current = new Run();
            Threads.start("address probe", current::run);
        }
        current.expiresAt = Deadline.after(lifetime);
    }

    /** Stops the background probe and discards what it has found. */
    public synchronized void stop() {
        current = null;
        notifyAll();
    }

    /**
     * Answers like {@link AddressProbe#ask} and stops the background probe. Unless that probe finds
     * exactly these targets free, a complete new probe decides.
     */
    public Answer check(List<Target> targets) throws IOException {
        return Interrupts.orFail("the duplicate address check", () -> awaitFree(targets))
                ? new AddressProbe.Free()
                : AddressProbe.ask(targets, ignored.get(), limit);
    }

    private synchronized boolean awaitFree(List<Target> targets) throws InterruptedException {
        try {
            while (current != null && !current.isConclusive()) {
                wait();
            }
            return current != null && current.targets.equals(targets);
        } finally {
            stop();
        }
    }

    /** One background probe. Its fields are guarded by the watch. */
    private final class Run implements Runnable {
        private List<Target> targets = List.of();
        private Deadline expiresAt = Deadline.never();
        private int unanswered;
        private long askedAt;

        @Override
        public void run() {
            try {
                List<Target> found = source.find();
                AddressProbe.askWhile(found, ignored.get(), limit, count -> report(found, count));
            } catch (IOException failed) { // check() probes again and reports the failure.
                LOG.log(System.Logger.Level.DEBUG, "the early address probe failed", failed);
            } finally {
                end();
            }
        }

        /** Records the progress before each question, and returns whether to ask it. */
        private boolean report(List<Target> found, int count) {
            synchronized (AddressWatch.this) {
                targets = found;
                unanswered = count;
                askedAt = System.nanoTime();
                if (expiresAt.hasPassed()) {
                    end();
                }
                AddressWatch.this.notifyAll();
                return current == this;
            }
        }

        private void end() {
            synchronized (AddressWatch.this) {
                if (current == this) {
                    stop();
                }
            }
        }

        /** Whether enough questions went unanswered, and the thread has not stalled since. */
        private boolean isConclusive() {
            long interval = limit.toNanos() / AddressProbe.QUESTIONS;
            return unanswered >= AddressProbe.QUESTIONS && System.nanoTime() - askedAt <= interval;
        }
    }
}
