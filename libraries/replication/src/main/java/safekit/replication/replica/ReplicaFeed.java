package safekit.replication.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.wire.ReplicaSignal;
import safekit.core.replication.replica.FeedKind;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.FeedStatus.Phase;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.fuse.ChangeSink;
import safekit.replication.log.LoggedFiles;
import safekit.replication.primary.Sender;
import safekit.replication.tree.FailureMessages;
import safekit.replication.tree.FilePaths;
import safekit.replication.tree.TreeAccess;

/**
 * Sends a module's changes to its replica, or to its history, while this node runs the application.
 * While it is the secondary, it keeps track of what that store lacks. Thread-safe.
 */
public final class ReplicaFeed {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration MIN_RETRY = Duration.ofSeconds(1);

    /**
     * Each catch-up costs the application some speed, so one that fails is repeated ever more
     * rarely.
     */
    private static final Duration MAX_RETRY = Duration.ofMinutes(1);

    /**
     * A history takes a recovery point at most this share of the time, however slow its store is.
     */
    private static final int PAUSE_PER_POINT = 20;

    private static final Duration MAX_PAUSE = Duration.ofMinutes(15);

    private final FeedKind kind;
    private final long source = ReplicaAddress.newId();
    private final ChangeRecorder recorder = new ChangeRecorder(ReplicaAddress.EXTENT_BYTES);
    private final TreeAccess tree;
    private final Sender pair;
    private final IntFunction<String> paths;
    private final Consumer<String> trace;

    // Guarded by this.
    private @Nullable Target target;
    private boolean serving;
    private boolean running;
    private @Nullable FeedSession connected;

    private volatile Bytes configuration = Bytes.NONE;

    /** The session that gets the application's changes. */
    private volatile @Nullable FeedSession attached;

    private volatile Phase phase = Phase.CONNECTING;
    private volatile String error = "";
    private volatile FeedStatus.@Nullable Congestion congestion;
    private volatile long pointMillis;
    private volatile long storedMillis;
    private final AtomicLong requestedFlushes = new AtomicLong();
    private volatile long completedFlushes;

    /**
     * @param bytesPerSecond 0 for no limit
     * @param interval between recovery points
     */
    public record Target(
            ReplicaAddress replica, boolean compression, long bytesPerSecond, Duration interval) {}

    /**
     * @param pair sends to the secondary
     */
    @SuppressWarnings("exports") // Only the engine calls it.
    public ReplicaFeed(
            FeedKind kind,
            TreeAccess tree,
            Sender pair,
            IntFunction<String> paths,
            Consumer<String> trace) {
        this.kind = kind;
        this.tree = tree;
        this.pair = pair;
        this.paths = paths;
        this.trace = trace;
    }

    /** The sink for the primary's mount of this directory. */
    public ChangeSink around(ChangeSink pairSink, int directory) {
        return new FeedSink(kind, pairSink, directory, tree, recorder, () -> attached);
    }

    /** The tree for changes that do not come through the mounts, such as the secondary's. */
    @SuppressWarnings("exports") // Only the engine calls it.
    public TreeAccess recording(TreeAccess below) {
        return new RecordingTree(below, recorder);
    }

    /** Called on the secondary, when everything before the primary's signal is applied. */
    public void follow(ReplicaSignal signal) {
        switch (signal) {
            case ReplicaSignal.Point point when FeedKind.ofPoint(point.id()) == kind ->
                    recorder.begin(point.id());
            case ReplicaSignal.Stored(long id) -> recorder.confirm(id);
            default -> {}
        }
    }

    /** Ends the current session, and connects to this target from now on. */
    public synchronized void setTarget(@Nullable Target next) {
        target = next;
        error = "";
        congestion = null;
        if (next == null) {
            recorder.forget();
            pointMillis = 0;
        }
        restart("its settings have changed");
    }

    public void setConfiguration(Bytes archive) {
        configuration = archive;
    }

    /** Must be true only while all changes of the files come through the mounts. */
    public synchronized void setServing(boolean now) {
        if (serving != now) {
            serving = now;
            pointMillis = 0;
            error = "";
            restart("this node no longer runs the application");
        }
    }

    /** Called when the files may change unnoticed. */
    public void distrust() {
        recorder.forget();
    }

    private void restart(String why) {
        if (connected != null) {
            connected.fail(why);
        }
        if (serving && target != null && !running) {
            running = true;
            Threads.start("replica feed", this::run);
        }
    }

    /** Returns whether the replica has stored a recovery point with all changes so far. */
    public boolean flush(Duration timeout) {
        long request = requestPoint();
        return Poll.until(timeout, POLL, () -> pointFor(request) != 0);
    }

    /** Asks for a recovery point with all changes so far. Returns the number of the request. */
    public long requestPoint() {
        return requestedFlushes.incrementAndGet();
    }

    /** The time of a stored recovery point that satisfies the request; 0 until there is one. */
    public long pointFor(long request) {
        return completedFlushes >= request ? storedMillis : 0;
    }

