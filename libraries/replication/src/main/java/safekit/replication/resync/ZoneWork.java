package safekit.replication.resync;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.ResyncPlan;

/** Gives the zones of a file to the readers, one after the other. Guarded by the sender's lock. */
final class ZoneWork {
    private ZoneWork() {}

    /** All zones from this byte to the end of the file. */
    static ResyncWork.Work from(FileCopy copy, ResyncWork.File file, long first) {
        return new Range(copy, file, first);
    }

    private static final class Range implements ResyncWork.Work {
        private final FileCopy copy;
        private final ResyncWork.File file;
        private long at;

        Range(FileCopy copy, ResyncWork.File file, long at) {
            this.copy = copy;
            this.file = file;
            this.at = at;
        }

        @Override
        public ResyncWork.@Nullable Piece next() {
            if (at >= file.size) {
                copy.scanned(file);
                return null;
            }
            long from = at;
            long to = Math.min(file.size, from + copy.zoneBytes());
            at = to;
            file.open++;
            return () -> copy.copyZone(file, from, to, this::skip);
        }

        private void skip(long offset) {
            at = Math.max(at, offset / copy.zoneBytes() * copy.zoneBytes());
        }
    }

    /**
     * The zones of the extents that the logs list, without the blocks that are known not to differ.
     */
    static ResyncWork.Work extents(
            FileCopy copy, ResyncWork.File file, ResyncPlan.Data data, ZoneSelector selector) {
        return new Refined(copy, file, data, selector);
    }

    private static final class Refined implements ResyncWork.Work {
        private final FileCopy copy;
        private final ResyncWork.File file;
        private final ZoneSelector selector;
        private final ArrayDeque<ZoneSelector.Zone> zones = new ArrayDeque<>();
        private final long end;
        private long extent;

        Refined(FileCopy copy, ResyncWork.File file, ResyncPlan.Data data, ZoneSelector selector) {
            this.copy = copy;
            this.file = file;
            this.selector = selector;
            extent = data.first();
            end = Math.min(data.first() + data.count(), file.size / copy.extentBytes() + 1);
        }

        @Override
        public ResyncWork.@Nullable Piece next() {
            while (zones.isEmpty() && extent < end) {
                zones.addAll(selector.zones(file.id, extent++));
            }
            if (zones.isEmpty()) {
                copy.scanned(file);
                return null;
            }
            ZoneSelector.Zone zone = zones.remove();
            file.open++;
            if (zone.exact()) {
                return () -> copy.copyWithoutComparing(file, zone.from(), zone.length());
            }
            long step = copy.zoneBytes();
            if (zone.length() > step) {
                zones.addFirst(
                        new ZoneSelector.Zone(zone.from() + step, zone.length() - step, false));
            }
            long to = Math.min(file.size, zone.from() + Math.min(step, zone.length()));
            return () -> copy.copyZone(file, zone.from(), to, _ -> {});
        }
    }
}
