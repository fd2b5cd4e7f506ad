package safekit.replication.tree;

import java.nio.charset.StandardCharsets;
import safekit.core.replication.Attributes;
import safekit.core.replication.Moment;
import safekit.core.replication.Operation;
import safekit.linux.file.FileStatus;
import safekit.linux.file.LowerFile;
import safekit.linux.sys.AttributeCalls;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/** Sets the attributes of an open file. O_PATH is enough. */
final class LowerAttributes {
    private static final byte[] CAPABILITY =
            "security.capability".getBytes(StandardCharsets.US_ASCII);

    private LowerAttributes() {}

    /**
     * Sets the attributes in the mask, the permissions after the owner. Returns 0 or a negated
     * errno. The kernel drops a file's capabilities when its owner is set. That is right for the
     * application's chown, which has dropped them on the primary too. The full mask {@link
     * Operation.Mask#EQUAL} only makes the copies equal, so it preserves them.
     */
    static int set(int descriptor, int mask, Attributes attributes, Moment accessed) {
        int result = 0;
        if ((mask & (Operation.Mask.UID | Operation.Mask.GID)) != 0) {
            int uid = (mask & Operation.Mask.UID) != 0 ? attributes.uid() : -1;
            int gid = (mask & Operation.Mask.GID) != 0 ? attributes.gid() : -1;
            boolean equal = (mask & Operation.Mask.EQUAL) == Operation.Mask.EQUAL;
            result =
                    equal
                            ? setOwnerKeepingCapabilities(descriptor, uid, gid)
                            : LowerFile.setOwner(descriptor, uid, gid);
        }
        boolean symlink = (attributes.mode() & TreeAccess.Modes.TYPE) == TreeAccess.Modes.SYMLINK;
        if (result == 0 && (mask & Operation.Mask.MODE) != 0 && !symlink) {
            int mode = attributes.mode() & TreeAccess.Modes.PERMISSIONS;
            result = LowerFile.setMode(descriptor, mode);
        }
        boolean access = (mask & Operation.Mask.ACCESSED) != 0;
        boolean modify = (mask & Operation.Mask.MODIFIED) != 0;
        if (result != 0 || !(access || modify)) {
            return result;
        }
        int omit = AttributeCalls.OMIT;
        return LowerFile.setTimes(
                descriptor,
                accessed.seconds(),
                access ? accessed.nanos() : omit,
                attributes.modified().seconds(),
                modify ? attributes.modified().nanos() : omit);
    }

    private static int setOwnerKeepingCapabilities(int descriptor, int uid, int gid) {
        FileStatus now = HandleTree.STATUS.get();
        int known = LowerFile.access(descriptor, now);
        if (known != 0 || (now.uid == uid && now.gid == gid)) {
            return known;
        }
        long buffer = Scratch.mine().value();
        int length = LowerFile.extended(descriptor, CAPABILITY, buffer, Scratch.VALUE_BYTES);
        if (length == -Errno.ENODATA || length == -Errno.EOPNOTSUPP) {
            return LowerFile.setOwner(descriptor, uid, gid);
        }
        if (length < 0) {
            return length;
        }
        byte[] capability = Memory.bytesAt(buffer, length);
        int result = LowerFile.setOwner(descriptor, uid, gid);
        return result < 0 ? result : LowerFile.setExtended(descriptor, CAPABILITY, capability, 0);
    }
}
