package safekit.core.protocol.wire;

import safekit.core.protocol.bytes.Bytes;

/**
 * A small message on the stream that is neither a change, an acknowledgement nor a {@code Control}.
 */
public sealed interface Signal
        permits Signal.Checkpoint,
                Signal.CheckpointDone,
                Signal.Retire,
                Signal.SyncDone,
                Signal.Differences,
                Signal.Verify,
                Signal.Verified,
                Signal.Async,
                Signal.Owner,
                Signal.ExtentsPart,
                Signal.Goodbye,
                ReplicaSignal {
    /** The type of frame that carries this signal. */
    default FrameType type() {
        return switch (this) {
            case Checkpoint _ -> FrameType.CHECKPOINT;
            case CheckpointDone _ -> FrameType.CHECKPOINT_DONE;
            case Retire _ -> FrameType.RETIRE;
            case SyncDone _ -> FrameType.SYNC_DONE;
            case Differences _ -> FrameType.DIFFERENCES;
            case Verify _ -> FrameType.VERIFY;
            case Verified _ -> FrameType.VERIFIED;
            case Async _ -> FrameType.ASYNC;
            case Owner _ -> FrameType.OWNER;
            case ExtentsPart _ -> FrameType.EXTENTS;
            case Goodbye _ -> FrameType.GOODBYE;
            case ReplicaSignal _ -> FrameType.REPLICA;
        };
    }

    /**
     * A checkpoint begins at this point of the stream. The receiver syncs its disk when everything
     * before is applied. The first frame of a session is a checkpoint.
     *
     * @param number grows by one
     * @param after the last operation before the checkpoint
     */
    record Checkpoint(long number, long after) implements Signal {}

    /** Everything before this checkpoint is on the receiver's disk. */
    record CheckpointDone(long number) implements Signal {}

    /** Everything before this checkpoint is on both disks, so both nodes forget it. */
    record Retire(long number) implements Signal {}

    /**
     * Answers a {@code Sync} operation.
     *
     * @param sequence the number of that operation
     * @param error the kernel's error number, 0 = the file is on the disk
     */
    record SyncDone(long sequence, int error) implements Signal {}

    /**
     * Answers a {@code Compare} operation.
     *
     * @param sequence the number of that operation
     * @param blocks how many blocks were compared
     * @param differing one bit for each block, the least significant first; 1 = differs
     */
    record Differences(long sequence, int blocks, Bytes differing) implements Signal {}

    /**
     * The secondary asks the primary to compare all files.
     *
     * @param number identifies the request
     */
    record Verify(long number) implements Signal {
        /** This bit of the number asks for a low rate. */
        public static final long SLOW = 1L << 62;
    }

    /**
     * The comparison has ended, and all differences were sent.
     *
     * @param number the number of the request
     * @param files how many files were compared
     * @param bytes how much data they have
     * @param problem why not everything was compared; empty when everything was
     */
    record Verified(long number, long files, long bytes, String problem) implements Signal {}

    /**
     * Tells what the primary waits for from now on, at the beginning of a session and when {@code
     * async} changes.
     *
     * @param onReceipt whether it waits until a change is received; otherwise until it is applied
     */
    record Async(boolean onReceipt) implements Signal {}

    /**
     * The name of a user or group that owns some of the data. Files carry only its number.
     *
     * @param group true for a group, false for a user
     * @param name the name on the primary
     */
    record Owner(boolean group, int number, String name) implements Signal {}

    /** A piece of a log or of a fine map, in the format of its file. */
    record ExtentsPart(Which which, int part, boolean last, Bytes content) implements Signal {
        /**
         * Which log or map a piece belongs to. The positions of the constants are sent: add new
         * ones at the end.
         */
        public enum Which {
            /** What has changed since the nodes were last in sync. */
            CHANGES,
            /** What may be on one disk only. */
            ACTIVITY,
            /** The changed blocks, which are known after an orderly stop. */
            FINE
        }
    }

    /** The stream ends. */
    record Goodbye(Why why, String sentence) implements Signal {
        /** The reasons for an end. Their positions are sent: add new ones at the end. */
        public enum Why {
            /** The stream has ended normally. */
            ENDED,
            /** The handshake was refused. The sentence says why, and both nodes show it. */
            REFUSED,
            /** Nothing has arrived for too long. */
            SILENT,
            /** A change could not be applied, or a frame was damaged. */
            FAILED,
            /** The handshake was refused because the keys of the two nodes differ. */
            OTHER_KEY
        }
    }
}
