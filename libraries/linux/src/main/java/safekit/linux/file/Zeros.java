package safekit.linux.file;

import java.lang.foreign.MemorySegment;
import safekit.linux.sys.Files;

/**
 * Reserves the space for zeros that extend a file, instead of writing them. A database extends its
 * tables so, and overwrites those pages a moment later.
 */
public final class Zeros {
    /** PostgreSQL fills its log segments of this size, so that no commit has to allocate blocks. */
    private static final int MIN_OFFSET = 16 << 20;

    private static final int MIN_BYTES = 64 << 10;
    private static final MemorySegment PAGE = MemorySegment.ofArray(new byte[4096]);

    private Zeros() {}

    /**
     * Returns false if the caller must write the data. It holds the file's lock.
     *
     * @param status is overwritten
     */
    public static boolean reserve(
            int descriptor, MemorySegment data, long offset, FileStatus status) {
        return offset >= MIN_OFFSET
                && data.byteSize() >= MIN_BYTES
                && areAll(data)
                && LowerFile.statusWithoutTimes(descriptor, status) == 0
                && offset >= status.size
                && Files.allocate(descriptor, 0, offset, data.byteSize()) == 0;
    }

    private static boolean areAll(MemorySegment data) {
        for (long at = 0; at < data.byteSize(); at += PAGE.byteSize()) {
            long length = Math.min(PAGE.byteSize(), data.byteSize() - at);
            if (MemorySegment.mismatch(data, at, at + length, PAGE, 0, length) >= 0) {
                return false;
            }
        }
        return true;
    }
}
