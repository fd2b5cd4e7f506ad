package safekit.core.replication;

import java.util.Arrays;
import java.util.List;
import safekit.core.base.Check;

/**
 * Remembers which blocks of 4 KiB have changed in the logged extents, so that a resync need not
 * send whole extents. It has one bitmap for each extent, up to a limit. For extents that it does
 * not {@link #knows know} the blocks must be compared. The map is in memory and is saved at a clean
 * stop ({@link FineMapFile}). Single-threaded; {@link #written} allocates only to grow.
 */
public final class FineMap {
    /** The size of a block in bytes. */
    public static final int BLOCK = 4096;

    private final int extentSize;
    private final int extentsMax;
    private final int words;
    private Extents unknown;
    private final ExtentSet extents = new ExtentSet();
    private long[] bits;

    /**
     * An empty map.
     *
     * @param extentSize the size of an extent in bytes, a multiple of {@link #BLOCK}
     * @param extentsMax how many extents the map follows; all others are unknown
     * @param unknown what changed before the map began; the caller must not change it any more
     */
    public FineMap(int extentSize, int extentsMax, Extents unknown) {
        Check.that(
                extentSize > 0 && extentSize % BLOCK == 0, "an extent is a multiple of 4096 bytes");
        this.extentSize = extentSize;
        this.extentsMax = extentsMax;
        this.unknown = unknown;
        words = (extentSize / BLOCK + Long.SIZE - 1) / Long.SIZE;
        bits = new long[16 * words];
    }

    /**
     * Continues the map with another log. Tracked extents stay tracked, and these others are
     * unknown. The caller must no longer change them.
     */
    public void setUnknown(Extents others) {
        unknown = others;
    }

    /** The size of an extent in bytes. */
    public int extentSize() {
        return extentSize;
    }

    /** Marks the blocks of these bytes as changed, if the map can track their extents. */
    public void written(long number, int generation, long offset, long length) {
        if (length <= 0) {
            return;
        }
        long lastBlock = (offset + length - 1) / BLOCK;
        int perExtent = extentSize / BLOCK;
        long block = offset / BLOCK;
        while (block <= lastBlock) {
            long extent = block / perExtent;
            long end = Math.min(lastBlock, (extent + 1) * perExtent - 1);
            int position = position(number, generation, extent);
            if (position >= 0) {
                set(position, (int) (block % perExtent), (int) (end % perExtent));
            }
            block = end + 1;
        }
    }

    private int position(long number, int generation, long extent) {
        int position = extents.find(number, generation, extent);
        if (position >= 0 || extents.size() >= extentsMax) {
            return position;
        }
        if (unknown.contains(number, generation, extent)) {
            return -1;
        }
        position = extents.add(number, generation, extent);
        if ((position + 1) * words > bits.length) {
            bits = Arrays.copyOf(bits, 2 * bits.length);
        }
        return position;
    }

    private void set(int position, int first, int last) {
        int from = position * words + first / Long.SIZE;
        int to = position * words + last / Long.SIZE;
        for (int word = from; word <= to; word++) {
            long low = word == from ? -1L << (first % Long.SIZE) : -1L;
            long high = word == to ? -1L >>> (Long.SIZE - 1 - last % Long.SIZE) : -1L;
            bits[word] |= low & high;
        }
    }

    /** Whether the map knows exactly which blocks of this extent have changed. */
    public boolean knows(Extent extent) {
        return find(extent) >= 0;
    }

    /** Whether this block of a known extent has changed. */
    public boolean changed(Extent extent, int block) {
        int position = find(extent);
        Check.that(position >= 0, "only known extents have known blocks");
        return (bits[position * words + block / Long.SIZE] & (1L << (block % Long.SIZE))) != 0;
    }

    /** The first changed block of a known extent, from {@code from} on; -1 when there is none. */
    public int nextChanged(Extent extent, int from) {
        for (int block = from; block < extentSize / BLOCK; block++) {
            if (changed(extent, block)) {
                return block;
            }
        }
        return -1;
    }

    /** The first unchanged block of a known extent after {@code from}, or the end of the extent. */
    public int nextUnchanged(Extent extent, int from) {
        int block = from;
        while (block < extentSize / BLOCK && changed(extent, block)) {
            block++;
        }
        return block;
    }

    /** The extents that the map knows, sorted. */
    public List<Extent> extents() {
        return extents.sorted();
    }

    /** How many bytes have changed in the known extents, in whole blocks. */
    public long bytes() {
        long blocks = 0;
        for (int i = 0; i < extents.size() * words; i++) {
            blocks += Long.bitCount(bits[i]);
        }
        return blocks * BLOCK;
    }

    private int find(Extent extent) {
        FileId file = extent.file();
        return extents.find(file.number(), file.generation(), extent.number());
    }
}
