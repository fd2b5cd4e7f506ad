package safekit.replication;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.linux.file.FileStatus;
import safekit.linux.file.LowerTree;
import safekit.linux.file.VolumeSpace;
import safekit.linux.fuse.ChangeSink;
import safekit.linux.fuse.FuseMount;
import safekit.linux.fuse.FuseOptions;
import safekit.linux.mount.PinnedMount;
import safekit.linux.mount.WriteProtection;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.replication.quarantine.QuarantineRequest;
import safekit.replication.replica.Destination;
import safekit.replication.secondary.FirstResyncQuarantine;
import safekit.replication.secondary.Freeze;
import safekit.replication.selection.Exclusions;
import safekit.replication.selection.Selection;
import safekit.replication.settings.FrozenFiles;
import safekit.replication.tree.HandleTree;
import safekit.replication.tree.SnapshotTree;
import safekit.replication.tree.SwitchedTree;
import safekit.replication.tree.TreeAccess;

/**
 * The replicated directories of a module. Each has a write protection, which is a read-only mount.
 * On the primary, the application's FUSE mount lies on top of it, so replicated data can never be
 * changed without the replication. Each directory is marked with the anchor of its data. Not
 * thread-safe.
 */
public final class ReplicatedDirectories implements Closeable {
    private final List<Path> paths = new CopyOnWriteArrayList<>();
    private final List<LowerTree> trees = new CopyOnWriteArrayList<>();

    /**
     * Descriptors of the directories below the write protections. {@link #trees} work as long as
     * these are open.
     */
    private final List<Integer> below = new CopyOnWriteArrayList<>();

    /** Closes what was opened. A removed directory stays open, as a sync may still be using it. */
    private final List<Runnable> closers = new ArrayList<>();

    private final List<FuseMount> mounts = new ArrayList<>();
    private final List<PinnedMount> pins = new ArrayList<>();
    private Selection selection;
    private @Nullable SwitchedTree switched;
    private @Nullable MountCheck check;
    private SnapshotTree tree = new SnapshotTree(new HandleTree(List.of()));
    private @Nullable Freeze freeze;

    private ReplicatedDirectories(Selection selection) {
        this.selection = selection;
    }

    /**
     * Opens these directories, whose paths are absolute and contain no symbolic links. A mount left
     * by a dead process is detached.
     *
     * @param hasOwnAcls whether a resync must keep the ACLs that the primary lacks
     * @param notes receives a message for each excluded file that is moved aside
     */
    public static ReplicatedDirectories open(
            List<ReplicatedDirectory> directories,
            BooleanSupplier hasOwnAcls,
            Consumer<String> notes)
            throws IOException {
        return open(paths(directories), new Selection(exclusions(directories), hasOwnAcls, notes));
    }

    private static List<Path> paths(List<ReplicatedDirectory> directories) {
        return directories.stream().map(each -> Path.of(each.directory())).toList();
    }

    private static List<Exclusions> exclusions(List<ReplicatedDirectory> directories)
            throws IOException {
        var exclusions = new ArrayList<Exclusions>();
        for (ReplicatedDirectory directory : directories) {
            exclusions.add(Exclusions.of(directory));
        }
        return exclusions;
    }

    /** Opens these directories, of which this selection is replicated. */
    static ReplicatedDirectories open(List<Path> paths, Selection selection) throws IOException {
        var directories = new ReplicatedDirectories(selection);
        try {
            for (Path path : paths) {
                directories.append(path);
            }
        } catch (IOException failed) {
            directories.close();
            throw failed;
        }
        directories.tree = new SnapshotTree(new HandleTree(directories.trees));
        return directories;
    }

    private void append(Path path) throws IOException {
        boolean _ = FuseMount.detachDead(path);
        int descriptor = WriteProtection.openBelow(path);
        closers.add(() -> Files.close(descriptor));
        LowerTree opened = LowerTree.open(Path.of("/proc/self/fd/" + descriptor), path);
        closers.add(opened::close);
        below.add(descriptor);
        trees.add(opened);
        paths.add(path);
    }

