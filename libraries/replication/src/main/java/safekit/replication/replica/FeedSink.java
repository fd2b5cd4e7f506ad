package safekit.replication.replica;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.replica.FeedKind;
import safekit.linux.fuse.Change;
import safekit.linux.fuse.ChangeSink;
import safekit.linux.fuse.Reply;
import safekit.replication.primary.FileChange;
import safekit.replication.tree.TreeAccess;

/**
 * Passes each change of a directory to the pair's sink, and to the replica's session if there is
 * one. The replica's part lies within the pair's, so a change is in the replica's stream before the
 * application learns of it.
 */
final class FeedSink implements ChangeSink {
    private final ChangeSink pair;
    private final int directory;
    private final TreeAccess tree;
    private final ChangeRecorder recorder;
    private final Supplier<@Nullable FeedSession> current;

    private static final ThreadLocal<@Nullable FeedSession> BY_REPLICA = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable FeedSession> BY_HISTORY = new ThreadLocal<>();

    /** The session that has admitted this thread's change. */
    private final ThreadLocal<@Nullable FeedSession> admitted;

    FeedSink(
            FeedKind kind,
            ChangeSink pair,
            int directory,
            TreeAccess tree,
            ChangeRecorder recorder,
            Supplier<@Nullable FeedSession> current) {
        admitted = kind == FeedKind.REPLICA ? BY_REPLICA : BY_HISTORY;
        this.pair = pair;
        this.directory = directory;
        this.tree = tree;
        this.recorder = recorder;
        this.current = current;
    }

    @Override
    public int before(Change change) {
        int refusal = pair.before(change);
        FeedSession session = current.get();
        if (refusal == 0
                && session != null
                && change.kind != Change.Kind.SYNC
                && session.admit(directory, change)) {
            admitted.set(session);
        }
        return refusal;
    }

    @Override
    public void after(Change change, int errno, Reply reply) {
        if (recorder.isRecording()) {
            record(new FileChange(directory, change, tree), errno);
        }
        FeedSession session = admitted.get();
        if (session != null) {
            admitted.set(null);
            session.sink(directory).after(change, errno, Reply.SILENT);
        }
        pair.after(change, errno, reply);
    }

    /** A change that has failed may have been made in part. */
    private void record(FileChange changed, int errno) {
        Change change = changed.change();
        switch (change.kind) {
            case WRITE, ALLOCATE -> recorder.written(changed.file(), change.offset, change.length);
            case TRUNCATE -> recorder.resized(changed.file(), change.offset);
            case ATTRIBUTES, SET_XATTR, REMOVE_XATTR -> recorder.attributesChanged(changed.file());
            case CREATE, MKDIR, MKNOD, SYMLINK, LINK, UNLINK, RMDIR ->
                    recorder.nameChanged(changed.entry());
            case RENAME -> {
                recorder.nameChanged(changed.entry());
                recorder.nameChanged(changed.newEntry());
                if (errno == 0) {
                    recorder.moved(changed.file(), changed.entry(), changed.newEntry());
                }
            }
            case TMPFILE, SYNC -> {}
        }
    }

    @Override
    public void gone(long inode, long generation) {
        pair.gone(inode, generation);
        FeedSession session = current.get();
        if (session != null && session.has(directory)) {
            session.sink(directory).gone(inode, generation);
        }
    }
}
