package safekit.replication.secondary;

import java.util.function.BooleanSupplier;
import safekit.core.protocol.wire.Hello;
import safekit.core.replication.Receiver;
import safekit.replication.stream.Link;

/**
 * Decides what the secondary confirms to the primary: what it has received ({@code
 * async="second"}), or only what it has applied. Guarded by the lock of the secondary, but any
 * thread may call {@link #onReceipt}.
 */
public final class Acknowledger {
    /** While more waits to be applied, this many operations are confirmed together. */
    private static final int BATCH_SIZE = 16;

    private final boolean receiptAllowed;
    private final BooleanSupplier answersEarly;
    private volatile boolean onReceipt;
    private long confirmed;

    /**
     * Starts with the {@code async} setting that the process had at its start.
     *
     * @param receiptAllowed whether acknowledging on receipt is allowed: this node's generation
     *     record must state that a crash loses operations that were only received
     * @param answersEarly whether writes on the primary usually wait for no acknowledgement
     */
    public Acknowledger(boolean receiptAllowed, BooleanSupplier answersEarly) {
        this.answersEarly = answersEarly;
        this.receiptAllowed = receiptAllowed;
        onReceipt = receiptAllowed;
    }

    /** Called when a session begins. The primary soon sends its {@code async} setting. */
    void begin() {
        onReceipt = receiptAllowed;
        confirmed = 0;
    }

    /**
     * Applies the primary's {@code async} setting, and causes the last acknowledgement to be
     * repeated.
     */
    void setOnReceipt(boolean receipt) {
        onReceipt = receiptAllowed && receipt;
        confirmed = -1;
    }

    boolean onReceipt() {
        return onReceipt;
    }

    /** Whether there is something new to confirm. */
    boolean isDue(Receiver receiver) {
        return receiver.confirmed(onReceipt) != confirmed;
    }

    /**
     * Whether so many applied operations are unconfirmed that the secondary confirms them now,
     * although more wait.
     */
    boolean isBatchFull(Receiver receiver) {
        return receiver.applied() - confirmed >= BATCH_SIZE;
    }

    /** Puts a confirmation into the stream. The caller then sends it. */
    void acknowledge(Link link, long session, Receiver receiver) {
        confirmed = receiver.confirmed(onReceipt);
        long received = receiptAllowed ? receiver.received() : receiver.applied();
        link.outbox().acknowledge(session, received, receiver.applied());
    }

    /** Sends it now, or with the result of a sync, which spares the primary a wake-up. */
    void send(Link link, boolean resultFollows) {
        if (resultFollows
                && answersEarly.getAsBoolean()
                && link.peerSupports(Hello.SYNC_CONFIRMS)) {
            link.flushLater();
        } else {
            link.flush();
        }
    }
}
