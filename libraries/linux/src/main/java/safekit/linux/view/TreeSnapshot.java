package safekit.linux.view;

import static safekit.linux.view.Skeleton.check;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import safekit.linux.file.FileStatus;
import safekit.linux.file.InodeId;
import safekit.linux.file.LowerFile;
import safekit.linux.file.LowerTree;
import safekit.linux.sys.AttributeCalls;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.RefusedRequest;
import safekit.linux.sys.Scratch;

/**
 * A tree as it was at one instant, on any file system. The one thread that changes the tree
 * announces each change, and the snapshot saves the attributes, names and blocks that change for
 * the first time. Everything else is read from the tree, so files keep their inode numbers and
 * ctimes, which incremental backups compare.
 *
 * <p>If something cannot be saved, the snapshot ends and the change proceeds. Thread-safe.
 */
public final class TreeSnapshot {
    private static final int FILE_HEAP_BYTES = 350;
    private static final int NAME_HEAP_BYTES = 100;

    /** A deleted file up to this size is copied, and a larger one is kept open. */
    private static final int SMALL_FILE_BYTES = 256 << 10;

    public final LowerTree tree;
    public final SnapshotStore store;
    public final SnapshotReaders readers;
    private final Map<InodeId, Original> changed = new HashMap<>();
    private final Set<InodeId> created = ConcurrentHashMap.newKeySet();
    private final MemorySegment buffer = Arena.ofAuto().allocate(SavedBlocks.BUFFER_BYTES);
    private volatile boolean outdated;

    /** A file as it was. The snapshot's lock guards the fields that are not volatile. */
    public static final class Original {
        final FileStatus status = new FileStatus();
        public Map<String, byte[]> extended = Map.of();
        public byte[] target = {};

        /** The names in a directory that have changed, each with the file that it had. */
        final Map<String, Optional<FileStatus>> names = new HashMap<>();

        /** Null until its name changes. */
        @Nullable InodeId parent;

        public volatile @Nullable SavedBlocks blocks;
        boolean deleted;

        private Original() {}
    }

    private interface Saving {
        void run() throws IOException;
    }

    public TreeSnapshot(LowerTree tree, SnapshotStore store, SnapshotReaders readers) {
        this.readers = readers;
        this.tree = tree;
        this.store = store;
    }

    /**
     * Renews the ctime of all that has changed, after the end. An incremental backup that compares
     * it with the time of its last run would otherwise miss the changes between the snapshot and
     * that time.
     */
    public void touchChanged() {
        var files = new ArrayList<>(created);
        synchronized (this) {
            files.addAll(changed.keySet());
        }
        for (InodeId each : files) {
            // It fails for a file that is deleted, or that chattr has locked.
            int _ =
                    tree.by(
                            each,
                            descriptor ->
                                    LowerFile.setTimes(
                                            descriptor,
                                            0,
                                            AttributeCalls.NOW,
                                            0,
                                            AttributeCalls.OMIT));
        }
    }

    /** Announces a change of attributes, including extended ones and the number of links. */
    public void beforeChange(InodeId file) throws IOException {
        save(0, () -> preserve(file));
    }

    /**
     * Announces that a range is overwritten or discarded.
     *
     * @param newBytes how much space the change may take
     */
    public void beforeWrite(InodeId file, long from, long to, long newBytes) throws IOException {
        save(newBytes, () -> preserveData(file, from, to));
    }

    /**
     * Announces that a name is created, removed or given to another file.
     *
     * @param unlinks whether its present file gets no other name in return
     */
    public void beforeNameChange(InodeId directory, byte[] name, boolean unlinks)
            throws IOException {
        save(
                SavedBlocks.BLOCK,
                () -> {
                    var status = new FileStatus();
                    int found = tree.lookup(directory, name, status);
                    boolean exists = found != -Errno.ENOENT && check(found) == 0;
                    preserveName(
                            directory, Skeleton.text(name), exists ? preserve(status.id()) : null);
                    if (exists && unlinks && (status.isDirectory() || status.links == 1)) {
                        preserveDeleted(status.id());
                    }
                });
    }

    /** Nothing needs saving of this file. */
    public void created(InodeId file) throws IOException {
        save(
                0,
                () -> {
                    created.add(file);
                    store.useHeap(NAME_HEAP_BYTES);
                });
    }

    /** Forgets a new file if it never got a name. */
    public void closed(InodeId file) throws IOException {
        save(
                0,
                () -> {
                    if (created.contains(file) && status(file).links == 0) {
                        preserveDeleted(file);
                    }
                });
    }

    /** Forgets a name if it has come and gone, so that temporary files take no memory. */
    public synchronized void removed(InodeId directory, byte[] name) throws IOException {
        Original parent = changed.get(directory);
        if (parent != null
                && tree.lookup(directory, name, new FileStatus()) == -Errno.ENOENT
                && parent.names.remove(Skeleton.text(name), Optional.empty())) {
            save(0, () -> store.useHeap(-NAME_HEAP_BYTES - name.length));
        }
    }