    /** How many of the first directories are those of this list. */
    public int common(List<ReplicatedDirectory> next) {
        List<Path> wanted = paths(next);
        int count = 0;
        while (count < Math.min(paths.size(), wanted.size())
                && paths.get(count).equals(wanted.get(count))) {
            count++;
        }
        return count;
    }

    /** Marks the directories that {@link #change} will add to the data with this anchor. */
    public void markAdded(List<ReplicatedDirectory> next, long anchor) throws IOException {
        for (Path path : paths(next.subList(common(next), next.size()))) {
            try (LowerTree added = LowerTree.open(path)) {
                DirectoryMark.added(anchor).write(added.descriptor(), path);
            }
        }
    }

    /**
     * Takes another list of directories, while there is no session with the peer. The {@link
     * #common} ones stay mounted. The other former ones become plain directories, and {@link
     * #mount} mounts the new ones. After a failure it can be repeated.
     */
    public synchronized void change(List<ReplicatedDirectory> next) throws IOException {
        int kept = common(next);
        unmountFrom(kept, () -> false);
        while (paths.size() > kept) {
            boolean _ = WriteProtection.lift(paths.getLast());
            paths.removeLast();
            trees.removeLast();
            below.removeLast();
        }
        selection = new Selection(exclusions(next), selection.hasOwnAcls(), selection.notes());
        for (Path path : paths(next.subList(kept, next.size()))) {
            append(path);
        }
        tree = new SnapshotTree(new HandleTree(trees));
        if (switched != null) {
            switched.switchTo(tree());
        }
    }

    public List<Path> paths() {
        return List.copyOf(paths);
    }

    /** How many of the first directories are mounted. */
    public int mounted() {
        return mounts.size();
    }

    /** Opens these directories without exclusions, for a receiver that has no files of its own. */
    public static ReplicatedDirectories open(List<Path> paths) throws IOException {
        return open(paths, Selection.everything(paths.size()));
    }

    /** Hands the directories over to a session of a replica's receiver. */
    public Destination.Copy asCopy(boolean isIncremental, Optional<QuarantineRequest> quarantine) {
        return new Destination.Copy(tree(), this, isIncremental, quarantine);
    }

    /** The path of the directory at this position of the configuration. */
    public Path path(int index) {
        return paths.get(index);
    }

    /** Whether this path exists below a directory. A dangling symbolic link counts. */
    public boolean exists(int index, String relativePath) throws IOException {
        return status(index, relativePath) != null;
    }

    /** The names in a directory beneath the mounts. */
    public List<String> names(int index) throws IOException {
        try (var entries = java.nio.file.Files.list(Path.of("/proc/self/fd/" + below.get(index)))) {
            return entries.map(each -> String.valueOf(each.getFileName())).sorted().toList();
        }
    }

    /** The space of the volume beneath a directory. */
    public VolumeSpace space(int index) throws IOException {
        return VolumeSpace.of(trees.get(index).descriptor(), path(index));
    }

    /** The attributes of a file beneath the mounts; null if it does not exist. */
    public @Nullable FileStatus status(int index, String relativePath) throws IOException {
        var status = new FileStatus();
        List<byte[]> names = new ArrayList<>();
        for (String name : relativePath.split("/", -1)) {
            if (!name.isEmpty()) {
                names.add(name.getBytes(StandardCharsets.UTF_8));
            }
        }
        int result = trees.get(index).lookup(names, status);
        if (result < 0 && result != -Errno.ENOENT && result != -Errno.ENOTDIR) {
            throw new CallFailed(paths.get(index) + "/" + relativePath, -result);
        }
        return result >= 0 ? status : null;
    }

    /**
     * Puts a write protection over each directory. From now on nobody can change the data without
     * the replication.
     */
    public void protection() throws IOException {
        for (Path path : paths) {
            boolean _ = WriteProtection.raise(path);
        }
    }

