package safekit.replication.tree;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Operation;
import safekit.linux.file.FileFlags;
import safekit.linux.file.LowerFile;
import safekit.linux.sys.Files;

/**
 * Carries the flags immutable and append-only to the other node, as an attribute that is not
 * stored. Only a resync sends them, because they cannot be changed through the mount. It never
 * removes one, because the primary may have got its copy from a release that sent none.
 */
public final class LockFlags {
    public static final Bytes ATTRIBUTE =
            Bytes.copyOf((LowerFile.OWN_ATTRIBUTES + "locks").getBytes(StandardCharsets.US_ASCII));

    private LockFlags() {}

    /** The operation that gives the other node's file the flags of this one. */
    public static Operation of(TreeAccess.Node node) {
        return new Operation.SetExtended(
                node.id(), ATTRIBUTE, Bytes.copyOf(new byte[] {(byte) node.locks()}), 0);
    }

    /**
     * @param opened the result of opening the file, which this closes
     */
    static void add(int opened, Bytes value) throws IOException {
        String what = "the flags of chattr";
        int descriptor = (int) HandleTree.checkCall(opened, what);
        try {
            for (byte flags : value.toArray()) {
                long _ =
                        HandleTree.checkCall(
                                FileFlags.restore(descriptor, flags & FileFlags.FORBIDDING), what);
            }
        } finally {
            Files.close(descriptor);
        }
    }
}
