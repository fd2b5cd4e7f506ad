package safekit.replication.resync;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Name;
import safekit.replication.primary.ChangeLocks;
import safekit.replication.primary.KnownFiles;
import safekit.replication.primary.Sender;
import safekit.replication.tree.TreeAccess;

/**
 * Sends the names of a directory to the secondary in sorted batches, so that a large directory
 * delays neither the application nor the heartbeats, and need not fit into memory. Names may change
 * meanwhile: {@link #nameCreated} adds new ones, and removed ones are skipped. Used by one thread;
 * the fields are guarded by the sender's lock.
 */
public final class DirectoryListing {
    private static final int NAMES_PER_PART = 250;

    /** Sends the names of a part. */
    public interface Parts {
        /**
         * Sends one part. The lock is held, and no name changes.
         *
         * @param from the exclusive start of the range; null for the beginning
         * @param to the inclusive end of the range; null for the end
         * @param names the names in the range
         * @param nodes the files to which they refer
         */
        void part(
                @Nullable Name from,
                @Nullable Name to,
                List<Name> names,
                List<TreeAccess.Node> nodes)
                throws IOException;
    }

    private final Sender sender;
    private final TreeAccess tree;
    private final StepRunner steps;
    private final FileId directory;
    private final int limit;

    /** Names that are still to be sent. Up to {@link #bound} none is missing. */
    private final TreeSet<Name> names = new TreeSet<>();

    /** The name up to which the directory has been read; null when it has been read to its end. */
    private @Nullable Name bound;

    private boolean filled;
    private boolean filling;

    /** The last name that was sent. The secondary has compared its own names up to this one. */
    private @Nullable Name last;

    private boolean finished;

    /**
     * @param limit roughly how many names are kept in memory
     */
    public DirectoryListing(
            Sender sender, TreeAccess tree, StepRunner steps, FileId directory, int limit) {
        this.sender = sender;
        this.tree = tree;
        this.steps = steps;
        this.directory = directory;
        this.limit = limit;
    }

    /**
     * Called when a name was made. The operation for it is already in the stream. The caller holds
     * the lock.
     */
    public void nameCreated(Entry entry) {
        Name name = entry.name();
        Name end = bound;
        boolean ahead = last == null || name.compareTo(last) > 0;
        boolean within = filling || (filled && (end == null || name.compareTo(end) <= 0));
        if (entry.parent().equals(directory) && ahead && within) {
            names.add(name);
            if (names.size() > 2 * limit) {
                names.pollLast();
                limitEndTo(names.last());
            }
        }
    }

    /** Records that names after this one may be missing. */
    private void limitEndTo(Name at) {
        Name end = bound;
        bound = end == null || at.compareTo(end) < 0 ? at : end;
    }

    /** Sends the next names; false when there are no more. */
    public boolean next(Parts parts) throws IOException, Cancelled {
        fill();
        var taken = new ArrayList<Name>();
        steps.readAndSend(
                List.of(ChangeLocks.Hold.names()),
                () -> take(taken),
                () -> lookUp(taken),
                nodes -> send(taken, nodes, parts));
        return !finished;
    }

    /**
     * Reads the next names of the directory without the lock, so the application may change them
     * meanwhile.
     */
    private void fill() throws IOException {
        Name from;
        sender.lock.lock();
        try {
            if (!names.isEmpty() || (filled && bound == null)) {
                return;
            }
            from = bound;
            bound = null;
            filling = true;
        } finally {
            sender.lock.unlock();
        }
        TreeAccess.Names read = TreeAccess.listIfExists(tree, directory, from, limit);
        sender.lock.lock();
        try {
            filling = false;
            filled = true;
            names.addAll(read.names());
            if (read.end() != null) {
                limitEndTo(read.end());
            }
            Name end = bound;
            if (end != null) {
                names.tailSet(end, false).clear();
            }
        } finally {
            sender.lock.unlock();
        }
    }

    private void take(List<Name> into) throws IOException {
        if (!sender.known.introduce(directory)) {
            finished = true;
            return;
        }
        while (into.size() < NAMES_PER_PART && !names.isEmpty()) {
            into.add(names.removeFirst());
        }
        finished = names.isEmpty() && bound == null;
    }

    private List<TreeAccess.Node> lookUp(List<Name> taken) throws IOException {
        var nodes = new ArrayList<TreeAccess.Node>(taken.size());
        for (int i = 0; i < taken.size(); ) {
            Optional<TreeAccess.Node> node = tree.lookup(directory, taken.get(i));
            if (node.isPresent()) {
                nodes.add(node.get());
                i++;
            } else {
                taken.remove(i);
            }
        }
        return nodes;
    }

    private void send(List<Name> taken, List<TreeAccess.Node> nodes, Parts parts)
            throws IOException {
        Name before = last;
        last = taken.isEmpty() ? before : taken.getLast();
        boolean nothing = taken.isEmpty() && !finished;
        // Wait for slots now, so that no answer can arrive before its request is registered.
        if (!nothing
                && sender.awaitSlots(1 + KnownFiles.OPERATIONS_PER_LISTED_NAME * taken.size())
                && sender.known.has(directory)) {
            parts.part(before, finished ? null : last, taken, nodes);
        }
    }
}
