package safekit.replication.selection;

import static safekit.linux.sys.Errno.EIO;
import static safekit.linux.sys.Errno.EXDEV;

import java.io.IOException;
import java.util.Optional;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Name;
import safekit.linux.fuse.Change;
import safekit.linux.fuse.ChangeSink;
import safekit.linux.fuse.Reply;
import safekit.replication.primary.ChangeLocks;
import safekit.replication.primary.ChangeTranslator;
import safekit.replication.settings.FatalErrors;
import safekit.replication.tree.TreeAccess;

/**
 * Passes only the changes of replicated files to the replication, and refuses to move a file
 * between the replicated and the excluded part. When an excluded name changes in a replicated
 * directory, only the directory's new time is replicated. For a replicated file, all this costs one
 * table lookup.
 */
final class FilteringSink implements ChangeSink {
    private enum Scope {
        REPLICATED,
        LOCAL,
        ACROSS
    }

    /** The state of one FUSE thread's current change: whether it bypasses the replication. */
    private static final class ThreadState {
        boolean passes;

        /** The reused change that replicates a directory's new time afterwards. */
        final Change time = new Change();
    }

    private final ThreadLocal<ThreadState> passing = ThreadLocal.withInitial(ThreadState::new);
    private final ChangeSink replicated;
    private final FilteredTree tree;
    private final LocalFiles local;
    private final Exclusions rules;
    private final int directory;

    /** Filters the changes of this replicated directory before they reach {@code replicated}. */
    FilteringSink(ChangeSink replicated, FilteredTree tree, Exclusions rules, int directory) {
        this.replicated = replicated;
        this.tree = tree;
        this.rules = rules;
        this.directory = directory;
        local = new LocalFiles(tree, directory);
    }

    @Override
    public int before(Change change) {
        ThreadState state = passing.get();
        state.passes = false;
        try {
            return switch (scope(change)) {
                case ACROSS -> EXDEV;
                case LOCAL -> {
                    state.passes = true;
                    yield 0;
                }
                case REPLICATED -> replicated.before(change);
            };
        } catch (IOException unreadable) {
            return EIO;
        } catch (RuntimeException | Error bug) {
            FatalErrors.report(bug);
            throw bug;
        }
    }

    @Override
    public void after(Change change, int errno, Reply reply) {
        ThreadState state = passing.get();
        if (!state.passes) {
            replicated.after(change, errno, reply);
            return;
        }
        if (errno == 0 && ChangeLocks.changesNames(change.kind)) {
            replicateTime(state.time, change.parentInode, change.parentGeneration);
            if (change.newParentInode != 0 && change.newParentInode != change.parentInode) {
                replicateTime(state.time, change.newParentInode, change.newParentGeneration);
            }
        }
        reply.send();
    }

    /**
     * Replicates the time of a directory. This happens after the change of the name, so that one
     * change never waits for another. After a crash in between, the time may differ.
     */
    private void replicateTime(Change time, long inode, long generation) {
        try {
            if (local.isLocal(inode, generation)) {
                return;
            }
        } catch (IOException gone) {
            return; // The directory was removed.
        }
        time.kind = Change.Kind.ATTRIBUTES;
        time.mask = Change.MTIME;
        time.inode = inode;
        time.generation = generation;
        if (replicated.before(time) == 0) {
            replicated.after(time, 0, Reply.SILENT);
        }
    }

    @Override
    public boolean replicates(long inode, long generation) {
        try {
            return !local.isLocal(inode, generation);
        } catch (IOException unreadable) {
            return true;
        }
    }

    @Override
    public void gone(long inode, long generation) {
        replicated.gone(inode, generation);
    }

    private Scope scope(Change change) throws IOException {
        return switch (change.kind) {
            case CREATE, MKNOD, SYMLINK, UNLINK -> of(local.isLocal(entry(change), false));
            case MKDIR, RMDIR -> of(local.isLocal(entry(change), true));
            case TMPFILE -> Scope.REPLICATED;
            case LINK -> {
                boolean file = local.isLocal(change.inode, change.generation);
                yield file == local.isLocal(entry(change), false) ? of(file) : Scope.ACROSS;
            }
            case RENAME -> renamed(change);
            case WRITE, TRUNCATE, ALLOCATE, ATTRIBUTES, SET_XATTR, REMOVE_XATTR, SYNC ->
                    of(local.isLocal(change.inode, change.generation));
        };
    }

    private static Scope of(boolean local) {
        return local ? Scope.LOCAL : Scope.REPLICATED;
    }

    private Scope renamed(Change change) throws IOException {
        Entry from = entry(change);
        Entry to = newEntry(change);
        Optional<TreeAccess.Node> moved = tree.below.lookup(from.parent(), from.name());
        Optional<TreeAccess.Node> target = tree.below.lookup(to.parent(), to.name());
        if (moved.isEmpty()) {
            return Scope.REPLICATED; // The underlying file system reports the error.
        }
        Scope scope = moved(from, to, moved.get());
        boolean exchange = ChangeTranslator.exchanges(change);
        if (target.isPresent() && exchange && scope != moved(to, from, target.get())) {
            return Scope.ACROSS;
        }
        return scope;
    }

    /**
     * Whether a move stays among the replicated files, stays among the local ones, or takes the
     * file or something below it across.
     */
    private Scope moved(Entry from, Entry to, TreeAccess.Node node) throws IOException {
        boolean before = local.isLocal(from, node.directory());
        if (before != local.isLocal(to, node.directory())) {
            return Scope.ACROSS;
        }
        return node.directory() && !before && differs(node.id(), from, to)
                ? Scope.ACROSS
                : of(before);
    }

    private boolean differs(FileId moved, Entry from, Entry to) throws IOException {
        var found = new boolean[1];
        new MovedNames(tree.below, rules, _ -> found[0] = true)
                .visit(moved, tree.relativePath(from), tree.relativePath(to));
        return found[0];
    }

    private Entry entry(Change change) {
        return new Entry(
                tree.id(directory, change.parentInode, change.parentGeneration),
                Name.of(change.name));
    }

    private Entry newEntry(Change change) {
        return new Entry(
                tree.id(directory, change.newParentInode, change.newParentGeneration),
                Name.of(change.newName));
    }
}
