package safekit.replication.replica;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.wire.ReplicaSignal;
import safekit.replication.quarantine.QuarantineRequest;
import safekit.replication.tree.TreeAccess;

/**
 * Where a {@link ReplicaReceiver} puts what it receives. The message of a failure is shown to the
 * administrator.
 */
public interface Destination {
    /**
     * The directories for one session, which closes them.
     *
     * @param isIncremental whether the offering node's log covers all their differences
     * @param quarantine where to save what the catch-up overwrites
     */
    @SuppressWarnings("exports") // Other parts get it from ReplicatedDirectories.
    record Copy(
            TreeAccess tree,
            Closeable directories,
            boolean isIncremental,
            Optional<QuarantineRequest> quarantine) {}

    /** Called when the previous session has stopped writing. */
    Copy open(ReplicaSignal.Offer offer) throws IOException;

    /**
     * Called when a change could not be applied or synced, so the next session must not build on
     * the files.
     */
    void distrust();

    /** Called at a recovery point. The files are synced, and nothing changes them meanwhile. */
    default void store(ReplicaSignal.Point point, Bytes configuration) throws IOException {}

    /** Called every second, on another thread. A failure ends the session. */
    default void requireSpace() throws IOException {}

    /** The most that the name and value of an extended attribute may have together. */
    default int maxAttributeBytes() {
        return Integer.MAX_VALUE;
    }

    /** Called for each larger attribute, which is left out. */
    default void skipped(String path, String attribute) throws IOException {}
}
