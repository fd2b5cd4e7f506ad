package safekit.node.admin.replica.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.file.CopyOnWrite;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileStatus;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.file.VolumeSpace;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountCalls;
import safekit.linux.mount.MountTable;
import safekit.node.disk.PrivateFile;

/**
 * The file system of a store. It is in a file beside the store's directory, unless that is a
 * replica's and on btrfs.
 */
public record StoreVolume(Path root) {
    private static final long GIB = 1L << 30;
    private static final long MS_NOATIME = 1024;

    public static StoreVolume of(ReplicaPlan plan) {
        return new StoreVolume(Path.of(plan.directory(), plan.module()));
    }

    private Snapshots kind() {
        return Files.exists(file(Snapshots.XFS)) ? Snapshots.XFS : Snapshots.BTRFS;
    }

    public Path file() {
        return file(kind());
    }

    private Path file(Snapshots kind) {
        return root.resolveSibling(root.getFileName() + "." + kind.type);
    }

    /**
     * Creates the store, or enlarges its file.
     *
     * @param gibibytes null keeps the size, or takes half of the free space
     */
    public void prepare(@Nullable Integer gibibytes) throws IOException, CommandFailed {
        requireBtrfs();
        createMountPoint();
        if (Files.exists(file())) {
            mount();
            if (gibibytes != null) {
                enlarge(gibibytes * GIB);
            }
        } else if (!containingMount().type().equals("btrfs")) {
            create(
                    Snapshots.BTRFS,
                    gibibytes == null
                            ? Math.max(1, freeOutside() / 2 / GIB) * GIB
                            : gibibytes * GIB);
            mount();
        }
        initialize();
    }

    /**
     * Creates the store in a file of this size, unless it has one. On the volume itself, its space
     * would have no limit, and its snapshots would delay the application's syncs.
     */
    public void prepareFile(long bytes) throws IOException, CommandFailed {
        Snapshots kind = Files.exists(file()) ? null : usableKind();
        createMountPoint();
        if (kind != null) {
            create(kind, bytes);
        }
        try {
            mount();
            initialize();
        } catch (IOException e) {
            if (kind != null) {
                delete();
            }
            throw e;
        }
    }

    /**
     * Exists while the file has holes. On a volume that compresses, it always seems to have some.
     */
    private Path trimmed() {
        return root.resolve("trimmed");
    }

    /** Returns the unused space to the volume. Nothing may receive until {@link #reallocate}. */
    public void trim() throws IOException {
        if (Files.notExists(trimmed())) {
            DurableFile.write(trimmed(), "");
        }
        Tool.run("fstrim", root);
    }

    /** Mounts it again: a write to a hole may have failed, and btrfs trims no range twice. */
    public void reallocate() throws IOException {
        try (PinnedPath image = pin(file())) {
            Tool.run("fallocate", "-l", Files.size(image.path()), image.path());
            FileTree.sync(image.path());
        }
        close();
        mount();
        Files.delete(trimmed());
    }

    /** How much of its file the store has returned; more than 0 after a {@link #trim}. */
    public long returnedBytes() throws IOException {
        if (Files.notExists(trimmed())) {
            return 0;
        }
        try (PinnedPath image = pin(file())) {
            FileStatus status = image.status();
            return Math.max(1, status.size - 512 * status.blocks);
        }
    }

    private void createMountPoint() throws IOException, CommandFailed {
        // btrfs takes paths. A store of an earlier release can still be enlarged.
        PinnedPath.Writer writer = PinnedPath.otherWriter(root).orElse(null);
        if (writer != null && !isInUse()) {
            throw new CommandFailed(Code.CONFLICT, "the store cannot be in " + root)
                    .because(writer.toString())
                    .advise("with --store, choose a directory that only root can change");
        }
        Path parent = FileTree.parent(root);
        PinnedPath.createDirectories(parent, 0777).close();
        CommandFailed.require(
                parent.toRealPath().equals(parent),
                "%s is a symbolic link: give --store %s".formatted(parent, parent.toRealPath()));
        try (PinnedPath point = PinnedPath.createDirectories(root, 0700)) {
            point.setMode(0700);
        }
    }

    private void initialize() throws IOException {
        try (PinnedPath store = pin(root)) {
            store.setMode(0700);
            new PointStore(store.path()).initialize();
        }
    }

    /** Pins the store or its file, unless another account can have put its own in that place. */
    private static PinnedPath pin(Path path) throws IOException {
        PinnedPath.Writer writer = PinnedPath.otherWriter(path).orElse(null);
        PinnedPath pinned = PinnedPath.open(path);
        try {
            FileStatus status = pinned.status();
            if (writer != null && (status.uid != 0 || (status.mode & 077) != 0)) {
                throw new IOException(
                        "%s is not private to root, and %s. If it is the replica's store, give it the owner root and remove all other permissions"
                                .formatted(path, writer));
            }
            return pinned;
        } catch (IOException e) {
            pinned.close();
            throw e;
        }
    }