    private void save(long newBytes, Saving saving) throws IOException {

        try {
            store.beforeUsingDisk(newBytes);
            if (!store.hasEnded()) {
                saving.run();
            }
        } catch (IOException | RefusedRequest failed) {
            store.end(Objects.requireNonNullElse(failed.getMessage(), failed.toString()));
            store.close(); // The change may need the space.
        }
    }

    /** Returns null for a file that is newer than the snapshot. */
    private synchronized @Nullable Original preserve(InodeId file) throws IOException {
        Original original = changed.get(file);
        if (original == null && !created.contains(file)) {
            original = original(file);
            changed.put(file, original);
            store.useHeap(
                    FILE_HEAP_BYTES
                            + original.target.length
                            + original.extended.values().stream()
                                    .mapToLong(value -> NAME_HEAP_BYTES + value.length)
                                    .sum());
        }
        return original;
    }

    private synchronized void preserveName(InodeId directory, String name, @Nullable Original file)
            throws IOException {
        Original parent = preserve(directory);
        if (parent != null && !parent.names.containsKey(name)) {
            parent.names.put(name, Optional.ofNullable(file).map(each -> each.status));
            if (file != null) {
                file.parent = directory;
            }
            store.useHeap(NAME_HEAP_BYTES + name.length());
        }
    }

    private void preserveDeleted(InodeId file) throws IOException {
        Original original = preserve(file);
        if (original == null) {
            created.remove(file);
            store.useHeap(-NAME_HEAP_BYTES);
            return;
        }
        if (original.status.size > SMALL_FILE_BYTES) {
            store.keep(check(tree.reference(file)));
        } else if (original.status.isRegular()) {
            preserveData(file, 0, original.status.size);
        }
        synchronized (this) {
            original.deleted = true;
        }
    }

    private void preserveData(InodeId file, long from, long to) throws IOException {
        Original original = preserve(file);
        if (original == null || from >= original.status.size) {
            return;
        }
        SavedBlocks blocks = original.blocks;
        if (blocks == null) {
            blocks = new SavedBlocks(store, original.status.size);
            original.blocks = blocks;
        }
        long end = Math.min(to, original.status.size);
        if (blocks.next(from, false) < end) {
            int descriptor = check(open(file));
            try {
                blocks.save(descriptor, from, end, buffer);
            } finally {
                Files.close(descriptor);
            }
        }
    }

    /** Opens the file as it is now. Returns a descriptor or a negated errno. */
    public int open(InodeId file) {
        return tree.open(file, OpenFlags.READ_ONLY | OpenFlags.NO_ATIME);
    }

    public synchronized boolean hasChanged() {
        return !changed.isEmpty();
    }

    /** Notes that programs now find the tree itself, which no longer changes, at its path. */
    public void markReplaced() {
        outdated = hasChanged();
    }

    /** Whether a program that still uses the snapshot would mix two instants. */
    public boolean isOutdated() {
        return outdated;
    }

    /** Null if the file has not changed yet. */
    public synchronized @Nullable Original changed(InodeId file) {
        return changed.get(file);
    }

    public synchronized Original original(InodeId file) {
        Original known = changed.get(file);
        if (known != null) {
            return known;
        }
        var now = new Original();
        check(
                tree.by(
                        file,
                        descriptor -> {
                            check(tree.identify(descriptor, now.status));
                            now.extended = Skeleton.extendedAttributes(descriptor);
                            if (now.status.isSymlink()) {
                                long value = Scratch.mine().value();
                                now.target =
                                        Memory.bytesAt(
                                                value,
                                                check(
                                                        LowerFile.readLink(
                                                                descriptor,
                                                                value,
                                                                Scratch.PATH_BYTES)));
                            }
                            return 0;
                        }));
        return now;
    }

    public synchronized FileStatus status(InodeId file) {
        Original known = changed.get(file);
        if (known != null) {
            return known.status;
        }
        var now = new FileStatus();
        check(tree.by(file, descriptor -> tree.identify(descriptor, now)));
        return now;
    }

    /** The file that had this name, which may be "." or "..". */
    public synchronized Optional<FileStatus> lookup(InodeId directory, String name) {
        Original known = changed.get(directory);
        if (name.equals(".") || (name.equals("..") && directory.equals(tree.root()))) {
            return Optional.of(status(directory));
        }
        if (known != null && known.parent != null && name.equals("..")) {
            return Optional.of(status(known.parent));
        }
        if (known != null && (known.deleted || known.names.containsKey(name))) {
            return known.names.getOrDefault(name, Optional.empty());
        }
        int descriptor =
                tree.by(
                        directory,
                        open -> tree.openName(open, Skeleton.bytes(name), OpenFlags.PATH));
        if (descriptor == -Errno.ENOENT) {
            return Optional.empty();
        }
        var now = new FileStatus();
        int identified = tree.identifyAndClose(check(descriptor), now);
        if (identified == -Errno.EXDEV && name.equals("..")) {
            return Optional.of(status(tree.root())); // The path has led into the mount over it.
        }
        check(identified);
        Original file = changed.get(now.id());
        return Optional.of(file == null ? now : file.status);
    }
}
