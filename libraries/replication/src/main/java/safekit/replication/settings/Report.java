package safekit.replication.settings;

import safekit.core.protocol.wire.Signal;
import safekit.core.replication.Path;

/**
 * Receives what the replication reports to the user. Its methods are called on the replication's
 * threads.
 */
public interface Report {
    /** Called on the primary when a resync begins with this directory. */
    void updating(int directory);

    /** Called on the primary when a resync has sent everything. */
    void copied(Sent sent);

    /** Called on the secondary when a resync is complete here. */
    void received(Statistics statistics);

    /** Whether {@link #brought} is called for each file that receives data. */
    default boolean detailed() {
        return false;
    }

    /** Called on the secondary when the first data of this file arrive. */
    default void brought(Path file) {}

    /**
     * Called when a connection failed because the keys of the nodes differ, but at most once a
     * minute.
     */
    default void otherKey() {}

    /** Called on the secondary when the uid or gid of a file belongs to another account here. */
    default void otherOwner(Signal.Owner owner, String here) {}

    /**
     * Called when a resync cannot continue, or when the secondary cannot apply a change, because of
     * something on this node.
     */
    default void cannotReplicate(String why) {}

    /** Writes a sentence to the internal trace. */
    void note(String sentence);

    /** Logs a warning for administrators. */
    void warn(String sentence);

    /** The path of a replicated directory. */
    String path(int directory);

    /**
     * What a resync has sent, as the primary counts it.
     *
     * @param bytes bytes of data that was sent
     * @param files files of which data was sent
     * @param compared bytes of data that were compared by their digests, counted once
     * @param everything whether all was compared, not only what the logs list
     */
    record Sent(long bytes, long files, long compared, boolean everything) {}

    /**
     * What a resync has brought, as the secondary counts it.
     *
     * @param bytes bytes of data that was sent
     * @param files files of which data was sent
     * @param seconds how long it took
     */
    record Statistics(long bytes, long files, double seconds) {}
}
