package safekit.replication.primary;

import static safekit.linux.sys.Errno.EIO;
import static safekit.linux.sys.Errno.EROFS;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.FileId;
import safekit.core.replication.LogRecord;
import safekit.core.replication.Operation;
import safekit.core.replication.Outstanding;
import safekit.linux.fuse.Change;
import safekit.linux.fuse.ChangeSink;
import safekit.linux.fuse.Reply;
import safekit.replication.log.LoggedFiles;
import safekit.replication.settings.ReplicationSettings;
import safekit.replication.stream.Encoding;
import safekit.replication.tree.TreeAccess;

/**
 * Replicates each change that an application makes on the primary: logs it, sends it to the
 * secondary, and answers the application in the end. The threads of the FUSE mounts call it.
 * docs/design/write-path.md follows a write through it.
 */
public final class Primary {
    private static final int MAX_SYNCED_FILES = 1024;

    private final TreeAccess tree;
    private final Sender sender;
    private final IntentLog log;
    private final ChangeRecords changeRecords;
    private final ChangeTranslator translator;
    private final OrderedSyncs orderedSyncs;

    /** Only their early syncs count, because {@code async} may have changed. Under the lock. */
    private final Set<FileId> syncedOnBothDisks = new HashSet<>();

    private final ReplicationSettings settings;

    /** A change that cannot begin within this time fails. */
    private final long timeoutNanos;

    private final Runnable diverged;
    private Runnable diskErrorListener = () -> {};
    private volatile boolean draining;

    /**
     * Replication begins when a mount uses {@link #sink}.
     *
     * @param diverged called when a local change cannot be replicated
     */
    public Primary(
            TreeAccess tree,
            Sender sender,
            IntentLog log,
            ReplicationSettings settings,
            Runnable diverged) {
        this.tree = tree;
        this.sender = sender;
        this.log = log;
        this.changeRecords = new ChangeRecords(tree);
        this.translator = new ChangeTranslator(tree, sender);
        this.orderedSyncs = new OrderedSyncs(sender);
        this.settings = settings;
        timeoutNanos = 2 * Math.max(settings.lockTimeoutNanos(), settings.sendTimeoutNanos());
        this.diverged = diverged;
    }

    /**
     * Sets the callback for when the local disk rejects a change that the secondary could apply.
     * Called once.
     */
    public void onDiskError(Runnable listener) {
        diskErrorListener = listener;
    }

    /** The sink to which the mount of this directory reports its changes. */
    public ChangeSink sink(int directory) {
        return new PrimarySink(this, directory, tree);
    }

    /** Refuses new changes, or accepts them again. The caller holds the lock. */
    public void setDraining(boolean on) {
        draining = on;
    }

    public boolean refusesChanges() {
        return draining || sender.acknowledgesNothing();
    }

    /**
     * Called when a file without a name is closed for the last time. The secondary need not keep it
     * any more.
     */
    void gone(FileId file) {
        sender.locked(() -> {
            if (sender.known.has(file)) {
                sender.known.forget(file);
                sender.sendInternal(new Operation.Forget(file));
            }
        });
    }

    int before(FileChange changed) {
        sender.lock.lock();
        ReplyBatch replies = sender.changeLocks.of(changed.change()).replies;
        try {
            int refusal = admit(changed);
            if (refusal == 0) {
                begin(changed);
            }
            return refusal;
        } catch (IOException failed) {
            return EIO;
        } finally {
            sender.collectReplies(replies);
            sender.lock.unlock();
            sender.flush(changed.change().kind == Change.Kind.SYNC);
            replies.send();
        }
    }

    /**
     * Finds the path of the file, if it will be needed. That may take long, so it happens without
     * the lock.
     */
    private void preloadPath(FileChange changed) throws IOException {
        if (needsPath(changed.change().kind, changed.file())) {
            sender.lock.unlock();
            try {
                LoggedFiles.preloadPath(tree, changed.file(), Optional.empty());
            } finally {
                sender.lock.lock();
            }
        }
    }

    private boolean needsPath(Change.Kind kind, FileId file) {
        if (ChangeLocks.changesNames(kind)) {
            return kind == Change.Kind.LINK;
        }
        boolean logged =
                kind == Change.Kind.SYNC
                        || log.tracker().isFresh(file)
                        || log.tracker().hasPathTo(file);
        return !logged || (sender.isReplicating() && !sender.known.has(file));
    }

