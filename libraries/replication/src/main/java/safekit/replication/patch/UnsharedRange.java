package safekit.replication.patch;

import java.util.ArrayList;
import java.util.List;
import safekit.linux.file.FileExtents;
import safekit.linux.file.FileExtents.Range;

/**
 * A range in which two versions of a file may differ, because they do not share its blocks.
 *
 * @param isNew whether the current version has a hole there
 */
record UnsharedRange(long start, long end, boolean isNew) {
    private static final Range BEYOND = new Range(Long.MAX_VALUE, Long.MAX_VALUE, 0);

    /** Those below the size, in order. */
    static List<UnsharedRange> of(List<Range> current, List<Range> wanted, long size) {
        var unshared = new ArrayList<UnsharedRange>();
        int i = 0;
        int j = 0;
        for (long at = 0; at < size; ) {
            Range old = i < current.size() ? current.get(i) : BEYOND;
            Range next = j < wanted.size() ? wanted.get(j) : BEYOND;
            boolean inOld = old.start() <= at;
            boolean inNext = next.start() <= at;
            long end =
                    Math.min(
                            size,
                            Math.min(
                                    inOld ? old.end() : old.start(),
                                    inNext ? next.end() : next.start()));
            boolean isShared =
                    inOld == inNext
                            && (!inOld
                                    || (old.shift() == next.shift()
                                            && old.shift() != FileExtents.UNKNOWN));
            if (!isShared && end > at) {
                unshared.add(new UnsharedRange(at, end, !inOld));
            }
            at = Math.max(at, end);
            i += old.end() <= at ? 1 : 0;
            j += next.end() <= at ? 1 : 0;
        }
        return unshared;
    }
}
