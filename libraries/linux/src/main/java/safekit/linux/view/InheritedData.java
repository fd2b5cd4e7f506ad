package safekit.linux.view;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import safekit.linux.file.LowerFile;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.RefusedRequest;

/**
 * The ranges of a file in a copy-on-write view that still come from the source. They are exact to
 * the byte, so a write never has to copy the rest of a block. Not thread-safe.
 */
public final class InheritedData {
    public static final int SEEK_DATA = 3;
    static final int SEEK_HOLE = 4;
    public static final long END = Long.MAX_VALUE;

    /** The start of each range, by its exclusive end. */
    private final NavigableMap<Long, Long> ranges = new TreeMap<>();

    public InheritedData(long size) {
        ranges.put(size, 0L);
    }

    /** Records that a range was overwritten or discarded. */
    public void remove(long from, long to) {
        Map.Entry<Long, Long> range = ranges.higherEntry(from);
        while (from < to && range != null && range.getValue() < to) {
            ranges.remove(range.getKey());
            if (range.getValue() < from) {
                ranges.put(from, range.getValue());
            }
            if (range.getKey() > to) {
                ranges.put(range.getKey(), to);
            }
            range = ranges.higherEntry(from);
        }
    }

    /** Whether all of this range is inherited. */
    public boolean covers(long from, long to) {
        Map.Entry<Long, Long> range = ranges.ceilingEntry(to);
        return range != null && range.getValue() <= from;
    }

    /** Reads the inherited parts of a range to their places in the buffer. */
    public void read(int source, long buffer, long from, long to) {
        for (Map.Entry<Long, Long> range : ranges.tailMap(from, false).entrySet()) {
            if (range.getValue() >= to) {
                return;
            }
            long start = Math.max(range.getValue(), from);
            int size = (int) (Math.min(range.getKey(), to) - start);
            int count = LowerFile.read(source, buffer + start - from, size, start);
            if (Skeleton.check(count) < size) {
                throw new RefusedRequest(Errno.EIO, "the source of the view has changed");
            }
        }
    }

    /** The first offset from here on with data in either file, or {@link #END}. */
    public long nextData(int source, int placeholder, long from) {
        long written = seek(placeholder, from, SEEK_DATA);
        for (Map.Entry<Long, Long> range : ranges.tailMap(from, false).entrySet()) {
            long data = seek(source, Math.max(range.getValue(), from), SEEK_DATA);
            if (data < range.getKey() || data >= written) {
                return Math.min(data, written);
            }
        }
        return written;
    }

    /** The first offset from here on with data in neither file, or {@link #END} past the end. */
    public long nextHole(int source, int placeholder, long from) {
        long hole = seek(placeholder, from, SEEK_HOLE);
        while (true) {
            Map.Entry<Long, Long> range = ranges.higherEntry(hole);
            if (range == null || range.getValue() > hole) {
                return hole;
            }
            long dataEnd = Math.min(seek(source, hole, SEEK_HOLE), range.getKey());
            long next = seek(placeholder, dataEnd, SEEK_HOLE);
            if (next == hole || next == END) {
                return dataEnd;
            }
            hole = next;
        }
    }

    public static long seek(int descriptor, long from, int whence) {
        long offset = Files.seek(descriptor, from, whence);
        if (offset < 0 && offset != -Errno.ENXIO) {
            throw new RefusedRequest((int) -offset, "lseek failed");
        }
        return offset < 0 ? END : offset;
    }
}
