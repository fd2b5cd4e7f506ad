package safekit.node.admin.replica.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.file.VolumeSpace;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountCalls;
import safekit.linux.mount.MountTable;
import safekit.linux.process.Program;
import safekit.node.disk.PrivateFile;

/**
 * The btrfs file system of a store: the one that has its directory, or else one in a file beside
 * it.
 */
public record StoreVolume(Path root) {
    private static final long GIB = 1L << 30;

    public static StoreVolume of(ReplicaPlan plan) {
        return new StoreVolume(Path.of(plan.directory(), plan.module()));
    }

    private Path file() {
        return root.resolveSibling(root.getFileName() + ".btrfs");
    }

    /**
     * Creates the store, or enlarges its file.
     *
     * @param gibibytes null keeps the size, or takes half of the free space
     */
    public void prepare(@Nullable Integer gibibytes) throws IOException, CommandFailed {
        requireBtrfs();
        // btrfs and mount take paths. A store of an earlier release can still be enlarged.
        PinnedPath.Writer writer = PinnedPath.otherWriter(root).orElse(null);
        if (writer != null && !isInUse()) {
            throw new CommandFailed(Code.CONFLICT, "the store cannot be in " + root)
                    .because(writer.toString())
                    .advise("with --store, choose a directory that only root can change");
        }
        Path parent = Files.createDirectories(FileTree.parent(root));
        CommandFailed.require(
                parent.toRealPath().equals(parent),
                "%s is a symbolic link: give --store %s".formatted(parent, parent.toRealPath()));
        FileTree.createPrivateDirectory(root);
        if (Files.exists(file())) {
            mount();
            if (gibibytes != null) {
                enlarge(gibibytes * GIB);
            }
        } else if (!containingMount().type().equals("btrfs")) {
            create(
                    gibibytes == null
                            ? Math.max(1, freeOutside() / 2 / GIB) * GIB
                            : gibibytes * GIB);
            mount();
        }
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
        new PointStore(root).initialize();
    }

    private boolean isInUse() throws IOException {
        try (PinnedPath store = PinnedPath.open(root)) {
            return store.isPrivate() && new PointStore(store.path()).exists();
        } catch (NoSuchFileException none) {
            return false;
        }
    }

    private static void requireBtrfs() throws IOException, CommandFailed {
        if (!succeeds("grep -qw btrfs /proc/filesystems || modprobe btrfs")) {
            throw new CommandFailed(
                            Code.UNSUPPORTED,
                            "its kernel has no btrfs, which keeps the recovery points")
                    .advise("use a node with Debian, Ubuntu or SUSE; RHEL has no btrfs");
        }
        if (!succeeds("btrfs --version && mkfs.btrfs --version")) {
            throw new CommandFailed(Code.UNSUPPORTED, "the program btrfs is missing")
                    .advise("install the package btrfs-progs");
        }
    }

    private static boolean succeeds(String script) throws IOException {
        return Program.of("sh", "-c", script).run(Duration.ofMinutes(1)).succeeded();
    }

    /**
     * The file is allocated and never trimmed, because btrfs does not survive a full volume beneath
     * it.
     */
    private void create(long bytes) throws IOException, CommandFailed {
        Path draft = Path.of(file() + ".new");
        Files.deleteIfExists(draft);
        requireFree(bytes);
        try {
            PrivateFile.ensure(draft);
            Tool.run("fallocate", "-l", bytes, draft);
            Tool.run("mkfs.btrfs", "--quiet", "--nodiscard", draft);
            Files.move(draft, file());
            DurableFile.syncDirectory(FileTree.parent(root));
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private void enlarge(long bytes) throws IOException, CommandFailed {
        long size = Files.size(file());
        CommandFailed.require(
                bytes >= size, "%s has %d GiB, and cannot shrink".formatted(file(), size / GIB));
        requireFree(bytes - size);
        Tool.run("fallocate", "-l", bytes, file());
        FileTree.sync(file());
        Tool.run("losetup", "--set-capacity", containingMount().source());
        Tool.run("btrfs", "filesystem", "resize", "max", root);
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
                    "there is no store in %s. Mount its volume, or create a new one with safekit replica add"
                            .formatted(root));
        }
        return store;
    }

    private void mount() throws IOException {
        synchronized (StoreVolume.class) {
            if (MountTable.read().top(root) == null) {
                Tool.run("mount", "-t", "btrfs", "-o", "loop,nodiscard,noatime", file(), root);
            }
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
