package safekit.linux.file;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import safekit.linux.sys.AttributeCalls;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/**
 * The file systems whose files can be replicated, by the type that statfs(2) reports. The type is
 * needed because the form of a file handle does not tell them apart: ZFS writes handles like tmpfs,
 * and FUSE like xfs, with another meaning.
 */
public enum FileSystem {
    EXT4(0xEF53, "ext4", true),
    XFS(0x58465342, "xfs", true),
    BTRFS(0x9123683EL, "btrfs", true),
    F2FS(0xF2F52010L, "f2fs", true),
    JFS(0x3153464A, "jfs", true),
    TMPFS(0x01021994, "tmpfs", true),
    ZFS(0x2FC12FC1, "ZFS", false),
    OCFS2(0x7461636F, "OCFS2", false),
    GFS2(0x01161970, "GFS2", false),
    FUSE(0x65735546, "a FUSE file system", false),
    NFS(0x6969, "NFS", false),
    CIFS(0xFF534D42L, "CIFS", false),
    SMB(0xFE534D42L, "SMB", false),
    OVERLAY(0x794C7630, "overlayfs", false),
    FAT(0x4D44, "FAT", false),
    BCACHEFS(0xCA451A4EL, "bcachefs", false);

    private final long magic;
    private final String title;
    private final boolean known;

    FileSystem(long magic, String title, boolean known) {
        this.magic = magic;
        this.title = title;
        this.known = known;
    }

    /** Whether statfs(2) means this file system by this type. */
    boolean is(long type) {
        return magic == (type & 0xFFFFFFFFL);
    }

    public boolean holds(int descriptor) {
        long room = Scratch.mine().structure();
        return AttributeCalls.space(descriptor, room) == 0 && is(Memory.longAt(room));
    }

    /**
     * Says why files of the file system on which this descriptor is open cannot be replicated;
     * empty when they can.
     */
    static String problem(int descriptor) {
        long room = Scratch.mine().structure();
        int result = AttributeCalls.space(descriptor, room);
        return result < 0
                ? "its file system cannot be identified: errno " + -result
                : problemOfType(Memory.longAt(room));
    }

    /**
     * Says why files cannot be replicated on a file system of this type, as statfs(2) reports it;
     * empty when they can.
     */
    static String problemOfType(long type) {
        long magic = type & 0xFFFFFFFFL;
        List<FileSystem> found = Arrays.stream(values()).filter(one -> one.magic == magic).toList();
        if (!found.isEmpty() && found.getFirst().known) {
            return "";
        }
        String good =
                Arrays.stream(values())
                        .filter(one -> one.known)
                        .map(one -> one.title)
                        .collect(Collectors.joining(", "));
        String here =
                found.isEmpty()
                        ? "a file system of type 0x%x".formatted(magic)
                        : found.getFirst().title;
        return "it is on %s; replicated directories can be on: %s".formatted(here, good);
    }
}