    private boolean isInUse() throws IOException {
        try (PinnedPath store = PinnedPath.open(root)) {
            return store.isPrivate() && new PointStore(store.path()).exists();
        } catch (NoSuchFileException none) {
            return false;
        }
    }

    private static void requireBtrfs() throws IOException, CommandFailed {
        if (!Snapshots.BTRFS.isInKernel()) {
            throw new CommandFailed(
                            Code.UNSUPPORTED,
                            "its kernel has no btrfs, which keeps the recovery points")
                    .advise("use a node with Debian, Ubuntu or SUSE; RHEL has no btrfs");
        }
        if (!Snapshots.BTRFS.isInstalled()) {
            throw new CommandFailed(Code.UNSUPPORTED, "the program btrfs is missing")
                    .advise("install the package btrfs-progs");
        }
    }

    private static Snapshots usableKind() throws IOException, CommandFailed {
        for (Snapshots each : Snapshots.values()) {
            if (each.isInstalled() && each.isInKernel()) {
                return each;
            }
        }
        throw new CommandFailed(
                        Code.UNSUPPORTED, "it can create neither a btrfs nor an XFS file system")
                .advise(
                        "install the package %s there"
                                .formatted(
                                        (Snapshots.BTRFS.isInKernel()
                                                        ? Snapshots.BTRFS
                                                        : Snapshots.XFS)
                                                .packageName));
    }

    /** The file is allocated, because a file system does not survive a full volume beneath it. */
    private void create(Snapshots kind, long bytes) throws IOException, CommandFailed {
        Path draft = Path.of(file(kind) + ".new");
        Files.deleteIfExists(draft);
        requireFree(bytes);
        try {
            PrivateFile.ensure(draft);
            CopyOnWrite.disable(draft);
            Tool.run("fallocate", "-l", bytes, draft);
            kind.format(draft);
            Files.move(draft, file(kind));
            DurableFile.syncDirectory(FileTree.parent(root));
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** The store must be open. */
    public void enlarge(long bytes) throws IOException, CommandFailed {
        try (PinnedPath image = pin(file());
                PinnedPath store = pin(root)) {
            long size = Files.size(image.path());
            CommandFailed.require(
                    bytes >= size,
                    "%s has %d GiB, and cannot shrink".formatted(file(), size / GIB));
            requireFree(bytes - size);
            Tool.run("fallocate", "-l", bytes, image.path());
            FileTree.sync(image.path());
            Tool.run("losetup", "--set-capacity", containingMount().source());
            kind().grow(store.path());
        }
    }

    private void requireFree(long bytes) throws IOException, CommandFailed {
        if (bytes > freeOutside()) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "the store needs %d MiB, but only %d MiB are free in %s"
                                    .formatted(bytes >> 20, freeOutside() >> 20, root.getParent()))
                    .advise("choose another volume with --store, or a smaller --size");
        }
    }

    private long freeOutside() throws IOException {
        return VolumeSpace.of(FileTree.parent(root)).freeBytes();
    }

    private Mount containingMount() throws IOException {
        return Objects.requireNonNull(MountTable.read().containing(root));
    }

    /** Mounts the file if necessary. Fails if there is no store. */
    public PointStore open() throws IOException {
        var store = new PointStore(root);
        if (!store.exists() && Files.exists(file())) {
            mount();
        }
        if (!store.exists()) {
            throw new IOException(
                    "there is no store in %s. Mount its volume, or create a new one with safekit replica add or safekit point enable"
                            .formatted(root));
        }
        pin(root).close();
        return store;
    }

    private void mount() throws IOException {
        synchronized (StoreVolume.class) {
            if (MountTable.read().top(root) == null) {
                try (PinnedPath image = pin(file())) {
                    mount(image);
                }
            }
        }
    }

    /** A detached store that is still in use keeps its loop device, and must not get a second. */
    private void mount(PinnedPath image) throws IOException {
        String device = Tool.run("losetup", "--find", "--show", "--nooverlap", image.path());
        try {
            // losetup has opened the file by its name again. This query compares inodes.
            String devices = Tool.run("losetup", "--list", "-n", "-O", "NAME", "-j", image.path());
            if (devices.lines().map(String::strip).noneMatch(device::equals)) {
                throw new IOException(image + " has been replaced while it was opened");
            }
            MountCalls.mount(device, root, kind().type, MS_NOATIME, "nodiscard");
        } finally {
            Tool.run("losetup", "--detach", device); // Takes effect when the last user is gone.
        }
    }

    public void close() throws IOException {
        if (Files.exists(file()) && MountTable.read().top(root) != null) {
            MountCalls.detach(root);
        }
    }

    public void delete() throws IOException {
        close();
        var store = new PointStore(root);
        if (!Files.deleteIfExists(file()) && store.exists()) {
            store.deleteAll();
        }
        if (MountTable.read().top(root) == null) {
            Files.deleteIfExists(root);
        }
    }
}
