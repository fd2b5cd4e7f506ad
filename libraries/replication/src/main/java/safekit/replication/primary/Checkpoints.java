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
    public static final class Request {
        private final long token;
        private final long session;
        private final long begun;
        private long number;
        private long after;

        private Request(long token, long session, long begun) {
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
    private final Map<Long, Integer> syncedDisks = new HashMap<>();

    public void clear() {
        tokens.clear();
        syncedDisks.clear();
    }

    /** Called when the state machine asks for a checkpoint. */
    public static Request request(Sender sender, long token) {
        return sender.getWithLock(
                () -> new Request(token, sender.session(), sender.changeLocks.begun()));
    }

    /**
     * Puts the checkpoint into the stream, or returns false if the session has ended. First waits
     * for the changes that were in progress when the checkpoint was requested: they are in the log
     * that will be deleted, and a change of names gets its sequence number only when it ends.
     */
    public boolean mark(Sender sender, Request request) {
        sender.lock.lock();
        try {
            while (sender.session() == request.session
                    && !sender.changeLocks.endedUpTo(request.begun)) {
                sender.changed.awaitUninterruptibly();
            }
            sendAllTimes(sender, request);
            if (sender.session() != request.session) {
                return false;
            }
            request.number = sender.checkpoint();
            request.after = sender.inFlight().outstanding().newest();
            tokens.put(request.number, request.token);
            return true;
        } finally {
            sender.lock.unlock();
        }
    }

    /**
     * Sends the times of all files that have changed up to now, because the log that names these
     * files will be deleted.
     */
    private static void sendAllTimes(Sender sender, Request request) {
        int left = sender.dirtyTimesCount();
        while (left > 0 && sender.session() == request.session) {
            int before = sender.dirtyTimesCount();
            sender.sendTimes();
            left -= before - sender.dirtyTimesCount();
            if (left > 0) {
                sender.changed.awaitUninterruptibly();
            }
        }
    }

    /** Called when one of the two disks has the checkpoint. Returns its token when both have it. */
    public long diskSynced(long number) {
        Long token = tokens.get(number);
        boolean both = token != null && syncedDisks.merge(number, 1, Integer::sum) == 2;
        return token != null && both ? token : NONE;
    }

    /**
     * Returns the numbers that this checkpoint has in the stream. Forgets this checkpoint and all
     * before it.
     */
    public List<Long> retire(long token) {
        var numbers = new ArrayList<Long>();
        tokens.forEach((number, itsToken) -> {
            if (itsToken == token) {
                numbers.add(number);
            }
        });
        tokens.values().removeIf(value -> value <= token);
        syncedDisks.keySet().retainAll(tokens.keySet());
        return numbers;
    }
}
