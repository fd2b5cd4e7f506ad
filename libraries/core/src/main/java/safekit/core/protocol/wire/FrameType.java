package safekit.core.protocol.wire;

/** What a frame of the stream carries. The numbers are sent, so they never change. */
public enum FrameType {
    NONE(0),
    /**
     * The handshake: a whole {@link Envelope} with a {@link Hello}. It comes first in each
     * direction.
     */
    HELLO(1),
    /** The reason why the stream ends: a {@link Signal.Goodbye}. */
    GOODBYE(2),
    /** A {@code Control}, by which the modules on the two nodes agree on a resync. */
    CONTROL(3),
    /** Changes of files. The frame has the number of the first; the others follow it. */
    OPERATIONS(4),
    /** An acknowledgement; see {@link AckCodec}. */
    ACK(5),
    /** A {@link Signal.Checkpoint}. */
    CHECKPOINT(6),
    /** A {@link Signal.CheckpointDone}. */
    CHECKPOINT_DONE(7),
    /** A {@link Signal.Retire}. */
    RETIRE(8),
    /** A {@link Signal.SyncDone}. */
    SYNC_DONE(9),
    /** A {@link Signal.Differences}. */
    DIFFERENCES(10),
    /** A {@link Signal.ExtentsPart}. */
    EXTENTS(11),
    /** A {@link Signal.Verify}. */
    VERIFY(12),
    /** A {@link Signal.Verified}. */
    VERIFIED(13),
    /** A {@link Signal.Async}. */
    ASYNC(14),
    /** A {@link Signal.Owner}. */
    OWNER(15),
    /** The content of an {@link #OPERATIONS} frame, compressed with zstd. */
    COMPRESSED(16),
    /** A {@link ReplicaSignal}. */
    REPLICA(17);

    private static final FrameType[] ALL = values();

    private final int code;

    FrameType(int code) {
        this.code = code;
    }

    /** The number that is sent. */
    int code() {
        return code;
    }

    static FrameType of(int code) {
        return code > 0 && code < ALL.length ? ALL[code] : NONE;
    }

    /** Whether such a frame makes sense only in a session. */
    boolean needsSession() {
        return this != HELLO && this != GOODBYE && this != CONTROL;
    }
}
