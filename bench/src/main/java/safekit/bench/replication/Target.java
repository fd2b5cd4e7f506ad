package safekit.bench.replication;

import java.nio.file.Path;

/**
 * A directory of node1 in which jobs are done.
 *
 * @param name in figures
 */
record Target(String name, Path directory) {
    /** A plain directory on the same disk: the baseline of all others. */
    static final String RAW = "raw";

    /** A directory below a native passthrough file system: what FUSE costs without our code. */
    static final String NATIVE = "c";

    /** A directory below our file system, which neither logs nor sends anything. */
    static final String UNTRACKED = "untracked";

    static final String ALONE = "alone";
    static final String SECOND = "second";
    static final String NONE = "none";

    /** As {@link #SECOND}, but the kernel collects writes. */
    static final String WRITEBACK = "writeback";

    /** A GlusterFS volume with a replica on node2. */
    static final String GLUSTER = "gluster";

    /** The name of the same target in an earlier release. */
    static String before(String name) {
        return name + "_before";
    }
}