    private int admit(FileChange changed) throws IOException {
        preloadPath(changed);
        long deadline = System.nanoTime() + timeoutNanos;
        while (true) {
            int refusal = refusal(changed.change().kind);
            if (refusal != 0) {
                return refusal;
            }
            boolean throttled = sender.throttles(changed.change());
            if (throttled) {
                // Throttling means that the secondary responds, so restart the timeout.
                deadline = System.nanoTime() + timeoutNanos;
            }
            boolean room = !throttled && !sender.blocksChanges();
            boolean ready =
                    room && !isBlocked(changed) && canResolvePaths(changed) && !log.isBroken();
            if (ready && appendMissingRecords(changed)) {
                continue; // The lock was released, so check everything again.
            }
            if (ready && tryIntroduce(changed)) {
                return 0;
            }
            if (!sender.await(deadline)) {
                return EIO;
            }
        }
    }

    /**
     * Appends the records that the log lacks for the change. Returns false when it lacks nothing.
     */
    private boolean appendMissingRecords(FileChange changed) throws IOException {
        List<LogRecord> missing = changeRecords.missing(changed, log.tracker());
        if (missing.isEmpty() || log.isDegraded()) {
            return false;
        }
        log.append(missing, sender);
        return true;
    }

    /**
     * Introduces the changed file to the secondary. Returns false when there is no room for that
     * now.
     */
    private boolean tryIntroduce(FileChange changed) throws IOException {
        if (!sender.isReplicating() || !needsKnownFile(changed.change())) {
            return true;
        }
        KnownFiles.Result result =
                changed.change().kind == Change.Kind.RENAME
                        ? introduceRenamed(changed)
                        : sender.known.introduceNow(changed.file());
        return result != KnownFiles.Result.NO_SLOT && !sender.inFlight().outstanding().full();
    }

    private KnownFiles.Result introduceRenamed(FileChange changed) throws IOException {
        KnownFiles.Result result = sender.known.introduceNow(changed.entry());
        boolean both =
                result == KnownFiles.Result.KNOWN && ChangeTranslator.exchanges(changed.change());
        return both ? sender.known.introduceNow(changed.newEntry()) : result;
    }

    /**
     * Whether the secondary must know the file before the change is made; a file that gets another
     * name is introduced by its old one. A rename needs this only during a resync, when the name
     * may refer to another file there, or for an exchange, because the times of both files follow.
     */
    private boolean needsKnownFile(Change change) {
        Change.Kind kind = change.kind;
        return !ChangeLocks.changesNames(kind)
                || kind == Change.Kind.LINK
                || ChangeTranslator.exchanges(change)
                || (kind == Change.Kind.RENAME && sender.known.isResyncing());
    }

    private int refusal(Change.Kind kind) {
        if (draining && kind != Change.Kind.SYNC) {
            return EROFS;
        }
        return sender.rule() == Outstanding.Rule.NOTHING ? EIO : 0;
    }

    private boolean isBlocked(FileChange changed) {
        Change.Kind kind = changed.change().kind;
        boolean names = ChangeLocks.changesNames(kind);
        FileId file = names ? FileId.root(0) : changed.file();
        return sender.changeLocks.isBlocked(kind, file, changed.from(), changed.to());
    }

    /**
     * Whether the paths of files can be looked up now. They cannot while a name is being changed.
     */
    private boolean canResolvePaths(FileChange changed) {
        boolean names = ChangeLocks.changesNames(changed.change().kind);
        return names || sender.changeLocks.noNameChanging() || isWriteWithoutLookup(changed);
    }

    private boolean isWriteWithoutLookup(FileChange changed) {
        Change change = changed.change();
        FileId file = changed.file();
        return change.kind == Change.Kind.WRITE
                && (!sender.isReplicating() || sender.known.has(file))
                && log.tracker()
                        .covers(file.number(), file.generation(), change.offset, change.length);
    }

