package safekit.replication.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.linux.concurrent.Threads;
import safekit.replication.stream.Endpoint;
import safekit.replication.stream.Handshake;
import safekit.replication.stream.Traffic;

/**
 * Accepts the connections of a module's primary, and lets one at a time write to the destination.
 * Thread-safe.
 */
public final class ReplicaReceiver implements AutoCloseable {
    /** In a split brain, the replica stays with the primary that it has. */
    private static final Duration TAKEOVER_SILENCE = ReplicaAddress.KEEP_ALIVE.multipliedBy(3);

    private static final Duration PREVIOUS_WRITER_TIMEOUT = Duration.ofSeconds(10);

    private final ScheduledExecutorService timer = Threads.scheduler("replica handshakes");
    private final ReentrantLock writing = new ReentrantLock();
    private final Destination destination;
    private final Consumer<String> trace;
    private final Endpoint endpoint;

    // Guarded by this.
    private @Nullable ReceiverSession newest;
    private boolean closed;

    public ReplicaReceiver(ReplicaAddress address, Destination destination, Consumer<String> trace)
            throws IOException {
        this.destination = destination;
        this.trace = trace;
        endpoint =
                new Endpoint(
                        address.settings(true, true),
                        timer,
                        new Traffic(),
                        new TraceReport(List.of(), trace));
        endpoint.accept(handshake -> Threads.start("replica session", () -> serve(handshake)));
    }

    private void serve(Handshake handshake) throws InterruptedException {
        var session = new ReceiverSession(handshake, destination, trace);
        if (!admit(session)) {
            session.fail("it is still receiving through another connection");
        } else if (writing.tryLock(PREVIOUS_WRITER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            try {
                session.receive();
            } finally {
                writing.unlock();
            }
        } else {
            session.fail("its disk does not respond");
        }
        session.disconnect();
    }

    private synchronized boolean admit(ReceiverSession session) {
        if (newest != null && newest.isSilentFor(TAKEOVER_SILENCE)) {
            newest.fail("another connection has replaced this one");
        }
        if (closed || (newest != null && !newest.hasFailed())) {
            return false;
        }
        newest = session;
        return true;
    }

    /** Returns when nothing writes to the destination any more. */
    @Override
    public void close() {
        endpoint.close();
        synchronized (this) {
            closed = true;
            if (newest != null) {
                newest.fail("it is shutting down");
            }
        }
        writing.lock();
        try {
            timer.shutdown();
        } finally {
            writing.unlock();
        }
    }
}
