package safekit.core.replication;

import java.util.ArrayList;
import java.util.List;
import safekit.core.base.Check;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;

/**
 * Follows the changes of one session on the secondary: which are received, applied, and on the
 * disk. It does not know which extents may be on one disk only; the sender knows that
 * (docs/decisions/013-resync-after-a-crash.md). The changes themselves wait in a queue of the
 * caller. Single-threaded; a change allocates nothing.
 */
public final class Receiver {
    private final long session;
    private final List<Epoch> epochs = new ArrayList<>();
    private long received;
    private long applied;

    private static final class Epoch {
        private final long number;
        private final long after;
        private boolean synced;

        Epoch(long number, long after) {
            this.number = number;
            this.after = after;
        }
    }

    /** The receiver of this session. The first frame of a session is a checkpoint. */
    public Receiver(long session) {
        Check.that(session != 0, "a session has an id");
        this.session = session;
    }

    /** Begins a frame of changes. Refuses another session and a missing change. */
    public void frame(long frameSession, long sequence) throws Refused {
        checkSession(frameSession);
        if (epochs.isEmpty() || sequence != received + 1) {
            throw new Refused(
                    Refusal.Reason.OUT_OF_ORDER,
                    epochs.isEmpty()
                            ? "operations before the first checkpoint of the session"
                            : "operation %d, expected %d".formatted(sequence, received + 1));
        }
    }

    /** The number of the next change in the frame. */
    public long operation() {
        Check.that(!epochs.isEmpty(), "operations follow a checkpoint");
        return ++received;
    }

    /** Records that the sender begins a checkpoint, and refuses one that is out of order. */
    public void checkpoint(long frameSession, long number, long after) throws Refused {
        checkSession(frameSession);
        boolean follows =
                epochs.isEmpty()
                        ? received == 0
                        : number == epochs.getLast().number + 1 && after == received;
        if (!follows) {
            throw new Refused(
                    Refusal.Reason.OUT_OF_ORDER,
                    "checkpoint %d after operation %d, received are %d"
                            .formatted(number, after, received));
        }
        if (epochs.isEmpty()) {
            received = after;
            applied = after;
        }
        epochs.add(new Epoch(number, after));
    }

    /**
     * The checkpoint for which the disk can be synced now, because everything before it is applied;
     * -1 when there is none.
     */
    public long checkpointToSync() {
        for (Epoch epoch : epochs.reversed()) {
            if (epoch.after <= applied) {
                return epoch.synced ? -1 : epoch.number;
            }
        }
        return -1;
    }

    /**
     * Records that the disk was synced after {@link #checkpointToSync} had returned this
     * checkpoint.
     */
    public void synced(long number) {
        for (Epoch epoch : epochs) {
            if (epoch.number <= number) {
                Check.that(epoch.after <= applied, "what is synced is applied");
                epoch.synced = true;
            }
        }
    }

    /** Forgets the checkpoints before this one, because everything before it is on both disks. */
    public void retire(long frameSession, long number) throws Refused {
        checkSession(frameSession);
        boolean known = false;
        for (Epoch epoch : epochs) {
            known |= epoch.number == number && epoch.synced;
        }
        if (!known) {
            throw new Refused(
                    Refusal.Reason.OUT_OF_ORDER,
                    "checkpoint %d is retired, but it is not synced here".formatted(number));
        }
        epochs.removeIf(epoch -> epoch.number < number);
    }

    /**
     * Records that the change with this number was applied. Changes are applied one after the
     * other.
     */
    public void applied(long sequence) {
        Check.that(sequence == applied + 1, "operations are applied in order");
        Check.that(sequence <= received, "an operation is received before it is applied");
        applied = sequence;
    }

    /** The last change that was received. */
    public long received() {
        return received;
    }

    /** The last change that was applied. */
    public long applied() {
        return applied;
    }

    /**
     * Up to which change the sender may answer the application.
     *
     * @param onReceipt true for {@code async="second"}, false for {@code async="none"}
     */
    public long confirmed(boolean onReceipt) {
        return onReceipt ? received : applied;
    }

    /** Whether everything that was received is applied. */
    public boolean settled() {
        return applied == received;
    }

    private void checkSession(long frameSession) throws Refused {
        if (frameSession != session) {
            throw new Refused(
                    Refusal.Reason.WRONG_SESSION,
                    "a frame of session %016x, here is %016x".formatted(frameSession, session));
        }
    }
}