    /** Copies all replicated files to a quarantine; see {@link FirstResyncQuarantine#save}. */
    public void saveOwnFiles(LongFunction<QuarantineRequest> requests, BooleanSupplier cancelled)
            throws IOException {
        new FirstResyncQuarantine(tree(), cancelled).save(requests);
    }

    /** The replicated part of the trees below the mounts. */
    TreeAccess tree() {
        return selection.of(tree);
    }

    /** The same for the {@link ReplicationEngine}, which follows each {@link #change}. */
    TreeAccess switchedTree() {
        switched = new SwitchedTree(tree());
        return switched;
    }

    /**
     * Mounts a snapshot over each directory of a secondary, or fails with the reason. Any thread
     * may call it.
     */
    public synchronized FrozenFiles freeze(
            String module, ReplicationEngine engine, Path storage, long limit, long reader)
            throws IOException {
        var directories = new LinkedHashMap<Path, LowerTree>();
        for (int i = 0; i < paths.size(); i++) {
            directories.put(paths.get(i), trees.get(i));
        }
        freeze =
                engine.freeze(new Freeze.Source(module, tree, directories, storage, limit, reader));
        return freeze;
    }

    private synchronized void unmountSnapshots() throws IOException {
        if (freeze != null) {
            freeze.unmount();
        }
    }

    /** Prepares this process for a fast {@link #mount}; see {@link FuseMount#warmUp}. */
    public void warmUp(FuseOptions options) {
        if (!trees.isEmpty()) {
            FuseMount.warmUp(trees.getFirst(), options);
        }
    }

    /**
     * Mounts the directories that are not mounted yet. The sink of each is {@link
     * ReplicationEngine#sink}.
     */
    public void mount(
            String module,
            IntFunction<ChangeSink> sinks,
            IntFunction<FuseOptions> options,
            Consumer<Throwable> failures)
            throws IOException {
        int first = mounts.size();
        unmountSnapshots();
        for (Path path : paths.subList(first, paths.size())) {
            boolean _ = WriteProtection.raise(path);
        }
        try {
            for (int i = first; i < paths.size(); i++) {
                mounts.add(
                        FuseMount.mount(
                                paths.get(i),
                                module,
                                trees.get(i),
                                selection.sink(i, new HandleTree(trees), sinks.apply(i)),
                                options.apply(i),
                                failures));
                pins.add(mounts.getLast().pin());
            }
        } catch (IOException failed) {
            unmountFrom(first, () -> false);
            throw failed;
        }
    }

    /**
     * Checks each mount periodically until it is unmounted. If one does not respond within the
     * timeout, all are aborted, and {@code hung} receives the reason.
     */
    public void watch(Duration interval, Duration timeout, Consumer<String> hung) {
        if (check != null) {
            check.close();
        }
        List<FuseMount> watched = List.copyOf(mounts);
        check =
                new MountCheck(
                        paths,
                        interval,
                        timeout,
                        why -> {
                            for (FuseMount mount : watched) {
                                abort(mount);
                            }
                            hung.accept(why);
                        });
    }

    /** Call this periodically while the directories are mounted. */
    public void renewDirtyLimits() {
        mounts.forEach(FuseMount::renewDirtyLimit);
    }

    /** Why a directory must be mounted again; empty if all mounts are sound. */
    public Optional<String> mountFailure() throws IOException {
        for (int i = 0; i < pins.size(); i++) {
            if (!pins.get(i).isAttached() || mounts.get(i).hasEnded()) {
                return Optional.of(paths.get(i) + " was unmounted");
            }
        }
        return Optional.empty();
    }

    /**
     * Describes a cached write that has failed, after which its directory must be mounted again.
     */
    public Optional<String> lostWrite() {
        for (int i = 0; i < pins.size(); i++) {
            int errno = mounts.get(i).lostWrite();
            if (errno != 0) {
                return Optional.of(
                        "the cache of %s could not be written, so unsynced changes may be lost: %s"
                                .formatted(paths.get(i), CallFailed.text(errno)));
            }
        }
        return Optional.empty();
    }