    private void begin(FileChange changed) throws IOException {
        Change change = changed.change();
        ChangeLocks.PendingChange pending = sender.changeLocks.of(change);
        pending.kind = change.kind;
        pending.sequence = 0;
        pending.dataSent = false;
        boolean names = ChangeLocks.changesNames(change.kind);
        pending.file = names ? FileId.root(0) : changed.file();
        pending.from = changed.from();
        pending.to = changed.to();
        pending.flight = sender.inFlight();
        if (names) {
            pending.victim = victim(changed);
            sender.moves.changeBegins(changed, tree);
        }
        switch (change.kind) {
            case WRITE -> write(pending, changed.directory(), change);
            case SYNC -> sync(pending, change);
            default -> {}
        }
        sender.changeLocks.begin(pending);
    }

    private @Nullable FileId victim(FileChange changed) {
        // The secondary may lack the file's other names, so it must be introduced again.
        boolean unsure =
                sender.known.everythingInDoubt()
                        || (tree.hidesNames() && !sender.known.isResyncing());
        boolean only = changed.change().last || unsure;
        return only && !ChangeTranslator.exchanges(changed.change()) ? changed.replaced() : null;
    }

    private void write(ChangeLocks.PendingChange pending, int directory, Change change) {
        log.written(pending.file, change.offset, change.length);
        pending.sequence = sender.begin(directory, change.length);
        if (!sender.isReplicating()) {
            sender.unsentBytes += change.length;
            return;
        }
        if (sender.known.has(pending.file)) {
            sender.enqueueChange(
                    pending.sequence,
                    pending.file,
                    change.offset,
                    change.data,
                    (int) change.length);
            pending.dataSent = true;
        } else {
            sender.enqueueChange(pending.sequence, Encoding.of(new Operation.Forget(pending.file)));
        }
    }

    /**
     * Sends an fsync to the secondary under {@code async="none"}, so that it waits for that disk
     * too. Otherwise it is forwarded later, and waits only for the changes that were answered
     * early.
     */
    private void sync(ChangeLocks.PendingChange pending, Change change) {
        Outstanding outstanding = sender.inFlight().outstanding();
        pending.barrier = outstanding.passed(outstanding.barrier()) ? 0 : outstanding.barrier();
        pending.begun = sender.now();
        boolean covered = change.flags == Change.COVERED;
        boolean dataOnly = change.flags != 0;
        if (settings.acknowledgeOnReceipt()) {
            syncedOnBothDisks.clear();
            if (!covered) {
                orderedSyncs.begin(pending.file, dataOnly);
            }
        } else if (sender.isReplicating()
                && !(covered && syncedOnBothDisks.contains(pending.file))) {
            if (syncedOnBothDisks.size() == MAX_SYNCED_FILES) {
                syncedOnBothDisks.clear();
            }
            syncedOnBothDisks.add(pending.file);
            boolean known = sender.known.has(pending.file);
            pending.sequence = sender.beginSync(known);
            Operation operation =
                    known
                            ? new Operation.Sync(pending.file, dataOnly, false)
                            : new Operation.Forget(pending.file);
            sender.enqueueChange(pending.sequence, Encoding.of(operation));
        }
    }

    void after(FileChange changed, int errno, Reply reply) {
        sender.lock.lock();
        ChangeLocks.PendingChange pending = sender.changeLocks.of(changed.change());
        boolean awaited;
        try {
            ended(changed, pending, errno, reply);
        } finally {
            sender.changeLocks.end(pending);
            sender.collectReplies(pending.replies);
            awaited = sender.inFlight().isReplyPending(pending.sequence);
            sender.changed.signalAll();
            sender.lock.unlock();
        }
        sender.flush(awaited);
        pending.replies.send();
    }

    private void ended(
            FileChange changed, ChangeLocks.PendingChange pending, int errno, Reply reply) {
        if (pending.dataSent) {
            // Only now, or a tick could send the modification time from before the write.
            sender.markTimesDirty(pending.file);
        }
        if (errno == 0) {
            markFresh(changed);
        } else if ((errno == EIO || errno == EROFS) && sender.rule() == Outstanding.Rule.PAIRED) {
            diskErrorListener.run();
        }
        boolean begun = pending.sequence != 0;
        if (!begun && changed.change().kind == Change.Kind.SYNC) {
            orderedSyncs.end(pending.file);
        }
        if (begun) { // Before the repair below, which may wait for this operation to complete.
            done(changed, pending, reply);
        }
        try {
            if (errno != 0 && !changed.change().uncertain) {
                repairFailed(changed, pending);
            } else if (!begun && changed.change().kind != Change.Kind.SYNC) {
                sendOperation(changed, pending);
            }
        } catch (IOException lost) {
            diverged.run();
        }
        if (!begun) {
            done(changed, pending, reply);
        }
    }

