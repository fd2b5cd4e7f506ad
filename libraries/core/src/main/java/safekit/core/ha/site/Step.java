package safekit.core.ha.site;

import org.jspecify.annotations.Nullable;
import safekit.core.replication.replica.Promotion;

/**
 * One step of a {@link Move}. Each can be repeated, so a command that was interrupted is run again.
 *
 * @param node the node of the pair that it concerns, or empty
 * @param promotion what it records; null ends the promotion
 */
public record Step(Action action, String node, @Nullable Promotion promotion) {
    /** A node of the pair runs those that name one. The replica runs the others. */
    public enum Action {
        /** Runs the application in a sandbox, where the replica can do that. */
        TEST_START,
        /** Installs and configures the module of the replica. */
        CONFIGURE_SITE,
        STOP_RECEIVING,
        /** Makes the recorded recovery point writable, unless that was done before. */
        PROMOTE_DATA,
        START_SITE,
        /** Mounts the data without the application, unless that is running. */
        SERVE_SITE,
        /** Turns the promoted data into a recovery point that does not expire. */
        DEMOTE,

        /** Has the node run {@link Move#plannedMove}. */
        PLANNED_MOVE,
        /** Stops the node's module, and lets it receive the replica's data. */
        RECEIVE,
        /** Sends the data to the node until it is up to date. */
        CATCH_UP,
        END_FEED,
        /** Stops the owner's module, and fails unless the other site has all its data then. */
        STOP_FLUSHED,
        /** Fails if the node had a secondary when it stopped, because that one takes over. */
        VERIFY_SOLE,
        /** Fails unless the node's directories are those that have received the data. */
        VERIFY_RECEIVED,

        RECORD,
        /** Records the promotion while the module is stopped and has not run since the flush. */
        RECORD_FLUSHED,
        /** Records that the node has the only copy. Without a node, it ends that record. */
        RECORD_SOLE_COPY,
        /** Exchanges the records with all nodes, and fails unless this one is among them. */
        EXCHANGE,
        /** Passes the records to the nodes and the arbiter that can be reached. */
        ANNOUNCE,

        STOP,
        START,
        PRIM,
        PRIMFORCE,
        /** Marks the node's data as incomplete. */
        INVALIDATE,
        RESYNC,
        AWAIT_ALONE,
        /** Waits until the application passes its checks, on the replica if there is no node. */
        AWAIT_APPLICATION,
        /** Waits a moment for the node to run {@link Move#rejoin}. It never fails. */
        AWAIT_REJOIN,
        /** Ends with {@link Move.Event.Seen}. */
        LOOK,

        /** Nothing has been stopped yet. Several modules wait for each other here. */
        PREPARED,
        /** The other site owns the application, and nothing is undone any more. */
        HANDED_OVER
    }

    static Step here(Action action) {
        return on("", action);
    }

    static Step on(String node, Action action) {
        return new Step(action, node, null);
    }

    static Step recording(Action action, @Nullable Promotion promotion) {
        return new Step(action, "", promotion);
    }
}
