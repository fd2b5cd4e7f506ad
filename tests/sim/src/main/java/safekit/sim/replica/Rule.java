package safekit.sim.replica;

/** A rule of the protocol. Tests remove each one to show that the simulation notices. */
public enum Rule {
    /** A working copy that another process has fed goes back to the base. */
    ROLL_BACK,
    /** A replica that has restarted does not trust its working copy. */
    FORGET_SOURCE,
    /** A catch-up compares everything if the replica lacks the base. */
    FORGET_MISSING_BASE,
    /** A catch-up waits for the changes that began before its session. */
    DRAIN_BEFORE_CATCH_UP,
    /** A point is requested after the changes that were in progress at its announcement. */
    DRAIN_BEFORE_POINT,
    /** A point is confirmed only when the replica has stored it. */
    AWAIT_STORED,
    /** A point is confirmed after all its changes are in the secondary's stream. */
    DRAIN_BEFORE_CONFIRMATION,
    /** The secondary learns of points. */
    TELL_SECONDARY,
    /** The secondary logs what a resync changes. */
    RECORD_RESYNC,

    // The following rules concern only a history.

    /** A new secondary gets a point as its base, even if nothing has changed. */
    POINT_FOR_NEW_SECONDARY,
    /** Thinning leaves the points that have a name. */
    SPARE_NAMED,
    /** The point from which a patch is made is taken while the mount is held. */
    POINT_WHILE_HELD,
    /** A primary begins no resync while a request or a patch exists. */
    IGNORE_JOIN,
    /** The feed ends before a patch is applied, and catches up afterwards. */
    END_FEED,
    /** What a patch touches is in the extent log before its first piece is applied. */
    LOG_BEFORE_PATCH,
    /** The feed's log records what a patch changes. */
    RECORD_PATCH,
    /** A patch is deleted only when its changes are on the disk. */
    SYNC_PATCH,
    /** A mount applies the patch that an earlier one has left. */
    REPEAT_PATCH,
    /** A node that receives a resync deletes its patch. */
    DISCARD_PATCH
}
