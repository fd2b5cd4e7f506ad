package safekit.node.module.arbiter;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.protection.LockAnswer;
import safekit.core.ha.protection.LockRequest;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.node.bucket.Bucket;

/**
 * Sends a mirror's requests to its arbiter, on all lans at once, so that a dead lan delays no
 * answer. The lock protocol tolerates the duplicates. Thread-safe; no method blocks.
 */
public final class ArbiterClient implements AutoCloseable {
    private static final Duration SHORTEST_ATTEMPT = Duration.ofMillis(250);

    private final Duration timeout;
    private final Consumer<LockAnswer> answers;
    private final Consumer<String> unreachable;
    private final List<ArbiterPath> paths = new ArrayList<>();

    /** Why each path has failed since the last answer. */
    private final Map<ArbiterPath, String> failures = new LinkedHashMap<>();

    /** The reasons that were reported since the last answer. */
    private final Set<String> reported = new HashSet<>();

    private long failingSince;
    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * Neither callback may block, and neither is called after {@link #close}.
     *
     * @param unreachable receives the reason when all lans have failed for the arbiter timeout,
     *     each reason once for an outage
     */
    public ArbiterClient(
            List<? extends Transport> transports,
            Duration timeout,
            Consumer<LockAnswer> answers,
            Consumer<String> unreachable) {
        this.timeout = timeout;
        this.answers = answers;
        this.unreachable = unreachable;
        transports.forEach(transport -> paths.add(new ArbiterPath(transport)));
        paths.forEach(path -> path.thread.start());
    }

    /** The timeout for connecting to a node, for the handshake, and for each answer. */
    static Duration attempt(Duration timeout) {
        Duration quarter = timeout.dividedBy(4);
        return quarter.compareTo(SHORTEST_ATTEMPT) < 0 ? SHORTEST_ATTEMPT : quarter;
    }

    /** Sends the request. It replaces an earlier one that has not been sent yet. */
    public void submit(LockRequest request) {
        paths.forEach(path -> path.send(request));
    }

    private synchronized void answered(LockAnswer answer) {
        failures.clear();
        reported.clear();
        if (isOpen()) {
            answers.accept(answer);
        }
    }

    private synchronized void failed(ArbiterPath path, String why) {
        long now = System.nanoTime();
        if (failures.isEmpty()) {
            failingSince = now;
        }
        failures.put(path, why);
        boolean lasts = now - failingSince >= timeout.toNanos();
        if (isOpen()
                && lasts
                && failures.size() == paths.size()
                && reported.addAll(failures.values())) {
            unreachable.accept(
                    String.join("; ", paths.stream().map(failures::get).distinct().toList()));
        }
    }

    @Override
    public synchronized void close() {
        closed.countDown();
        paths.forEach(path -> LockSupport.unpark(path.thread));
    }

    private boolean isOpen() {
        return closed.getCount() > 0;
    }

    static String describe(IOException e) {
        return Objects.requireNonNullElse(e.getMessage(), e.toString());
    }

    /** A thread that sends the newest request over one transport until it is answered. */
    private final class ArbiterPath {
        private final Transport transport;
        private final Thread thread = Threads.unstarted("arbiter", this::run);

        /** The newest request, until it is answered. */
        private final AtomicReference<@Nullable LockRequest> pending = new AtomicReference<>();

        ArbiterPath(Transport transport) {
            this.transport = transport;
        }

        void send(LockRequest request) {
            pending.set(request);
            LockSupport.unpark(thread);
        }

        private void run() throws InterruptedException {
            try (transport) {
                for (LockRequest request = next(); request != null; request = next()) {
                    exchange(request);
                }
            } catch (IOException closing) {
                failed(this, describe(closing));
            }
        }

        private void exchange(LockRequest request) throws InterruptedException {
            Deadline retry = Deadline.after(attempt(timeout).dividedBy(2));
            try {
                LockAnswer answer = transport.exchange(request);
                pending.compareAndSet(request, null);
                answered(answer);
            } catch (IOException e) {
                failed(this, describe(e));
                if (e instanceof Bucket.Throttled) {
                    retry = Deadline.after(Bucket.Throttled.PAUSE);
                }
                boolean _ = closed.await(retry.remainingNanos(), TimeUnit.NANOSECONDS);
            }
        }

        /** Waits for a request; null when the path is closed. */
        private @Nullable LockRequest next() {
            while (isOpen() && pending.get() == null) {
                LockSupport.park();
            }
            return isOpen() ? pending.get() : null;
        }
    }
}
