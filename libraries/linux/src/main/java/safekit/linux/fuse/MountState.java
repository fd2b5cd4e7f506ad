package safekit.linux.fuse;

import safekit.linux.file.CloseErrors;
import safekit.linux.file.DirectReads;
import safekit.linux.file.InodeId;
import safekit.linux.file.LostWrites;
import safekit.linux.file.LowerTree;
import safekit.linux.file.SyncPredictor;
import safekit.linux.file.WrittenPages;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.RefusedRequest;
import safekit.linux.sys.ResourceLimits;

/**
 * What all workers of a mount share: the tree, the sink, and what is known and open. Thread-safe.
 */
final class MountState {
    /** The kernel's number of the root. */
    static final long ROOT = 1;

    final LowerTree tree;
    final ChangeSink sink;
    final FuseOptions options;
    final InodeTable inodes = new InodeTable();
    final OpenFiles openFiles = new OpenFiles(ResourceLimits.openFiles());

    /** Whether the kernel's SETXATTR has the longer header (SETXATTR_EXT). */
    volatile boolean extendedXattr;

    /**
     * The errno with which a cached write has failed, or 0. The kernel then shows data that the
     * files below lack, or drops it and reads the old data again. An application must build on
     * neither, so all later reads and syncs fail.
     */
    volatile int lostWrite;

    final Backings backings = new Backings();
    final CacheModes cacheModes = new CacheModes();
    final UnnamedFiles unnamed = new UnnamedFiles();
    final MappableFiles mappable = new MappableFiles();
    final Locks locks = new Locks();
    final Appends appends = new Appends();
    final ReplyPool replies = new ReplyPool();
    final LostWrites lostWrites = new LostWrites();
    final SyncPredictor syncs = new SyncPredictor();
    final CloseErrors closeErrors = new CloseErrors();
    final WrittenPages writtenPages;
    final DirectReads directReads;
    private int syncDescriptor = -Errno.EBADF;

    MountState(LowerTree tree, ChangeSink sink, FuseOptions options) {
        this.tree = tree;
        this.sink = sink;
        this.options = options;
        writtenPages = new WrittenPages(tree);
        directReads = new DirectReads(tree);
    }

    /**
     * Whether the files below are used only through this mount, so that they need no cache of their
     * own.
     */
    boolean ownsCache() {
        return !(sink instanceof View);
    }

    boolean isSnapshot() {
        return sink instanceof SnapshotRequests;
    }

    long inode(long node) {
        return node == ROOT ? tree.root().inode() : node;
    }

    /** The number by which the kernel knows this inode. */
    long node(long inode) {
        if (inode == tree.root().inode()) {
            return ROOT;
        }
        if (inode == ROOT) {
            throw new RefusedRequest(Errno.EIO, "inode 1 is not the root");
        }
        return inode;
    }

    /** The generation of a node that the kernel knows. */
    long generation(long node) {
        if (node == ROOT) {
            return tree.root().generation();
        }
        long generation = inodes.generation(node);
        if (generation < 0) {
            throw new RefusedRequest(Errno.ESTALE, "unknown inode " + node);
        }
        return generation;
    }

    InodeId file(long node) {
        return new InodeId(inode(node), generation(node));
    }

    /** Whether one more file may be open: 0 or a negated errno. Asked before the file is made. */
    int room() {
        if (openFiles.surelyRoom()) {
            return 0;
        }
        int descriptor = openFiles.limited(tree.reference(tree.root()));
        return descriptor < 0 ? descriptor : Math.min(Files.close(descriptor), 0);
    }

    /** Lowers the kernel's lookup count of a node. */
    void forget(long node, long times) {
        inodes.forget(node, times);
        if (inodes.generation(node) < 0) {
            cacheModes.forgotten(node);
        }
    }

    /**
     * The descriptor for the application's syncfs, or a negated errno. The kernel reports a lost
     * write once to each descriptor, and the tree's own must keep it for the next checkpoint.
     */
    synchronized int syncDescriptor() {
        if (syncDescriptor < 0) {
            syncDescriptor = tree.open(tree.root(), OpenFlags.DIRECTORY);
        }
        return syncDescriptor;
    }

    /** Closes everything that is open; all workers have ended. */
    synchronized void close() {
        if (syncDescriptor >= 0) {
            Files.close(syncDescriptor);
            syncDescriptor = -Errno.EBADF;
        }
        directReads.closeAll();
        openFiles.closeAll();
        inodes.close();
    }
}
