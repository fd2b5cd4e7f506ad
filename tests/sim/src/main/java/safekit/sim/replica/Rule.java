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
    RECORD_RESYNC
}
