package safekit.replication.replica;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.FrameReader;
import safekit.core.protocol.wire.FrameType;
import safekit.core.protocol.wire.ReplicaSignal;
import safekit.core.protocol.wire.Signal;
import safekit.core.protocol.wire.SignalCodec;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.replication.log.ExtentFiles;
import safekit.replication.secondary.Acknowledger;
import safekit.replication.secondary.OverwriteListener;
import safekit.replication.secondary.Quarantine;
import safekit.replication.secondary.Secondary;
import safekit.replication.secondary.UnlockedTree;
import safekit.replication.secondary.VerificationResults;
import safekit.replication.stream.BufferPool;
import safekit.replication.stream.Connection;
import safekit.replication.stream.Encoding;
import safekit.replication.stream.Handshake;
import safekit.replication.stream.Link;
import safekit.replication.stream.Traffic;
import safekit.replication.tree.FailureMessages;
import safekit.replication.tree.TreeAccess;

/** One connection from a primary, whose changes a {@link Secondary} applies to the destination. */
final class ReceiverSession implements Link.Listener {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration GOODBYE_TIMEOUT = Duration.ofSeconds(5);

    /** A character takes up to three bytes. */
    private static final int MAX_REASON_CHARS = SignalCodec.SENTENCE_MAX / 3;

    private final Destination destination;
    private final Consumer<String> trace;
    private final Link link;
    private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
    private volatile ReplicaSignal.@Nullable Offer offer;
    private volatile @Nullable Secondary secondary;
    private volatile @Nullable TreeAccess files;
    private volatile long lastFrameNanos = System.nanoTime();
    private volatile boolean handlingFrame;
    private volatile boolean disconnected;
    private Bytes configuration = Bytes.NONE;

    ReceiverSession(Handshake handshake, Destination destination, Consumer<String> trace) {
        this.destination = destination;
        this.trace = trace;
        link = new Link(handshake, this, new Traffic(), "replica", BufferPool.DATA_BYTES);
        link.start();
    }

    /** Returns when the session has ended and changes no more files. */
    void receive() {
        try (var ticks =
                new PeriodicTask("replica keep-alive", ReplicaAddress.KEEP_ALIVE, this::tick)) {
            ticks.start();
            Poll.until(Deadline.UNLIMITED, POLL, () -> offer != null || hasFailed());
            if (!hasFailed()) {
                ReplicaSignal.Offer offered = Objects.requireNonNull(offer);
                destination.requireSpace();
                apply(destination.open(offered), new TraceReport(offered.directories(), trace));
            }
        } catch (IOException e) {
            fail(FailureMessages.reason(e));
        }
    }

    private void apply(Destination.Copy copy, TraceReport report) throws IOException {
        try (Closeable _ = copy.directories();
                ExecutorService disk = Threads.pool("replica syncs")) {
            TreeAccess tree = copy.tree();
            OverwriteListener overwrites =
                    copy.quarantine().isEmpty()
                            ? OverwriteListener.NONE
                            : Quarantine.of(
                                    copy.quarantine().get(),
                                    tree,
                                    ExtentFiles.everything(),
                                    ReplicaAddress.EXTENT_BYTES);
            var messages = new FailureMessages(tree, report::path);
            var applier =
                    new Secondary(
                            new UnlockedTree(
                                    new SmallAttributes(tree, destination, messages),
                                    (file, flags) -> report.warn(messages.locked(file, flags))),
                            messages,
                            new Acknowledger(true, () -> true),
                            disk,
                            report,
                            why -> {
                                destination.distrust();
                                fail(why);
                            },
                            (_, number) -> send(new Signal.CheckpointDone(number)),
                            new VerificationResults());
            applier.begin(session(), true, overwrites);
            files = tree;
            secondary = applier;
            send(new ReplicaSignal.Accept(copy.isIncremental()));
            Poll.until(Deadline.UNLIMITED, POLL, this::hasFailed);
            applier.end();
            applier.close();
            applier.awaitClosed();
        }
    }

    private void tick() {
        try {
            destination.requireSpace();
            send(new ReplicaSignal.KeepAlive());
        } catch (IOException e) {
            fail(FailureMessages.reason(e));
        }
        if (isSilentFor(ReplicaAddress.TIMEOUT)) {
            fail("the primary is silent");
        }
    }

    boolean isSilentFor(Duration time) {
        return !handlingFrame && System.nanoTime() - lastFrameNanos > time.toNanos();
    }

    boolean hasFailed() {
        return failure.get() != null;
    }

    void fail(String why) {
        if (failure.compareAndSet(null, why)) {
            trace.accept(why);
            send(
                    new Signal.Goodbye(
                            Signal.Goodbye.Why.FAILED,
                            why.substring(0, Math.min(why.length(), MAX_REASON_CHARS))));
        }
    }

    /** Lets the primary close first. A reset could otherwise overtake the reason. */
    void disconnect() {
        Poll.until(GOODBYE_TIMEOUT, POLL, () -> disconnected);
        link.close("closed");
    }

    private void send(Signal signal) {
        link.put(signal.type(), session(), 0, Encoding.of(signal));
    }

    @Override
    public long session() {
        return ReplicaAddress.SESSION;
    }

    @Override
    public void frame(Link from, FrameReader reader, ByteBuffer bytes) throws Refused {
        handlingFrame = true;
        var frame = new Connection.Frame(reader, bytes);
        Secondary applier = secondary;
        if (frame.type() == FrameType.REPLICA) {
            switch (frame.signal()) {
                case ReplicaSignal.Offer offered -> offer = offered;
                case ReplicaSignal.Configuration(Bytes archive) -> configuration = archive;
                case ReplicaSignal.Point point when applier != null -> {
                    Bytes archive = configuration;
                    applier.runInOrder(from, frame, () -> store(point, archive));
                }
                default -> {}
            }
        } else if (applier != null) {
            applier.frame(from, frame);
        }
        lastFrameNanos = System.nanoTime();
        handlingFrame = false;
    }

    private void store(ReplicaSignal.Point point, Bytes archive) throws IOException {
        if (!hasFailed()) {
            Objects.requireNonNull(files).syncAll(); // A snapshot would not report lost writes.
            destination.store(point, archive);
            send(new ReplicaSignal.Stored(point.id()));
        }
    }

    @Override
    public void caughtUp(Link from) {
        Secondary applier = secondary;
        if (applier != null) {
            applier.caughtUp(from);
        }
    }

    @Override
    public void down(Link from, String why) {
        disconnected = true;
        fail(why);
    }

    @Override
    public void writable() {}
}
