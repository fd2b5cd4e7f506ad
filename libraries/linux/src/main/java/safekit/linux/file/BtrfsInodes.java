package safekit.linux.file;

import java.util.Arrays;
import java.util.stream.LongStream;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/**
 * The files of a btrfs subvolume that have one name, with the transaction that has last changed
 * each. Reading them from the subvolume's tree is ten times as fast as a stat of each.
 */
public final class BtrfsInodes {
    private static final long TREE_SEARCH_V2 = 0xC0709411L;
    private static final int REQUEST_BYTES = 112;
    private static final int ITEM_HEADER_BYTES = 32;
    private static final int INODE_ITEM = 1;
    private static final long FIRST_INODE = 256;
    private static final long LAST_INODE = -256;
    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;

    /** In ascending order. */
    private final long[] inodes;

    private final long[] transactions;

    private BtrfsInodes(long[] inodes, long[] transactions) {
        this.inodes = inodes;
        this.transactions = transactions;
    }

    /** Those of the subvolume that has this open directory; none on another file system. */
    public static BtrfsInodes of(int directory) throws CallFailed {
        LongStream.Builder inodes = LongStream.builder();
        LongStream.Builder transactions = LongStream.builder();
        long request = Scratch.mine().value();
        long from = FIRST_INODE;
        boolean isBtrfs = FileSystem.BTRFS.holds(directory);
        while (isBtrfs && search(directory, request, from) > 0) {
            long header = request + REQUEST_BYTES;
            for (int left = Memory.intAt(request + 64); left > 0; left--) {
                long item = header + ITEM_HEADER_BYTES;
                if (Memory.intAt(header + 24) == INODE_ITEM
                        && Memory.intAt(item + 40) == 1
                        && (Memory.intAt(item + 52) & TYPE) != DIRECTORY) {
                    inodes.add(Memory.longAt(header + 8));
                    transactions.add(Memory.longAt(item + 8));
                }
                from = Memory.longAt(header + 8) + 1;
                header = item + Memory.intAt(header + 28);
            }
        }
        return new BtrfsInodes(inodes.build().toArray(), transactions.build().toArray());
    }

    /** Fills the buffer with the items from this inode on, and returns their number. */
    private static int search(int directory, long request, long from) throws CallFailed {
        Memory.zero(request, REQUEST_BYTES);
        Memory.putLong(request + 8, from);
        Memory.putLong(request + 16, LAST_INODE);
        Memory.putLong(request + 32, -1); // Any offset, transaction, type and number of items.
        Memory.putLong(request + 48, -1);
        Memory.putInt(request + 60, 255);
        Memory.putInt(request + 64, -1);
        Memory.putLong(request + 104, Scratch.VALUE_BYTES - REQUEST_BYTES);
        int result = Files.control(directory, TREE_SEARCH_V2, request);
        if (result < 0) {
            throw new CallFailed("the inodes of a subvolume cannot be listed", -result);
        }
        return Memory.intAt(request + 64);
    }

    /** Whether this is such a file, and the same in another snapshot of the same origin. */
    public boolean isSameIn(BtrfsInodes other, long inode) {
        int here = Arrays.binarySearch(inodes, inode);
        int there = Arrays.binarySearch(other.inodes, inode);
        return here >= 0 && there >= 0 && transactions[here] == other.transactions[there];
    }
}
