package safekit.linux.fuse;

/**
 * The features that we accept of those that the kernel offers in its first request (flags below bit
 * 32).
 */
final class InitFlags {
    /** SETXATTR has a longer header, which reports what an ACL takes from the mode. */
    static final int SETXATTR_EXT = 1 << 29;

    /**
     * Lets the kernel collect writes. Only then does it hold the inode's lock while a file is
     * truncated as it is opened; otherwise somebody who appends meanwhile would write behind the
     * old end.
     */
    static final int WRITEBACK = 1 << 16 /* WRITEBACK_CACHE */ | 1 << 3 /* ATOMIC_O_TRUNC */;

    /**
     * Lets a loop device have several requests in flight. Not for applications: the kernel then
     * neither syncs an asynchronous direct write of a file that is open with O_DSYNC nor drops the
     * cached pages that the write makes old.
     */
    static final int ASYNC_DIO = 1 << 15;

    /** Lets programs open files by handle. The kernel then looks up "." and "..". */
    static final int EXPORT_SUPPORT = 1 << 4;

    /** Says that there are flags above bit 31. */
    static final int EXTENDED = 1 << 30;

    /**
     * The features that we always accept. DONT_MASK and POSIX_ACL belong together: the server
     * applies the umask, so that inherited ACLs work. With EXPLICIT_INVAL_DATA the kernel keeps its
     * cached pages, for nobody else changes the files. With HANDLE_KILLPRIV_V2 it does not ask for
     * security.capability before each write.
     *
     * <p>Locks are left out, so the kernel manages them itself: only one node has applications that
     * lock.
     */
    static final int TAKEN =
            1 // ASYNC_READ
                    | 1 << 5 // BIG_WRITES
                    | 1 << 6 // DONT_MASK
                    | 1 << 13 // DO_READDIRPLUS
                    | 1 << 14 // READDIRPLUS_AUTO
                    | 1 << 18 // PARALLEL_DIROPS
                    | 1 << 20 // POSIX_ACL
                    | 1 << 21 // ABORT_ERROR
                    | 1 << 22 // MAX_PAGES
                    | 1 << 23 // CACHE_SYMLINKS
                    | 1 << 25 // EXPLICIT_INVAL_DATA
                    | 1 << 28 // HANDLE_KILLPRIV_V2
                    | SETXATTR_EXT
                    | EXTENDED;

    private InitFlags() {}
}