    public FeedStatus status() {
        FeedSession session = attached;
        FeedStatus.Congestion now = session == null ? null : session.congestion();
        return new FeedStatus(
                wanted() == null ? Phase.IDLE : phase,
                pointMillis,
                session == null ? -1 : session.percent(),
                now == null ? congestion : now,
                error);
    }

    private synchronized @Nullable Target wanted() {
        return serving ? target : null;
    }

    private synchronized @Nullable Target nextOrEnd() {
        running = wanted() != null;
        return wanted();
    }

    private void run() {
        Duration backoff = MIN_RETRY;
        for (Target next = nextOrEnd(); next != null; next = nextOrEnd()) {
            Target current = next;
            long before = storedMillis;
            boolean wasCostly = attempt(current) && storedMillis == before;
            backoff =
                    wasCostly
                            ? Collections.min(List.of(backoff.multipliedBy(4), MAX_RETRY))
                            : MIN_RETRY;
            Poll.until(backoff, POLL, () -> !current.equals(wanted()));
        }
    }

    /** Runs a session until it ends. Returns whether the replica has accepted it. */
    private boolean attempt(Target to) {
        var report =
                new TraceReport(
                        IntStream.range(0, tree.directories()).mapToObj(paths).toList(), trace);
        try (var session = new FeedSession(to, tree, report)) {
            synchronized (this) {
                if (!to.equals(wanted())) {
                    return false;
                }
                connected = session;
            }
            catchUp(session, report.directories());
            stream(session, to.interval());
        } catch (IOException e) {
            String reason = FailureMessages.reason(e);
            if (to.equals(wanted()) && !reason.equals(error)) {
                error = reason;
                report.note(reason);
            }
        }
        FeedSession ended = attached;
        congestion = ended == null ? null : ended.congestion();
        synchronized (this) {
            attached = null;
            connected = null;
        }
        phase = Phase.CONNECTING;
        return ended != null;
    }

    private void catchUp(FeedSession session, List<String> directories) throws IOException {
        if (session.offer(new ReplicaSignal.Offer(source, recorder.base(), directories))) {
            phase = Phase.CATCHING_UP;
            FilePaths.preload(tree, LoggedFiles.of(recorder.changes()));
        } else {
            phase = Phase.COMPARING;
            recorder.forget();
        }
        attached = session;
        awaitChangesInProgress(session);
        session.catchUp(recorder);
    }

    private void stream(FeedSession session, Duration interval) throws IOException {
        Bytes sent = Bytes.NONE;
        long informed = -1;
        while (true) {
            long begun = System.nanoTime();
            long flushes = requestedFlushes.get();
            long pairSession = pair.getWithLock(pair::replicaAwareSession);
            // A new secondary has no base until the next point.
            boolean isNeeded = flushes > completedFlushes || pairSession != informed;
            if (!configuration.equals(sent)) {
                sent = configuration;
                session.send(new ReplicaSignal.Configuration(sent));
                isNeeded = true;
            }
            if (isNeeded || kind == FeedKind.REPLICA || !recorder.isUnchanged()) {
                storePoint(session, pairSession);
                informed = pairSession;
            } else {
                pointMillis = System.currentTimeMillis(); // The last point still has everything.
            }
            Duration taken = Duration.ofNanos(System.nanoTime() - begun);
            Deadline next = Deadline.after(pauseAfter(taken, interval));
            error = "";
            congestion = null;
            phase = Phase.STREAMING;
            completedFlushes = flushes;
            session.await(() -> next.hasPassed() || requestedFlushes.get() > flushes);
        }
    }

    private Duration pauseAfter(Duration taken, Duration interval) {
        return kind == FeedKind.REPLICA
                ? interval.minus(taken)
                : Collections.min(
                        List.of(
                                Collections.max(
                                        List.of(interval, taken.multipliedBy(PAUSE_PER_POINT))),
                                MAX_PAUSE));
    }

    /**
     * The two streams order concurrent changes differently. So the secondary gets two signals: the
     * point has every change before the first, and none after the second.
     */
    private void storePoint(FeedSession session, long pairSession) throws IOException {
        long id = kind.pointId(ReplicaAddress.newId());
        publish(new ReplicaSignal.Point(id, 0), pairSession);
        awaitChangesInProgress(session);
        storedMillis = session.storePoint(id);
        pointMillis = storedMillis;
        awaitChangesInProgress(session);
        publish(new ReplicaSignal.Stored(id), pairSession);
    }

    /** Updates the logs of both nodes. */
    private void publish(ReplicaSignal signal, long pairSession) {
        follow(signal);
        pair.withLock(() -> {
            if (pairSession != 0 && pairSession == pair.replicaAwareSession()) {
                pair.put(signal);
            }
        });
    }

    private void awaitChangesInProgress(FeedSession session) throws IOException {
        long begun = pair.getWithLock(pair.changeLocks::begun);
        session.await(() -> pair.getWithLock(() -> pair.changeLocks.endedUpTo(begun)));
    }
}
