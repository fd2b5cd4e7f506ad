package safekit.core.replication.replica;

import safekit.core.replication.Extents;
import safekit.core.replication.LogRecord;

/**
 * What has changed in a node's files since the newest recovery point that the replica is known to
 * have stored, the <em>base</em>. Both nodes of the pair keep one in memory, so either can bring
 * the replica up to date. Not thread-safe.
 */
public final class ReplicaLog {
    /** No recovery point has this id. */
    public static final long NONE = 0;

    private final int maxRecords;
    private Period confirmed = Period.after(NONE);
    private Period pending = Period.after(NONE);

    private record Period(long point, Extents changes) {
        static Period after(long point) {
            return new Period(point, new Extents());
        }
    }

    /**
     * @param maxRecords with more changes than this, the base is given up
     */
    public ReplicaLog(int maxRecords) {
        this.maxRecords = maxRecords;
    }

    public boolean isRecording() {
        return confirmed.point != NONE || pending.point != NONE;
    }

    public void add(LogRecord change) {
        confirmed = add(confirmed, change);
        pending = add(pending, change);
    }

    private Period add(Period period, LogRecord change) {
        if (period.point == NONE) {
            return period;
        }
        period.changes.add(change);
        boolean isUseless = period.changes.everything() || period.changes.size() > maxRecords;
        return isUseless ? Period.after(NONE) : period;
    }

    /**
     * Announces a recovery point that will contain all changes so far, and perhaps some later ones.
     */
    public void begin(long point) {
        pending = Period.after(point);
    }

    /** The replica has stored the point, and this node has every change that it contains. */
    public void confirm(long point) {
        if (point != NONE && point == pending.point) {
            confirmed = pending;
            pending = Period.after(NONE);
        }
    }

    public long base() {
        return confirmed.point;
    }

    /** Whether there is a base, and nothing has changed since. */
    public boolean isUnchanged() {
        return confirmed.point != NONE && confirmed.changes.isEmpty();
    }

    /** A copy of the changes since the base, or "everything" without one. */
    public Extents changes() {
        var copy = new Extents();
        copy.addAll(confirmed.changes);
        if (confirmed.point == NONE) {
            copy.addEverything();
        }
        return copy;
    }
}
