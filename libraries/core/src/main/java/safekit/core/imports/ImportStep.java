package safekit.core.imports;

/** What safeadmin does for an {@link Import}. Each step can be repeated after a failure. */
public enum ImportStep {
    /** Fails if the module's directory has an image. */
    CHECK_DIRECTORY,
    /** Writes {@link Import#record} to the disk. */
    SAVE,
    /** Deletes the record. */
    FORGET,

    /** Creates the image if necessary, and mounts it until it is closed or the task ends. */
    OPEN_IMAGE,
    /** Reports {@link Import.Event.Marked} if the image has the mark of {@link #MARK_IMAGE}. */
    READ_MARK,
    /** Always fails, because the image has been in use. */
    REFUSE_IMAGE,
    /** Returns the image's free space to its volume. */
    TRIM_IMAGE,
    /** Unmounts the image. */
    CLOSE_IMAGE,
    /** Marks the image as complete. No node runs the application from an image without the mark. */
    MARK_IMAGE,
    /** Deletes the image. */
    DISCARD_IMAGE,

    /** Finds out which files are copied, and which units are stopped. */
    SURVEY,
    /** Syncs the source's file systems, and reports its {@link Import.Event.Clock}. */
    SYNC_SOURCE,
    /** Copies the {@link Import.Pass} while the source runs, and syncs the image. */
    COPY_RUNNING,
    /** The same for the stopped source, so every error counts. */
    COPY_STOPPED,
    /** Makes the copy fit for the module, and syncs the image. The next pass undoes that. */
    ADAPT_COPY,
    /**
     * Starts the copy in a sandbox, and fails if it differs from the source. It changes no file.
     */
    REHEARSE,

    /** Begins a lease, during which the source's units cannot start. safeadmin renews it. */
    HOLD,
    /** Stops the source's units. This is where the outage begins. */
    STOP_SOURCE,
    /**
     * Removes the source's addresses from its node until the lease ends or the node reboots. Fails
     * unless the other node still answers.
     */
    WITHDRAW_ADDRESS,
    /** Renews the lease for the last time, and allows the commit. Fails if the lease has ended. */
    CONFIRM,
    /**
     * Creates the one file that blocks the source's units for good, and reports {@link
     * Import.Event.Retired}. Fails unless a confirmed lease still runs.
     */
    COMMIT,
    /**
     * Reports {@link Import.Event.Retired} if the source has committed. Otherwise ends the lease,
     * which starts its units again.
     */
    SETTLE,
    /** Removes the source's addresses from its node for good. */
    GIVE_UP_ADDRESS,
    /** Powers a retired machine off, so that it gives up its address. */
    POWER_OFF,
    /** Starts the module, as primary if it has never run. Does nothing if it is starting. */
    START_MODULE
}
