package safekit.core.replication.backup;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import safekit.core.base.WallClock;

/**
 * The order in which backups were taken, whatever the clocks said. Each has a serial above those of
 * all earlier ones. A backup of an earlier release has none: it follows its parent, and otherwise
 * its date counts, unless that is in the future.
 */
public final class BackupOrder {
    private BackupOrder() {}

    /**
     * @param parent the ID of an earlier backup, which may have been removed; or empty
     * @param serial 0 if it has none
     */
    public record Entry(String id, String parent, long epochMillis, long serial) {}

    /**
     * @param believed the latest serial or believable date of a backup and its ancestors
     * @param claimed the same with the dates in the future
     */
    private record Rank(long believed, long claimed, long epochMillis) {
        static final Rank NONE = new Rank(0, 0, 0);
        static final Comparator<Rank> AGE =
                Comparator.comparingLong(Rank::believed)
                        .thenComparingLong(Rank::claimed)
                        .thenComparingLong(Rank::epochMillis);

        Rank ofChild(Entry child, long horizon) {
            if (child.serial > 0) {
                return new Rank(child.serial, child.serial, child.epochMillis);
            }
            long date = WallClock.isFuture(child.epochMillis, horizon) ? 0 : child.epochMillis;
            return new Rank(
                    Math.max(believed, date),
                    WallClock.nextSerial(claimed, child.epochMillis),
                    child.epochMillis);
        }
    }

    /**
     * @param horizon the present time, or when the latest backup began if that is later
     */
    public static <T> List<T> newestFirst(List<T> backups, Function<T, Entry> entry, long horizon) {
        Map<Entry, Rank> ranks = ranks(backups.stream().map(entry).toList(), horizon);
        Function<T, Rank> rank = each -> ranks.getOrDefault(entry.apply(each), Rank.NONE);
        return backups.stream().sorted(Comparator.comparing(rank, Rank.AGE.reversed())).toList();
    }

    /** The serial of a new backup. */
    public static long nextSerial(List<Entry> backups, long now) {
        return WallClock.nextSerial(
                ranks(backups, now).values().stream().mapToLong(Rank::claimed).max().orElse(0),
                now);
    }

    private static Map<Entry, Rank> ranks(List<Entry> backups, long horizon) {
        var unranked = new HashMap<String, Entry>();
        backups.forEach(each -> unranked.put(each.id, each));
        var byId = new HashMap<String, Rank>();
        var ranks = new HashMap<Entry, Rank>();
        for (Entry backup : backups) {
            var line = new ArrayDeque<Entry>();
            for (Entry each = unranked.remove(backup.id);
                    each != null;
                    each = unranked.remove(each.parent)) {
                line.addFirst(each);
            }
            for (Entry each : line) {
                Rank rank = byId.getOrDefault(each.parent, Rank.NONE).ofChild(each, horizon);
                byId.put(each.id, rank);
                ranks.put(each, rank);
            }
        }
        return ranks;
    }
}