    /** Fails all requests to the mounts. Unlike the other methods, any thread may call it. */
    public void abort() {
        try {
            for (Path path : paths) {
                boolean _ = FuseMount.abort(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a hung mount cannot be aborted", e);
        }
    }

    private static void abort(FuseMount mount) {
        try {
            mount.abort();
        } catch (IOException e) {
            throw new UncheckedIOException("a hung mount cannot be aborted", e);
        }
    }

    /** Begins to test the disks of the directories with a write in every interval. */
    public DiskProbe probe(Duration interval) {
        return new DiskProbe(trees, interval);
    }

    /** Unmounts all directories, even if they are in use. The write protections remain. */
    public void unmount() throws IOException {
        unmount(() -> false);
    }

    /** Unmounts, and waits for requests that are being served for as long as the disk hangs. */
    public void unmount(BooleanSupplier diskHangs) throws IOException {
        unmountSnapshots();
        if (check != null) {
            check.close();
            check = null;
        }
        unmountFrom(0, diskHangs);
    }

    private void unmountFrom(int first, BooleanSupplier diskHangs) throws IOException {
        while (pins.size() > first) {
            pins.removeLast().close();
        }
        while (mounts.size() > first) {
            mounts.removeLast().close(diskHangs);
        }
    }

    /**
     * Durably stores the anchor and its predecessor in each root. The generation record with the
     * new anchor is written next, and must match the roots both before and after that write.
     */
    public void writeAnchor(long anchor, long previous) throws IOException {
        for (int i = 0; i < paths.size(); i++) {
            new DirectoryMark(anchor, previous).write(trees.get(i).descriptor(), paths.get(i));
        }
    }

    /** Marks the directories as those that receive the failback or the patch with this number. */
    public void writeReceipt(long number) throws IOException {
        for (int i = 0; i < paths.size(); i++) {
            new DirectoryMark(number, number)
                    .write(trees.get(i).descriptor(), paths.get(i), DirectoryMark.RECEIPT);
        }
    }

    /** The first directory that {@link #writeReceipt} has not marked with this number. */
    public Optional<Path> withoutReceipt(long number) throws IOException {
        for (int i = 0; i < paths.size(); i++) {
            if (!hasReceipt(i, number)) {
                return Optional.of(paths.get(i));
            }
        }
        return Optional.empty();
    }

    /** How many directories {@link #writeReceipt} has marked with this number. */
    public int countReceipts(long number) throws IOException {
        int count = 0;
        for (int i = 0; i < paths.size(); i++) {
            count += hasReceipt(i, number) ? 1 : 0;
        }
        return count;
    }

    private boolean hasReceipt(int index, long number) throws IOException {
        return DirectoryMark.of(
                        trees.get(index).descriptor(), paths.get(index), DirectoryMark.RECEIPT)
                .filter(mark -> mark.holds(number))
                .isPresent();
    }

    /** The positions of the directories that were added to paired data and are not paired yet. */
    public List<Integer> added() throws IOException {
        var added = new ArrayList<Integer>();
        for (int i = 0; i < paths.size(); i++) {
            Optional<DirectoryMark> mark =
                    DirectoryMark.of(trees.get(i).descriptor(), paths.get(i));
            if (mark.isPresent() && mark.get().added()) {
                added.add(i);
            }
        }
        return added;
    }

    /** Whether each root carries this anchor, or was about to change from or to it. */
    public boolean anchorHolds(long anchor) throws IOException {
        for (int i = 0; i < paths.size(); i++) {
            Optional<DirectoryMark> mark =
                    DirectoryMark.of(trees.get(i).descriptor(), paths.get(i));
            if (mark.isEmpty()) {
                return anchor == 0;
            }
            if (!mark.get().holds(anchor)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        unmount();
        closers.reversed().forEach(Runnable::run);
    }
}
