package safekit.replication.secondary;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import safekit.core.base.Check;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.CopyCodec;
import safekit.core.protocol.wire.Opcode;
import safekit.core.protocol.wire.OperationCursor;
import safekit.core.protocol.wire.Signal;
import safekit.core.protocol.wire.WriteCodec;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Operation;
import safekit.linux.sys.Errno;
import safekit.replication.stream.Encoding;
import safekit.replication.stream.Link;
import safekit.replication.tree.TreeAccess;

/**
 * Carries out received operations, and answers those that need it: a comparison at once, a sync
 * when the disk has done it. An ordered sync instead delays the next change until then. The applier
 * thread calls {@link #run}.
 */
final class OperationRunner {
    private static final int MAX_PARALLEL_SYNCS = 16;

    private final TreeAccess tree;
    private final Executor diskExecutor;
    private final BooleanSupplier closed;
    private final EarlyWriteback writeback;
    private final List<CompletableFuture<Optional<IOException>>> orderedSyncs = new ArrayList<>();
    private boolean skipsOrderedSyncs;
    private boolean answersLast;

    /**
     * @param diskExecutor where the disk is synced
     * @param closed whether the process ends
     */
    OperationRunner(TreeAccess tree, Executor diskExecutor, BooleanSupplier closed) {
        this.tree = tree;
        this.diskExecutor = diskExecutor;
        this.closed = closed;
        writeback = new EarlyWriteback(this::startWriteback, this::runAsync);
    }

    /** The primary from which an operation came, and the session. */
    record Peer(Link link, long session) {
        void answer(Signal signal) {
            link.send(signal.type(), session, 0, Encoding.of(signal));
        }

        /** Queues the answer; the link is flushed when the whole frame has been applied. */
        void answerSoon(Signal signal) {
            link.outbox().put(signal.type(), session, 0, Encoding.of(signal));
            link.flushLater();
        }
    }

    /**
     * Carries out the operation at the cursor.
     *
     * @param in where it lies, little endian
     */
    void run(Applier applier, Peer peer, OperationCursor cursor, ByteBuffer in, long sequence)
            throws IOException, Refused {
        int at = cursor.at();
        answersLast = false;
        if (cursor.opcode() != Opcode.SYNC || orderedSyncs.size() == MAX_PARALLEL_SYNCS) {
            awaitOrderedSyncs();
        }
        if (cursor.opcode() == Opcode.WRITE) {
            var file = new FileId(WriteCodec.number(in, at), WriteCodec.generation(in, at));
            ByteBuffer data = in.slice(WriteCodec.data(in, at), WriteCodec.length(in, at));
            var modified = new Moment(WriteCodec.seconds(in, at), WriteCodec.nanos(in, at));
            long offset = WriteCodec.offset(in, at);
            applier.write(file, offset, data, modified);
            applier.file(file).ifPresent(own -> writeback.written(own, offset, data.capacity()));
        } else if (cursor.opcode() == Opcode.COPY) {
            var file = new FileId(CopyCodec.number(in, at), CopyCodec.generation(in, at));
            ByteBuffer data = in.slice(CopyCodec.data(at), CopyCodec.length(in, at));
            applier.closeWrittenFiles();
            applier.copy(file, CopyCodec.offset(in, at), data);
        } else {
            other(applier, peer, cursor.operation(), sequence);
        }
    }

    /** Whether the last operation was a sync whose result the primary will get. */
    boolean answersLastOperation() {
        return answersLast;
    }

    private void startWriteback(FileId file) {
        try {
            tree.startWriteback(file, 0, 0);
        } catch (IOException deletedMeanwhile) {
            // Only a hint: the kernel writes what is left, and the next sync reports any error.
        }
    }

    private void other(Applier applier, Peer peer, Operation operation, long sequence)
            throws IOException {
        if (operation instanceof Operation.Sync(var file, boolean dataOnly, boolean ordered)) {
            FileId own = applier.file(file).orElse(FileId.root(0));
            if (ordered) {
                beginOrderedSync(own, dataOnly);
            } else {
                answersLast = true;
                runAsync(() ->
                        peer.answer(
                                new Signal.SyncDone(
                                        sequence, sync(own, dataOnly).isEmpty() ? 0 : Errno.EIO)));
            }
        } else {
            applier.closeWrittenFiles();
            Signal answer = applier.apply(operation, sequence);
            if (answer != null) {
                peer.answerSoon(answer);
            }
        }
    }

    private Optional<IOException> sync(FileId own, boolean dataOnly) {
        try {
            tree.sync(own, dataOnly);
            return Optional.empty();
        } catch (NoSuchFileException _) {
            return Optional.empty(); // A file that was deleted meanwhile has nothing to sync.
        } catch (IOException broken) {
            return Optional.of(broken);
        }
    }

    /** From now on, one sync in {@link #resumeOrderedSyncs} stands for all ordered ones. */
    void skipOrderedSyncs() {
        skipsOrderedSyncs = true;
    }

    void resumeOrderedSyncs() throws IOException {
        if (skipsOrderedSyncs) {
            skipsOrderedSyncs = false;
            tree.syncAll();
        }
    }

    private void beginOrderedSync(FileId own, boolean dataOnly) {
        if (skipsOrderedSyncs) {
            return;
        }
        try {
            orderedSyncs.add(
                    CompletableFuture.supplyAsync(() -> sync(own, dataOnly), diskExecutor));
        } catch (RejectedExecutionException over) {
            orderedSyncs.add(CompletableFuture.completedFuture(sync(own, dataOnly)));
        }
    }

    /** Fails if one of them has: a later change must not reach a disk that lacks an earlier one. */
    void awaitOrderedSyncs() throws IOException {
        Optional<IOException> failure = Optional.empty();
        while (!orderedSyncs.isEmpty()) {
            Optional<IOException> result = orderedSyncs.removeLast().join();
            failure = result.isPresent() ? result : failure;
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /**
     * Does work on the disk on another thread, so that the applier thread continues. Does nothing
     * when the process is ending.
     */
    void runAsync(Runnable action) {
        try {
            diskExecutor.execute(action);
        } catch (RejectedExecutionException over) {
            Check.that(closed.getAsBoolean(), "disk acts are refused at the end only");
        }
    }
}
