package safekit.replication.resync;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.BlockCompare;
import safekit.core.replication.Extent;
import safekit.core.replication.Extents;
import safekit.core.replication.FileId;
import safekit.core.replication.FineMap;
import safekit.replication.primary.Sender;

/**
 * Chooses the parts of an extent that a resync examines. If the fine map knows which blocks have
 * changed, only those. If it does not, or if the secondary has changed something, too, the whole
 * extent. Takes the sender's lock, because the map still changes.
 *
 * @param receivers what the logs of the receiver name, in our ids
 * @param again whether the receiver may have some of the data already, so that everything is
 *     compared first
 */
record ZoneSelector(Sender sender, @Nullable FineMap map, Extents receivers, boolean again) {
    /**
     * A range of a file.
     *
     * @param exact whether it is copied without a comparison, because it is too small to be worth
     *     one
     */
    record Zone(long from, long length, boolean exact) {}

    /** The parts of one extent, in order. */
    List<Zone> zones(FileId file, long number) {
        sender.lock.lock();
        try {
            var extent = new Extent(file, number);
            FineMap fine = map;
            boolean refined =
                    fine != null
                            && fine.knows(extent)
                            && !receivers.contains(file.number(), file.generation(), number);
            long size = sender.extentSize();
            return refined && fine != null
                    ? runs(fine, extent, number * size)
                    : List.of(new Zone(number * size, size, false));
        } finally {
            sender.lock.unlock();
        }
    }

    private List<Zone> runs(FineMap fine, Extent extent, long begin) {
        var zones = new ArrayList<Zone>();
        for (int from = fine.nextChanged(extent, 0); from >= 0; ) {
            int to = fine.nextUnchanged(extent, from);
            long length = (long) (to - from) * FineMap.BLOCK;
            long at = begin + (long) from * FineMap.BLOCK;
            zones.add(new Zone(at, length, !again && length < BlockCompare.COARSE));
            from = fine.nextChanged(extent, to);
        }
        return zones;
    }
}
