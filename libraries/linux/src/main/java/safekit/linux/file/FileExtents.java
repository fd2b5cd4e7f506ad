package safekit.linux.file;

import java.util.ArrayList;
import java.util.List;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/** Tells where the data of a file is on its volume, with the ioctl FIEMAP. */
public final class FileExtents {
    /** The position of data that is compressed, inline or not yet written. */
    public static final long UNKNOWN = Long.MIN_VALUE;

    private static final long FIEMAP = 0xC020660BL;
    private static final int SYNC_FIRST = 1;
    private static final int HEADER_BYTES = 32;
    private static final int EXTENT_BYTES = 56;
    private static final int LAST = 0x1;
    private static final int UNWRITTEN = 0x800;
    private static final int MERGED_OR_SHARED = 0x3000;

    /**
     * A range of a file that is no hole.
     *
     * @param shift its position on the volume less its start, or {@link #UNKNOWN}. Where two files
     *     of a volume have the same shift, they share their blocks
     */
    public record Range(long start, long end, long shift) {}

    private FileExtents() {}

    /** In the order of the file, which must be open for reading. */
    public static List<Range> of(int descriptor) throws CallFailed {
        var ranges = new ArrayList<Range>();
        long request = Scratch.mine().value();
        for (long from = 0; ; ) {
            Memory.zero(request, HEADER_BYTES);
            Memory.putLong(request, from);
            Memory.putLong(request + 8, Long.MAX_VALUE - from);
            Memory.putInt(request + 16, SYNC_FIRST);
            Memory.putInt(request + 24, (Scratch.VALUE_BYTES - HEADER_BYTES) / EXTENT_BYTES);
            int result = Files.control(descriptor, FIEMAP, request);
            if (result < 0) {
                throw new CallFailed("the blocks of a file cannot be listed", -result);
            }
            int flags = LAST;
            for (int i = 0; i < Memory.intAt(request + 20); i++) {
                long extent = request + HEADER_BYTES + (long) i * EXTENT_BYTES;
                long start = Memory.longAt(extent);
                long end = start + Memory.longAt(extent + 16);
                flags = Memory.intAt(extent + 40);
                int kind = flags & ~(LAST | MERGED_OR_SHARED);
                if (kind != UNWRITTEN) {
                    long shift = kind == 0 ? Memory.longAt(extent + 8) - start : UNKNOWN;
                    ranges.add(new Range(Math.max(start, from), end, shift));
                }
                from = end;
            }
            if ((flags & LAST) != 0) {
                return ranges;
            }
        }
    }
}
