package safekit.linux.fuse;

import safekit.linux.file.InodeId;
import safekit.linux.file.LowerTree;
import safekit.linux.file.WrittenPages;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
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

    final Backings backings = new Backings();
    final CacheModes cacheModes = new CacheModes();
    final UnnamedFiles unnamed = new UnnamedFiles();
    final MappableFiles mappable = new MappableFiles();
    final Locks locks = new Locks();
    final Appends appends = new Appends();
    final ReplyPool replies = new ReplyPool();
    final WrittenPages writtenPages;

    MountState(LowerTree tree, ChangeSink sink, FuseOptions options) {
        this.tree = tree;
        this.sink = sink;
        this.options = options;
        writtenPages = new WrittenPages(tree);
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

    /** Closes everything that is open; all workers have ended. */
    void close() {
        openFiles.closeAll();
        inodes.close();
    }
}
