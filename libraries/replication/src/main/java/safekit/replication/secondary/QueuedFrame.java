package safekit.replication.secondary;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.Receiver;
import safekit.replication.stream.Link;

/**
 * One item of the {@link Backlog}, usually a frame of operations. An item without a slab is a
 * checkpoint or an action. One without a link closes the written files and sets their times.
 */
record QueuedFrame(
        Session session,
        @Nullable Link link,
        long sequence,
        ReceiveBuffer.@Nullable Slab slab,
        int from,
        int to,
        boolean newer,
        long checkpoint,
        Secondary.@Nullable Action action) {
    /** A session, and the objects that belong to it. */
    record Session(long id, Receiver receiver, Applier applier) {}

    private static final long FREEZE = -1;
    private static final long HOLD = -2;

    /** The item at which a {@link Freeze} begins. */
    static QueuedFrame freeze(Session session) {
        return new QueuedFrame(session, null, 0, null, 0, 0, false, FREEZE, null);
    }

    boolean isFreeze() {
        return link == null && checkpoint == FREEZE;
    }

    /** The item at which a {@link SpoolHold} begins. */
    static QueuedFrame hold(Session session) {
        return new QueuedFrame(session, null, 0, null, 0, 0, false, HOLD, null);
    }

    boolean isHold() {
        return link == null && checkpoint == HOLD;
    }

    int bytes() {
        return to - from;
    }

    OperationRunner.Peer peer() {
        return new OperationRunner.Peer(Objects.requireNonNull(link), session.id);
    }
}
