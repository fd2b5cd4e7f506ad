package safekit.replication.primary;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Puts checkpoints into the stream on the primary, and counts the disks that have synced each: once
 * both have, the logs from before it can be deleted. The state machine names a checkpoint by a
 * token, the stream by a number.
 */
public final class Checkpoints {
    /** Stands for no checkpoint. */
    public static final long NONE = -1;

    /** A checkpoint that was asked for and is not in the stream yet. */
    public static final class Wanted {
        private final long token;
        private final long session;
        private final long begun;
        private long number;
        private long after;

        private Wanted(long token, long session, long begun) {
            this.token = token;
            this.session = session;
            this.begun = begun;
        }

        /** The session in which the checkpoint was asked for. */
        public long session() {
            return session;
        }

        /** The checkpoint's number in the stream. */
        public long number() {
            return number;
        }

        /** The number of the last operation before the checkpoint. */
        public long after() {
            return after;
        }
    }

    private final Map<Long, Long> tokens = new HashMap<>();
    private final Map<Long, Integer> halves = new HashMap<>();

    public void clear() {
        tokens.clear();
        halves.clear();
    }

    /** Called when the state machine asks for a checkpoint. */
    public static Wanted wanted(Sender sender, long token) {
        return sender.getWithLock(
                () -> new Wanted(token, sender.session(), sender.changeLocks.begun()));
    }

    /**
     * Puts the checkpoint into the stream, or returns false if the session has ended. First waits
     * for the changes that were in progress when the checkpoint was requested: they are in the log
     * that will be deleted, and a change of names gets its sequence number only when it ends.
     */
    public boolean mark(Sender sender, Wanted wanted) {
        sender.lock.lock();
        try {
            while (sender.session() == wanted.session
                    && !sender.changeLocks.endedUpTo(wanted.begun)) {
                sender.changed.awaitUninterruptibly();
            }
            times(sender, wanted);
            if (sender.session() != wanted.session) {
                return false;
            }
            wanted.number = sender.checkpoint();
            wanted.after = sender.flight().outstanding().newest();
            tokens.put(wanted.number, wanted.token);
            return true;
        } finally {
            sender.lock.unlock();
        }
    }

    /**
     * Sends the times of all files that have changed up to now, because the log that names these
     * files will be deleted.
     */
    private static void times(Sender sender, Wanted wanted) {
        int left = sender.untimed();
        while (left > 0 && sender.session() == wanted.session) {
            int before = sender.untimed();
            sender.sendTimes();
            left -= before - sender.untimed();
            if (left > 0) {
                sender.changed.awaitUninterruptibly();
            }
        }
    }

    /** Called when one of the two disks has the checkpoint. Returns its token when both have it. */
    public long half(long number) {
        Long token = tokens.get(number);
        boolean both = token != null && halves.merge(number, 1, Integer::sum) == 2;
        return token != null && both ? token : NONE;
    }

    /**
     * Returns the numbers that this checkpoint has in the stream. Forgets this checkpoint and all
     * before it.
     */
    public List<Long> retire(long token) {
        var numbers = new ArrayList<Long>();
        tokens.forEach(
                (number, its) -> {
                    if (its == token) {
                        numbers.add(number);
                    }
                });
        tokens.values().removeIf(value -> value <= token);
        halves.keySet().retainAll(tokens.keySet());
        return numbers;
    }
}
