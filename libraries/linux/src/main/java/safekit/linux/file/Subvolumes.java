package safekit.linux.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import safekit.linux.sys.AttributeCalls;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/** Finds btrfs subvolumes without walking the tree. The structures are those of linux/btrfs.h. */
public final class Subvolumes {
    private static final long GET_SUBVOL_ROOTREF = 0xD000943DL;
    private static final long INO_LOOKUP_USER = 0xD000943EL;
    private static final int ARGUMENT_BYTES = 4096;
    private static final int ROOTREFS = 8;
    private static final int ROOTREF_BYTES = 16;
    private static final int NUM_ITEMS = 4088;
    private static final int NAME = 16;
    private static final int PATH = 272;

    private Subvolumes() {}

    /**
     * The outermost subvolumes below the top of this tree, as relative paths. None on other file
     * systems.
     */
    public static List<String> below(LowerTree tree) throws IOException {
        var found = new ArrayList<String>();
        int top = tree.descriptor();
        long statfs = Scratch.mine().structure();
        if (AttributeCalls.space(top, statfs) < 0 || !FileSystem.BTRFS.is(Memory.longAt(statfs))) {
            return found;
        }
        long children = Scratch.mine().value();
        Memory.putLong(children, 0); // min_treeid, which the kernel advances for the next call.
        int result;
        do {
            result = Files.control(top, GET_SUBVOL_ROOTREF, children);
            if (result < 0 && result != -Errno.EOVERFLOW) {
                throw new CallFailed("btrfs subvolumes cannot be listed", -result);
            }
            for (int i = 0; i < (Memory.byteAt(children + NUM_ITEMS) & 0xff); i++) {
                long child = children + ROOTREFS + (long) i * ROOTREF_BYTES;
                addIfBelow(top, child, children + ARGUMENT_BYTES, found);
            }
        } while (result == -Errno.EOVERFLOW);
        return found;
    }

    private static void addIfBelow(int top, long rootref, long lookup, List<String> found)
            throws CallFailed {
        Memory.putLong(lookup, Memory.longAt(rootref + Long.BYTES)); // dirid
        Memory.putLong(lookup + Long.BYTES, Memory.longAt(rootref)); // treeid
        Memory.putLong(lookup + PATH, 0); // The kernel leaves it alone for a direct child.
        int result = Files.control(top, INO_LOOKUP_USER, lookup);
        if (result >= 0) {
            found.add(text(lookup + PATH) + text(lookup + NAME));
        } else if (result != -Errno.EACCES && result != -Errno.ENOENT) { // Elsewhere, or deleted.
            throw new CallFailed("the path of a btrfs subvolume cannot be read", -result);
        }
    }

    private static String text(long address) {
        return new String(Memory.stringAt(address), StandardCharsets.UTF_8);
    }
}
