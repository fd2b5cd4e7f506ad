package safekit.replication.resync;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import safekit.core.replication.Entry;
import safekit.core.replication.Extent;
import safekit.core.replication.Extents;
import safekit.core.replication.FileId;
import safekit.core.replication.FileQueue;
import safekit.core.replication.FileSet;
import safekit.core.replication.Name;
import safekit.replication.settings.FileLimit;
import safekit.replication.tree.TreeAccess;

/**
 * Counts the files and the data that a resync will have to examine, according to the logs. Used by
 * one thread.
 */
final class ChangedFiles {
    /**
     * How many files and bytes a resync has to examine.
     *
     * @param everything whether the logs do not say what differs
     */
    record Sum(boolean everything, long files, long bytes) {}

    private static final int NAMES_PER_PAGE = 16_384;

    /** The thread pauses after this many names, because the count is not urgent. */
    private static final int NAMES_PER_PAUSE = 1000;

    private static final long PAUSE_NANOS = 1_000_000;

    private final TreeAccess tree;
    private final int extentSize;
    private final BooleanSupplier wanted;
    private final FileSet whole = new FileSet();
    private final FileQueue directories = new FileQueue();
    private final FileLimit limit = FileLimit.current();

    /**
     * Whether the whole tree is walked. Then only hard-linked files can occur twice, and only they
     * are remembered.
     */
    private boolean everything;

    /** Files of all types, directories included. */
    private long inodes;

    private long files;
    private long bytes;
    private long examined;

    /**
     * Prepares to count in this tree.
     *
     * @param wanted whether the answer is still of interest
     */
    ChangedFiles(TreeAccess tree, int extentSize, BooleanSupplier wanted) {
        this.tree = tree;
        this.extentSize = extentSize;
        this.wanted = wanted;
    }

    /**
     * Counts the files and bytes that these log records cover. Files that are removed meanwhile do
     * not count. Fails as soon as there are more files than the {@link FileLimit}.
     */
    Sum sum(Extents changed) throws IOException {
        everything = changed.everything();
        if (everything) {
            for (int root = 0; root < tree.directories(); root++) {
                directories.add(FileId.root(root));
            }
            walk();
            return new Sum(true, files, bytes);
        }
        for (Entry entry : changed.names()) {
            count(entry.parent(), entry.name());
        }
        walk();
        countChangedRanges(changed);
        return new Sum(false, files, bytes);
    }

    private void walk() throws IOException {
        for (var next = directories.takeLast();
                next.isPresent() && wanted.getAsBoolean();
                next = directories.takeLast()) {
            FileId directory = next.get();
            Name from = null;
            do {
                TreeAccess.Names names =
                        TreeAccess.listIfExists(tree, directory, from, NAMES_PER_PAGE);
                for (Name name : names.names()) {
                    count(directory, name);
                }
                from = names.end();
            } while (from != null && wanted.getAsBoolean());
        }
    }

    private void count(FileId directory, Name name) throws IOException {
        TreeAccess.Node node = tree.lookup(directory, name).orElse(null);
        if (node == null) {
            return;
        }
        boolean once = everything && (node.directory() || node.links() == 1);
        if (once || whole.add(node.id())) {
            inodes++;
            limit.check(inodes);
            if (node.directory()) {
                directories.add(node.id());
            } else if (node.regular()) {
                files++;
                bytes += node.size();
            }
        }
        examined++;
        if (examined % NAMES_PER_PAUSE == 0) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Counts the changed parts of files that were there before. */
    private void countChangedRanges(Extents changed) throws IOException {
        Map<FileId, Long> sizes = new HashMap<>();
        for (Extent extent : changed.data()) {
            long size = size(sizes, extent.file());
            long from = extent.number() * extentSize;
            bytes += Math.clamp(size - from, 0, extentSize);
        }
        for (Map.Entry<FileId, Long> tail : changed.tails().entrySet()) {
            long size = size(sizes, tail.getKey());
            bytes += Math.max(0, size - tail.getValue() * extentSize);
        }
    }

    private long size(Map<FileId, Long> sizes, FileId file) throws IOException {
        Long known = sizes.get(file);
        if (known != null) {
            return known;
        }
        Optional<TreeAccess.Node> node = whole.contains(file) ? Optional.empty() : tree.find(file);
        long size = node.filter(TreeAccess.Node::regular).map(TreeAccess.Node::size).orElse(0L);
        files += node.filter(TreeAccess.Node::regular).isPresent() ? 1 : 0;
        sizes.put(file, size);
        return size;
    }
}
