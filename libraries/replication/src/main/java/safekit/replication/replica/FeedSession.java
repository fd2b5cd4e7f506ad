package safekit.replication.replica;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.FrameReader;
import safekit.core.protocol.wire.FrameType;
import safekit.core.protocol.wire.Lane;
import safekit.core.protocol.wire.ReplicaSignal;
import safekit.core.protocol.wire.Signal;
import safekit.core.replication.Outstanding;
import safekit.core.replication.replica.FeedStatus;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.fuse.Change;
import safekit.linux.fuse.ChangeSink;
import safekit.replication.primary.IntentLog;
import safekit.replication.primary.Primary;
import safekit.replication.primary.Sender;
import safekit.replication.resync.Resync;
import safekit.replication.settings.FileLimit;
import safekit.replication.settings.ReplicationSettings;
import safekit.replication.settings.ResyncStatistics;
import safekit.replication.stream.Connection;
import safekit.replication.stream.Encoding;
import safekit.replication.stream.Handshake;
import safekit.replication.stream.HandshakeSeals;
import safekit.replication.stream.Link;
import safekit.replication.stream.Traffic;
import safekit.replication.tree.TreeAccess;

/** One connection to the replica, with its own {@link Sender}. Thread-safe. */
final class FeedSession implements Link.Listener, AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final long BUFFER_BYTES = 128 << 20;

    /** Nobody waits for the replica, and larger batches take less CPU time from the application. */
    private static final Duration BATCH_DELAY = Duration.ofMillis(20);

    /** What may wait on the heap to be compressed and encrypted. A catch-up takes up to half. */
    private static final long MAX_QUEUED_BYTES = 32 << 20;

    private static final int MAX_FILES = FileLimit.current().files();

    /** Each has a table of the same files as the pair's session. */
    private static final Set<FeedSession> OPEN = ConcurrentHashMap.newKeySet();

    private final Sender sender;
    private final List<ChangeSink> sinks;
    private final Resync resync;
    private final SendBuffer buffer;
    private final Link link;
    private final PeriodicTask keepAlive;
    private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
    private volatile Deadline silence = Deadline.after(ReplicaAddress.TIMEOUT);
    private volatile ReplicaSignal.@Nullable Accept accepted;
    private volatile boolean caughtUp;
    private volatile long stored;

    FeedSession(ReplicaFeed.Target target, TreeAccess tree, TraceReport report) throws IOException {
        ReplicationSettings settings = target.replica().settings(false, target.compression());
        Handshake handshake = connect(settings);
        var traffic = new Traffic();
        sender = new Sender(tree, System::nanoTime, settings, traffic, Sender.Target.REPLICA);
        sender.rule(Outstanding.Rule.ALONE);
        var primary =
                new Primary(
                        tree,
                        sender,
                        IntentLog.none(settings.extentSize()),
                        settings,
                        this::skippedChange);
        sinks = IntStream.range(0, tree.directories()).mapToObj(primary::sink).toList();
        resync = new Resync(sender, tree, settings, report, _ -> caughtUp = true);
        buffer = new SendBuffer(handshake.channel(), BUFFER_BYTES, target.bytesPerSecond());
        link =
                new Link(
                        handshake.withChannel(buffer),
                        this,
                        traffic,
                        "replica",
                        settings.packetBytes());
        keepAlive = new PeriodicTask("replica keep-alive", ReplicaAddress.KEEP_ALIVE, this::tick);
        link.setBatchDelay(BATCH_DELAY);
        OPEN.add(this);
        link.start();
        keepAlive.start();
    }

    private static Handshake connect(ReplicationSettings settings) throws IOException {
        SocketChannel socket = SocketChannel.open();
        try {
            return Deadline.after(CONNECT_TIMEOUT)
                    .await(
                            Threads.call(
                                    "replica connects",
                                    () -> {
                                        socket.setOption(StandardSocketOptions.TCP_NODELAY, true)
                                                .connect(settings.peer());
                                        return Handshake.call(
                                                socket, new HandshakeSeals(settings), Lane.ONLY);
                                    }));
        } catch (ExecutionException | TimeoutException e) {
            socket.close();
            Throwable cause = e.getCause();
            throw new IOException(
                    "no connection to TCP port %d of %s (%s)"
                            .formatted(
                                    settings.peer().getPort(),
                                    settings.peer().getHostString(),
                                    cause == null ? "timeout" : cause.getMessage()),
                    e);
        }
    }

    private void tick() {
        send(new ReplicaSignal.KeepAlive());
        sender.locked(sender::sendTimes);
        int limit = MAX_FILES / (1 + OPEN.size());
        if (sender.getWithLock(sender.known::size) > limit) {
            fail(
                    "with a history or replica, the module has memory for %d files; see \"Number of files\" in volumes.md of the manual"
                            .formatted(limit));
        }
        if (silence.hasPassed()) {
            fail("it has not answered for %d s".formatted(ReplicaAddress.TIMEOUT.toSeconds()));
        }
    }

    /**
     * Returns whether the change may be passed on after it is made. If not, the session has ended.
     */
    boolean admit(int directory, Change change) {
        if (link.outbox().queued() > MAX_QUEUED_BYTES) {
            fail("the application writes faster than the data can be compressed and encrypted");
            return false;
        }
        if (!has(directory) || sink(directory).before(change) != 0) {
            skippedChange();
            return false;
        }
        return true;
    }

    /** False for a directory that was added after the session began. */
    boolean has(int directory) {
        return directory < sinks.size();
    }

    ChangeSink sink(int directory) {
        return sinks.get(directory);
    }

    /** Returns whether the replica needs only the changes since the offered base. */
    boolean offer(ReplicaSignal.Offer offer) throws IOException {
        send(offer);
        await(() -> accepted != null);
        return Objects.requireNonNull(accepted).isIncremental();
    }

    /**
     * Returns when the replica has all files. Every change must pass through {@link #sink} by now.
     */
    void catchUp(ChangeRecorder changes) throws IOException {
        resync.expectNoLogs(session());
        resync.start(session(), GenerationComparison.Copy.SENDER_CHANGES, changes, 0, link);
        await(() -> caughtUp);
    }

    /** Has the replica store the files as they are now, and returns that time when it has. */
    long storePoint(long id) throws IOException {
        long epochMillis =
                sender.getWithLock(() -> {
                    while (sender.hasDirtyTimes() && sender.awaitSlots(1)) {
                        sender.sendTimes();
                    }
                    long now = System.currentTimeMillis();
                    send(new ReplicaSignal.Point(id, now));
                    return now;
                });
        await(() -> stored == id);
        return epochMillis;
    }

    void send(Signal signal) {
        link.put(signal.type(), session(), 0, Encoding.of(signal));
    }

    /** Fails when the session ends. */
    void await(BooleanSupplier condition) throws IOException {
        Poll.until(
                Deadline.UNLIMITED, POLL, () -> failure.get() != null || condition.getAsBoolean());
        if (failure.get() != null) {
            throw new IOException(failure.get());
        }
    }

    int percent() {
        ResyncStatistics progress = resync.progress();
        return progress.running() ? progress.percent() : -1;
    }

    FeedStatus.@Nullable Congestion congestion() {
        return buffer.congestion();
    }

    /** The stream has a gap, so no recovery point may follow. */
    private void skippedChange() {
        fail("a change could not be sent");
    }

    /** Nothing more is sent when this returns. */
    void fail(String why) {
        failure.compareAndSet(null, why);
        link.close(why);
    }

    @Override
    public void close() {
        fail("the session has ended");
        OPEN.remove(this);
        keepAlive.close();
        sender.locked(() -> {
            resync.end();
            sender.close();
        });
    }

    @Override
    public long session() {
        return ReplicaAddress.SESSION;
    }

    @Override
    public void frame(Link from, FrameReader reader, ByteBuffer bytes) throws Refused {
        silence = Deadline.after(ReplicaAddress.TIMEOUT);
        var frame = new Connection.Frame(reader, bytes);
        if (frame.type() == FrameType.ACK) {
            long upTo = frame.acknowledged(true);
            sender.locked(() -> sender.window().confirmed(upTo, sender.now()));
            return;
        }
        switch (frame.signal()) {
            case ReplicaSignal.Accept accept -> accepted = accept;
            case ReplicaSignal.Stored(long id) -> stored = id;
            case Signal.Differences differences ->
                    sender.locked(() -> resync.answered(differences));
            case Signal.CheckpointDone(long number) -> resync.checkpointed(number);
            case Signal.Goodbye goodbye -> fail(goodbye.sentence());
            default -> {}
        }
    }

    @Override
    public void caughtUp(Link from) {}

    @Override
    public void down(Link from, String why) {
        fail(why);
        close();
    }

    @Override
    public void writable() {
        sender.locked(() -> {});
    }
}
