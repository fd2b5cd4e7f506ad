package safekit.replication.primary;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.FileId;
import safekit.linux.fuse.Change;

/**
 * Mutual exclusion between the application's changes and a resync that reads the same data or
 * names. While a resync reads and sends a range of a file, no change of that range begins;
 * otherwise older data could follow a newer write in the stream. Guarded by the sender's lock.
 */
public final class ChangeLocks {
    /** A change in progress. Each FUSE worker reuses one object. */
    static final class PendingChange {
        Change.Kind kind = Change.Kind.WRITE;
        FileId file = FileId.root(0);
        long from;
        long to;

        /** The number of the operation, when it was sent before the change is made; else 0. */
        long sequence;

        /** For an fsync, the early changes that it waits for; 0 when all are confirmed. */
        long barrier;

        /** When an fsync with a barrier began. */
        long begun;

        @Nullable OperationsInFlight flight;

        /** Whether the operation with that number was a write with data. */
        boolean dataSent;

        /** The file that loses its last name. */
        @Nullable FileId victim;

        /**
         * The replies that the worker has to send when it releases the lock. Only that worker uses
         * them.
         */
        final ReplyBatch replies = new ReplyBatch();

        /** The position of this change among all that have begun. */
        long number;

        boolean active;

        private PendingChange() {}
    }

    /** What must not change while a resync reads it: a range of a file, or all names. */
    public record Hold(@Nullable FileId file, long from, long to) {
        /** All names of all directories. */
        public static Hold names() {
            return new Hold(null, 0, 0);
        }

        /** All of one file, its attributes too. */
        public static Hold whole(FileId file) {
            return new Hold(file, 0, Long.MAX_VALUE);
        }
    }

    private final IdentityHashMap<Change, PendingChange> byWorker = new IdentityHashMap<>();
    private final List<Hold> holds = new ArrayList<>();
    private int active;
    private int namesActive;
    private long begun;

    /** Whether the kind changes names. */
    public static boolean changesNames(Change.Kind kind) {
        return switch (kind) {
            case WRITE, TRUNCATE, ALLOCATE, ATTRIBUTES, SET_XATTR, REMOVE_XATTR, SYNC -> false;
            case CREATE, MKDIR, MKNOD, SYMLINK, TMPFILE, LINK, UNLINK, RMDIR, RENAME -> true;
        };
    }

    /** Returns the reused object that tracks this worker's change. */
    PendingChange of(Change change) {
        return byWorker.computeIfAbsent(change, _ -> new PendingChange());
    }

    /** Whether a change has to wait for a hold. */
    boolean isBlocked(Change.Kind kind, FileId file, long from, long to) {
        boolean names = changesNames(kind);
        for (Hold hold : holds) {
            boolean hit = names ? hold.file == null : overlaps(hold, file, from, to);
            if (hit && kind != Change.Kind.SYNC) {
                return true;
            }
        }
        return false;
    }

    private static boolean overlaps(Hold hold, FileId file, long from, long to) {
        return file.equals(hold.file) && from < hold.to && hold.from < to;
    }

    void begin(PendingChange pending) {
        pending.active = true;
        pending.number = ++begun;
        active++;
        namesActive += changesNames(pending.kind) ? 1 : 0;
    }

    void end(PendingChange pending) {
        pending.active = false;
        active--;
        namesActive -= changesNames(pending.kind) ? 1 : 0;
        pending.victim = null;
        pending.flight = null;
    }

    /** Blocks new changes that conflict with the hold. */
    public void hold(Hold hold) {
        holds.add(hold);
    }

    public void release(Hold hold) {
        holds.remove(hold);
    }

    /** Whether no change in progress conflicts with the hold. */
    public boolean isQuiescent(Hold hold) {
        if (hold.file == null) {
            return namesActive == 0;
        }
        for (PendingChange pending : byWorker.values()) {
            boolean changes = !changesNames(pending.kind) && pending.kind != Change.Kind.SYNC;
            if (pending.active
                    && changes
                    && overlaps(hold, pending.file, pending.from, pending.to)) {
                return false;
            }
        }
        return true;
    }

    /** Whether no name is being changed. */
    boolean noNameChanging() {
        return namesActive == 0;
    }

    /** How many changes have begun. */
    public long begun() {
        return begun;
    }

    /** Whether the first {@code number} changes that began have all ended. */
    public boolean endedUpTo(long number) {
        for (PendingChange pending : byWorker.values()) {
            if (pending.active && pending.number <= number) {
                return false;
            }
        }
        return true;
    }

    /** Whether nothing is being changed. */
    public boolean isIdle() {
        return active == 0;
    }
}
