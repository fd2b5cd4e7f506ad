package safekit.node.admin.replica.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.UUID;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileSystem;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.process.Program;

/** How the file system of a store copies a tree without copying its data. */
enum Snapshots {
    /** With subvolumes, in a time that does not depend on the number of files. */
    BTRFS("btrfs", "btrfs-progs") {
        @Override
        void format(Path file) throws IOException {
            Tool.run("mkfs.btrfs", "--quiet", "--nodiscard", file);
        }

        @Override
        void grow(Path root) throws IOException {
            Tool.run("btrfs", "filesystem", "resize", "max", root);
        }

        @Override
        void create(Path tree) throws IOException {
            Tool.run("btrfs", "subvolume", "create", tree);
        }

        @Override
        void copy(Path root, Path tree, Path copy, boolean isWritable) throws IOException {
            if (isWritable) {
                Tool.run("btrfs", "subvolume", "snapshot", tree, copy);
            } else {
                Tool.run("btrfs", "subvolume", "snapshot", "-r", tree, copy);
            }
        }

        @Override
        void delete(Path root, Path tree) throws IOException {
            try {
                Tool.run("btrfs", "subvolume", "delete", tree);
            } catch (IOException e) {
                if (!Files.notExists(tree)) {
                    throw e;
                }
            }
        }
    },

    /** With a reflink for each file. A tree gets and loses its name in one step. */
    XFS("xfs", "xfsprogs") {
        @Override
        void format(Path file) throws IOException {
            Tool.run("mkfs.xfs", "-q", "-K", "-m", "reflink=1", "-i", "maxpct=0", file);
        }

        @Override
        void grow(Path root) throws IOException {
            Tool.run("xfs_growfs", root);
        }

        @Override
        void create(Path tree) throws IOException {
            Files.createDirectory(tree);
        }

        // Only the receiver copies, or safeadmin while there is none.
        @Override
        void copy(Path root, Path tree, Path copy, boolean isWritable) throws IOException {
            Path draft = root.resolve("draft");
            delete(root, draft);
            try {
                Tool.runUnlimited(
                        "setpriv",
                        "--pdeathsig",
                        "KILL",
                        "cp",
                        "-aT",
                        "--reflink=always",
                        tree,
                        draft);
                Tool.run("sync", "-f", root);
                Files.move(draft, copy, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                delete(root, draft);
            }
            DurableFile.syncDirectory(FileTree.parent(copy));
        }

        @Override
        void delete(Path root, Path tree) throws IOException {
            if (Files.exists(tree)) {
                Path trash = Files.createDirectories(root.resolve(TRASH));
                Files.move(
                        tree,
                        trash.resolve(UUID.randomUUID().toString()),
                        StandardCopyOption.ATOMIC_MOVE);
            }
        }
    };

    /** Has the trees that are deleted, and whose space is not free yet. */
    static final String TRASH = "trash";

    /** The name of the file system, and the extension of a file that holds it. */
    final String type;

    final String packageName;

    Snapshots(String type, String packageName) {
        this.type = type;
        this.packageName = packageName;
    }

    static Snapshots of(Path root) throws IOException {
        try (PinnedPath store = PinnedPath.open(root)) {
            return FileSystem.XFS.holds(store.descriptor()) ? XFS : BTRFS;
        }
    }

    boolean isInKernel() throws IOException {
        return succeeds("grep -qw %1$s /proc/filesystems || modprobe %1$s".formatted(type));
    }

    boolean isInstalled() throws IOException {
        return succeeds("command -v mkfs." + type);
    }

    private static boolean succeeds(String script) throws IOException {
        return Program.of("sh", "-c", script).run(Duration.ofMinutes(1)).succeeded();
    }

    abstract void format(Path file) throws IOException;

    /** Fills the enlarged device. */
    abstract void grow(Path root) throws IOException;

    abstract void create(Path tree) throws IOException;

    /** The copy is durable when this returns. */
    abstract void copy(Path root, Path tree, Path copy, boolean isWritable) throws IOException;

    /** A tree that does not exist is no error. Its space becomes free later. */
    abstract void delete(Path root, Path tree) throws IOException;
}
