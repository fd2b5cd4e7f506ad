package safekit.replication.primary;

import static safekit.linux.sys.Errno.EIO;
import static safekit.linux.sys.Errno.EROFS;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

    private final TreeAccess tree;
    private final Sender sender;
    private final ChangeLog log;
    private final ChangeRecords facts;
    private final Translation translation;

    private final ReplicationSettings settings;

    /** A change that cannot begin within this time fails. */
    private final long patienceNanos;

    private final Runnable diverged;
    private Runnable diskDoubted = () -> {};
    private boolean draining;

    /**
     * Replication begins when a mount uses {@link #sink}.
     *
     * @param diverged called when a local change cannot be replicated
     */
    public Primary(
            TreeAccess tree,
            Sender sender,
            ChangeLog log,
            ReplicationSettings settings,
            Runnable diverged) {
        this.tree = tree;
        this.sender = sender;
        this.log = log;
        this.facts = new ChangeRecords(tree);
        this.translation = new Translation(tree, sender);
        this.settings = settings;
        patienceNanos = 2 * Math.max(settings.lockTimeoutNanos(), settings.sendTimeoutNanos());
        this.diverged = diverged;
    }

    /**
     * Sets the callback for when the local disk rejects a change that the secondary could apply.
     * Called once.
     */
    public void whenDiskIsDoubted(Runnable told) {
        diskDoubted = told;
    }

    /** The sink to which the mount of this directory reports its changes. */
    public ChangeSink sink(int directory) {
        return new PrimarySink(this, directory, tree);
    }

    /** Refuses new changes, or accepts them again. The caller holds the lock. */
    public void draining(boolean on) {
        draining = on;
    }

    /**
     * Called when a file without a name is closed for the last time. The secondary need not keep it
     * any more.
     */
    void gone(FileId file) {
        sender.locked(
                () -> {
                    if (sender.known.has(file)) {
                        sender.known.forget(file);
                        sender.internal(new Operation.Forget(file));
                    }
                });
    }

    int before(FileChange changed) {
        sender.lock.lock();
        Answers answers = sender.changeLocks.of(changed.change()).answers;
        try {
            int refusal = admit(changed);
            if (refusal == 0) {
                begin(changed);
            }
            return refusal;
        } catch (IOException failed) {
            return EIO;
        } finally {
            sender.answers(answers);
            sender.lock.unlock();
            sender.flush(changed.change().kind == Change.Kind.SYNC);
            answers.send();
        }
    }

    /**
     * Finds the path of the file, if it will be needed. That may take long, so it happens without
     * the lock.
     */
    private void place(FileChange changed) throws IOException {
        if (asksForWay(changed.change().kind, changed.file())) {
            sender.lock.unlock();
            try {
                LoggedFiles.place(tree, changed.file(), Optional.empty());
            } finally {
                sender.lock.lock();
            }
        }
    }

    private boolean asksForWay(Change.Kind kind, FileId file) {
        if (ChangeLocks.ofNames(kind)) {
            return kind == Change.Kind.LINK;
        }
        boolean logged =
                kind == Change.Kind.SYNC
                        || log.tracker().fresh(file)
                        || log.tracker().leadsTo(file);
        return !logged || (sender.forwards() && !sender.known.has(file));
    }

    private int admit(FileChange changed) throws IOException {
        place(changed);
        long deadline = System.nanoTime() + patienceNanos;
        while (true) {
            int refusal = refusal(changed.change().kind);
            if (refusal != 0) {
                return refusal;
            }
            boolean throttled = sender.throttles(changed.change());
            if (throttled) { // Throttling means that the secondary responds, so restart the
                             // timeout.
                deadline = System.nanoTime() + patienceNanos;
            }
            boolean room = !throttled && !sender.congested();
            boolean now = room && !held(changed) && ready(changed) && !log.broken();
            if (now && logged(changed)) {
                continue; // The lock was released, so check everything again.
            }
            if (now && introduced(changed)) {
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
    private boolean logged(FileChange changed) throws IOException {
        List<LogRecord> missing = facts.missing(changed, log.tracker());
        if (missing.isEmpty() || log.degraded()) {
            return false;
        }
        log.append(missing, sender);
        return true;
    }

    /**
     * Introduces the changed file to the secondary. Returns false when there is no room for that
     * now.
     */
    private boolean introduced(FileChange changed) throws IOException {
        if (!sender.forwards() || !changesKnown(changed.change())) {
            return true;
        }
        KnownFiles.Way way =
                changed.change().kind == Change.Kind.RENAME
                        ? renamed(changed)
                        : sender.known.introduceNow(changed.file());
        return way != KnownFiles.Way.NO_ROOM && !sender.flight().outstanding().full();
    }

    private KnownFiles.Way renamed(FileChange changed) throws IOException {
        KnownFiles.Way way = sender.known.introduceNow(changed.entry());
        boolean both = way == KnownFiles.Way.KNOWN && Translation.exchanges(changed.change());
        return both ? sender.known.introduceNow(changed.newEntry()) : way;
    }

    /**
     * Whether the secondary must know the file before the change is made; a file that gets another
     * name is introduced by its old one. A rename needs this only during a resync, when the name
     * may refer to another file there, or for an exchange, because the times of both files follow.
     */
    private boolean changesKnown(Change change) {
        Change.Kind kind = change.kind;
        return !ChangeLocks.ofNames(kind)
                || kind == Change.Kind.LINK
                || Translation.exchanges(change)
                || (kind == Change.Kind.RENAME && sender.known.lenient());
    }

    private int refusal(Change.Kind kind) {
        if (draining && kind != Change.Kind.SYNC) {
            return EROFS;
        }
        return sender.rule() == Outstanding.Rule.NOTHING ? EIO : 0;
    }

    private boolean held(FileChange changed) {
        Change.Kind kind = changed.change().kind;
        boolean names = ChangeLocks.ofNames(kind);
        FileId file = names ? FileId.root(0) : changed.file();
        return sender.changeLocks.held(kind, file, changed.from(), changed.to());
    }

    /**
     * Whether the paths of files can be looked up now. They cannot while a name is being changed.
     */
    private boolean ready(FileChange changed) {
        boolean names = ChangeLocks.ofNames(changed.change().kind);
        return names || sender.changeLocks.namesStill() || settledWrite(changed);
    }

    private boolean settledWrite(FileChange changed) {
        Change change = changed.change();
        FileId file = changed.file();
        return change.kind == Change.Kind.WRITE
                && (!sender.forwards() || sender.known.has(file))
                && log.tracker()
                        .covers(file.number(), file.generation(), change.offset, change.length);
    }

    private void begin(FileChange changed) throws IOException {
        Change change = changed.change();
        ChangeLocks.One one = sender.changeLocks.of(change);
        one.kind = change.kind;
        one.sequence = 0;
        one.travelled = false;
        boolean names = ChangeLocks.ofNames(change.kind);
        one.file = names ? FileId.root(0) : changed.file();
        one.from = changed.from();
        one.to = changed.to();
        one.flight = sender.flight();
        if (names) {
            one.victim = victim(changed);
            sender.moves.begins(changed, tree);
        }
        switch (change.kind) {
            case WRITE -> write(one, change);
            case SYNC -> sync(one, change);
            default -> {}
        }
        sender.changeLocks.begin(one);
    }

    private @Nullable FileId victim(FileChange changed) {
        // The secondary may lack the file's other names, so it must be introduced again.
        boolean unsure =
                sender.known.everythingInDoubt() || (tree.hidesNames() && !sender.known.lenient());
        boolean only = changed.change().last || unsure;
        return only && !Translation.exchanges(changed.change()) ? changed.replaced() : null;
    }

    private void write(ChangeLocks.One one, Change change) {
        FileId file = one.file;
        log.fine().written(file.number(), file.generation(), change.offset, change.length);
        one.sequence = sender.begin(change.length);
        if (!sender.forwards()) {
            sender.unsentBytes += change.length;
            return;
        }
        if (sender.known.has(one.file)) {
            sender.travel(one.sequence, one.file, change.offset, change.data, (int) change.length);
            one.travelled = true;
        } else {
            sender.travel(one.sequence, Encoding.of(new Operation.Forget(one.file)));
        }
    }

    /**
     * Sends an fsync to the secondary under {@code async="none"}, so that it waits for that disk
     * too. Otherwise it waits only for the changes that were answered early.
     */
    private void sync(ChangeLocks.One one, Change change) {
        Outstanding outstanding = sender.flight().outstanding();
        one.barrier = outstanding.passed(outstanding.barrier()) ? 0 : outstanding.barrier();
        one.begun = sender.now();
        if (sender.forwards() && !settings.acknowledgeOnReceipt()) {
            boolean known = sender.known.has(one.file);
            one.sequence = sender.beginSync(known);
            Operation operation =
                    known
                            ? new Operation.Sync(one.file, change.flags == 1)
                            : new Operation.Forget(one.file);
            sender.travel(one.sequence, Encoding.of(operation));
        }
    }

    void after(FileChange changed, int errno, Reply reply) {
        sender.lock.lock();
        ChangeLocks.One one = sender.changeLocks.of(changed.change());
        boolean awaited;
        try {
            ended(changed, one, errno, reply);
        } finally {
            sender.changeLocks.end(one);
            sender.answers(one.answers);
            awaited = sender.flight().holds(one.sequence);
            sender.changed.signalAll();
            sender.lock.unlock();
        }
        sender.flush(awaited);
        one.answers.send();
    }

    private void ended(FileChange changed, ChangeLocks.One one, int errno, Reply reply) {
        if (one.travelled) { // Only now, or a tick could send the modification time from before the
                             // write.
            sender.touch(one.file);
        }
        if (errno == 0) {
            made(changed);
        } else if ((errno == EIO || errno == EROFS) && sender.rule() == Outstanding.Rule.PAIRED) {
            diskDoubted.run();
        }
        boolean begun = one.sequence != 0;
        if (begun) { // Before the repair below, which may wait for this operation to complete.
            done(changed, one, reply);
        }
        try {
            if (errno != 0 && !changed.change().uncertain) {
                failed(changed, one);
            } else if (!begun && changed.change().kind != Change.Kind.SYNC) {
                operation(changed, one);
            }
        } catch (IOException lost) {
            diverged.run();
        }
        if (!begun) {
            done(changed, one, reply);
        }
    }

    /** Records that a file is new. Changes of a new file need no records in the log. */
    private void made(FileChange changed) {
        switch (changed.change().kind) {
            case CREATE, MKDIR, MKNOD, SYMLINK ->
                    log.tracker().made(changed.file(), Optional.of(changed.entry()));
            case TMPFILE -> log.tracker().made(changed.file(), Optional.empty());
            default -> {}
        }
    }

    private static void done(FileChange changed, ChangeLocks.One one, Reply reply) {
        OperationsInFlight flight = Objects.requireNonNull(one.flight);
        boolean over = flight.outstanding().rule() == Outstanding.Rule.NOTHING;
        if (one.sequence != 0) {
            flight.done(one.sequence, over ? null : reply);
            if (over) {
                one.answers.add(reply, EIO);
            }
        } else if (changed.change().kind != Change.Kind.SYNC) {
            one.answers.add(reply, over ? EIO : 0);
        } else if (one.barrier == 0 || over) {
            one.answers.add(reply, flight.outstanding().passed(one.barrier) ? 0 : EIO);
        } else {
            flight.synced(one.barrier, one.begun, reply);
        }
    }

    /**
     * Called when this node failed to make a change. If data was already sent, the secondary gets
     * the right data again.
     */
    private void failed(FileChange changed, ChangeLocks.One one) throws IOException {
        if (changed.change().kind == Change.Kind.ALLOCATE) {
            sender.touch(one.file); // The file may have been extended and truncated again.
        }
        if (changed.change().kind == Change.Kind.RENAME) {
            translation.touchParents(changed); // ext4 makes a whiteout before it refuses.
            log.append(facts.undone(changed, log.tracker()), sender);
        }
        if (one.travelled && sender.forwards() && sender.known.has(one.file)) {
            TreeAccess.Node node = tree.stat(one.file);
            sender.internal(
                    new Operation.Truncate(
                            one.file, node.size(), node.attributes().modified(), false));
            ByteBuffer data = ByteBuffer.allocate((int) (one.to - one.from));
            tree.read(one.file, one.from, data);
            sender.internal(Encoding.copy(one.file, one.from, data.flip()));
        }
    }

    /**
     * Gives the change a number, and sends it. Does nothing when the change was already answered by
     * a rule.
     */
    private void operation(FileChange changed, ChangeLocks.One one) {
        Operation operation = translated(changed, one);
        while (counts(one) && sender.flight().outstanding().room() < Translation.PLACES) {
            sender.changed.awaitUninterruptibly();
        }
        if (!counts(one)) {
            return;
        }
        one.sequence = sender.begin(0);
        if (operation == null) {
            return;
        }
        sender.travel(one.sequence, Encoding.of(operation));
        try {
            translation.follow(changed, one.victim);
        } catch (IOException lost) {
            diverged.run();
        }
    }

    /**
     * Whether the change's operation can still be confirmed: the rule has not been NOTHING since
     * the change began.
     */
    private boolean counts(ChangeLocks.One one) {
        return sender.flight().equals(one.flight) && sender.rule() != Outstanding.Rule.NOTHING;
    }

    /**
     * The operation to send; null when nothing is sent. The number then stays unused, and the
     * secondary refuses a stream with such a gap.
     */
    private @Nullable Operation translated(FileChange changed, ChangeLocks.One one) {
        try {
            return sender.forwards() && counts(one) ? translation.of(changed, one) : null;
        } catch (IOException lost) {
            diverged.run();
            return null;
        }
    }
}