    /** Records that a file is new. Changes of a new file need no records in the log. */
    private void markFresh(FileChange changed) {
        switch (changed.change().kind) {
            case CREATE, MKDIR, MKNOD, SYMLINK ->
                    log.tracker().fileCreated(changed.file(), Optional.of(changed.entry()));
            case TMPFILE -> log.tracker().fileCreated(changed.file(), Optional.empty());
            default -> {}
        }
    }

    private static void done(FileChange changed, ChangeLocks.PendingChange pending, Reply reply) {
        OperationsInFlight flight = Objects.requireNonNull(pending.flight);
        boolean aborted = flight.outstanding().rule() == Outstanding.Rule.NOTHING;
        if (pending.sequence != 0) {
            flight.done(pending.sequence, aborted ? null : reply);
            if (aborted) {
                pending.replies.add(reply, EIO);
            }
        } else if (changed.change().kind != Change.Kind.SYNC) {
            pending.replies.add(reply, aborted ? EIO : 0);
        } else if (pending.barrier == 0 || aborted) {
            pending.replies.add(reply, flight.outstanding().passed(pending.barrier) ? 0 : EIO);
        } else {
            flight.synced(pending.barrier, pending.begun, reply);
        }
    }

    /**
     * Called when this node failed to make a change. If data was already sent, the secondary gets
     * the right data again.
     */
    private void repairFailed(FileChange changed, ChangeLocks.PendingChange pending)
            throws IOException {
        if (changed.change().kind == Change.Kind.ALLOCATE) {
            // The file may have been extended and truncated again.
            sender.markTimesDirty(pending.file);
        }
        if (changed.change().kind == Change.Kind.RENAME) {
            translator.touchParents(changed); // ext4 makes a whiteout before it refuses.
            log.append(changeRecords.afterFailedRename(changed, log.tracker()), sender);
        }
        if (pending.dataSent && sender.isReplicating() && sender.known.has(pending.file)) {
            TreeAccess.Node node = tree.stat(pending.file);
            sender.sendInternal(
                    new Operation.Truncate(
                            pending.file, node.size(), node.attributes().modified(), false));
            ByteBuffer data = ByteBuffer.allocate((int) (pending.to - pending.from));
            tree.read(pending.file, pending.from, data);
            sender.sendInternal(Encoding.copy(pending.file, pending.from, data.flip()));
        }
    }

    /**
     * Gives the change a number, and sends it. Does nothing when the change was already answered by
     * a rule.
     */
    private void sendOperation(FileChange changed, ChangeLocks.PendingChange pending) {
        Operation operation = translate(changed, pending);
        while (canBeConfirmed(pending)
                && sender.inFlight().outstanding().freeSlots() < ChangeTranslator.MAX_OPERATIONS) {
            sender.changed.awaitUninterruptibly();
        }
        if (!canBeConfirmed(pending)) {
            return;
        }
        pending.sequence = sender.begin(changed.directory(), 0);
        if (operation == null) {
            return;
        }
        sender.enqueueChange(pending.sequence, Encoding.of(operation));
        try {
            translator.sendFollowUps(changed, pending.victim);
        } catch (IOException lost) {
            diverged.run();
        }
    }

    /**
     * Whether the change's operation can still be confirmed: the rule has not been NOTHING since
     * the change began.
     */
    private boolean canBeConfirmed(ChangeLocks.PendingChange pending) {
        return sender.inFlight().equals(pending.flight)
                && sender.rule() != Outstanding.Rule.NOTHING;
    }

    /**
     * The operation to send; null when nothing is sent. The number then stays unused, and the
     * secondary refuses a stream with such a gap.
     */
    private @Nullable Operation translate(FileChange changed, ChangeLocks.PendingChange pending) {
        try {
            return sender.isReplicating() && canBeConfirmed(pending)
                    ? translator.of(changed, pending)
                    : null;
        } catch (IOException lost) {
            diverged.run();
            return null;
        }
    }
}
