package safekit.linux.mount;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.ColdCall;

/**
 * The mount system calls. Their numbers are the same on x86-64 and arm64. Every path is opened as a
 * {@link PinnedPath}, so no account can redirect a mount with a symbolic link.
 */
public final class MountCalls {
    // These have the same values in mount(2), mount_setattr(2) and statfs(2).
    public static final long READ_ONLY = 0x01;
    public static final long NO_SETUID = 0x02;
    public static final long NO_DEVICES = 0x04;
    public static final long NO_EXECUTION = 0x08;

    static final long NO_ACCESS_TIME = 0x10;
    static final long EACH_ACCESS_TIME = 0x20;
    static final long NO_DIRECTORY_ACCESS_TIME = 0x80;
    static final long ACCESS_TIME_MASK = 0x70;
    static final long PRIVATE = 1 << 18;

    private static final int OPEN_TREE = 428;
    private static final int MOVE_MOUNT = 429;
    private static final int MOUNT_SETATTR = 442;
    private static final long SHARED = 1 << 20;
    private static final int CLONE_CLOSED_ON_EXEC = 1 | 0x80000;
    private static final int EMPTY_PATH = 0x1000;
    private static final int MOVE_BETWEEN_DESCRIPTORS = 0x4 | 0x40;
    private static final int DETACH = 0x2;
    private static final int NO_FOLLOW = 0x8;
    private static final int ATTRIBUTES_SIZE = 32;

    private static final ColdCall OPEN_TREE_CALL = ColdCall.ofSystemCall("open_tree", 6);
    private static final ColdCall MOVE_MOUNT_CALL = ColdCall.ofSystemCall("move_mount", 6);
    private static final ColdCall MOUNT_SETATTR_CALL = ColdCall.ofSystemCall("mount_setattr", 6);
    private static final ColdCall UMOUNT = ColdCall.of("umount2", 2);
    private static final ColdCall MOUNT = ColdCall.of("mount", 5);
    private static final ColdCall CLOSE = ColdCall.of("close", 1);

    private MountCalls() {}

    /**
     * Makes a detached copy of the mount and directory at {@code path} and returns its descriptor.
     */
    static int cloneTree(Path path) throws IOException {
        try (PinnedPath source = PinnedPath.open(path)) {
            return cloneTree(source);
        }
    }

    static int cloneTree(PinnedPath source) throws CallFailed {
        try (Arena arena = Arena.ofConfined()) {
            long empty = arena.allocateFrom("").address();
            return OPEN_TREE_CALL.run(
                    OPEN_TREE, source.descriptor(), empty, CLONE_CLOSED_ON_EXEC | EMPTY_PATH, 0, 0);
        }
    }

    /**
     * Bind-mounts {@code source} over {@code target}. Later mounts on it reach the other namespaces
     * that see the target, but not the source.
     *
     * @param restrictions added to those of the source, such as {@link #NO_SETUID}
     */
    public static void bind(PinnedPath source, PinnedPath target, long restrictions)
            throws IOException {
        bindAndPin(source, target, restrictions).close();
    }

    /** Like {@link #bind}, and returns the new mount, to which the target's name may not lead. */
    public static PinnedPath bindAndPin(PinnedPath source, PinnedPath target, long restrictions)
            throws IOException {
        int tree = cloneTree(source);
        try {
            setAttributes(tree, restrictions, 0, PRIVATE);
            attach(tree, target);
            setAttributes(tree, 0, 0, SHARED);
            return PinnedPath.open(Path.of("/proc/self/fd/" + tree));
        } finally {
            close(tree);
        }
    }

    /**
     * Returns the descriptor of a detached, read-only copy of the mount at {@code source}. Nothing
     * changes through it, not even an access time.
     */
    public static int cloneReadOnly(PinnedPath source) throws IOException {
        int tree = cloneTree(source);
        try {
            setAttributes(tree, READ_ONLY, 0, PRIVATE);
            return tree;
        } catch (CallFailed e) {
            close(tree);
            throw e;
        }
    }

    /**
     * Changes attributes of a detached mount; {@code propagation} 0 leaves the propagation as it
     * is.
     */
    static void setAttributes(int tree, long set, long clear, long propagation) throws CallFailed {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attributes = arena.allocate(ATTRIBUTES_SIZE, 8);
            attributes.set(ValueLayout.JAVA_LONG, 0, set);
            attributes.set(ValueLayout.JAVA_LONG, 8, clear);
            attributes.set(ValueLayout.JAVA_LONG, 16, propagation);
            MOUNT_SETATTR_CALL.run(
                    MOUNT_SETATTR,
                    tree,
                    arena.allocateFrom("").address(),
                    EMPTY_PATH,
                    attributes.address(),
                    ATTRIBUTES_SIZE);
        }
    }

    /** Mounts a detached copy over {@code target}. */
    static void attach(int tree, PinnedPath target) throws CallFailed {
        try (Arena arena = Arena.ofConfined()) {
            long empty = arena.allocateFrom("").address();
            MOVE_MOUNT_CALL.run(
                    MOVE_MOUNT, tree, empty, target.descriptor(), empty, MOVE_BETWEEN_DESCRIPTORS);
        }
    }

    static void mount(String source, Path path, String type) throws IOException {
        mount(source, path, type, 0, "");
    }

    /**
     * Mounts a file system.
     *
     * @param flags of mount(2), such as nosuid
     * @param data what this type of file system wants to know
     */
    public static void mount(String source, Path path, String type, long flags, String data)
            throws IOException {
        try (PinnedPath target = PinnedPath.open(path);
                Arena arena = Arena.ofConfined()) {
            MOUNT.run(
                    arena.allocateFrom(source).address(),
                    arena.allocateFrom(target.path().toString()).address(),
                    arena.allocateFrom(type).address(),
                    flags,
                    arena.allocateFrom(data).address());
        }
    }

    /** Unmounts the top mount; fails with EBUSY while somebody uses it. */
    public static void unmount(Path path) throws IOException {
        unmount(path, 0);
    }

    /** Takes the top mount out of the tree at once; programs that use it keep it until they end. */
    public static void detach(Path path) throws IOException {
        unmount(path, DETACH);
    }

    /** Detaches the top mount over a directory that was pinned before it was covered. */
    public static void detach(PinnedPath covered) throws CallFailed {
        try (Arena arena = Arena.ofConfined()) {
            UMOUNT.run(arena.allocateFrom(covered.path().toString()).address(), DETACH);
        }
    }

    /** Pins only the parent, because a descriptor of the mount would keep it busy. */
    private static void unmount(Path path, int flags) throws IOException {
        try (PinnedPath parent = PinnedPath.open(FileTree.parent(path));
                Arena arena = Arena.ofConfined()) {
            String point = parent.path() + "/" + path.getFileName();
            UMOUNT.run(arena.allocateFrom(point).address(), flags | NO_FOLLOW);
        }
    }

    public static void close(int descriptor) throws CallFailed {
        CLOSE.run(descriptor);
    }
}
