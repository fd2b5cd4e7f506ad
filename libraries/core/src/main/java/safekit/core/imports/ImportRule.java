package safekit.core.imports;

/** The rules of an import. The simulation removes each of them to show what it prevents. */
public enum ImportRule {
    /** A node that has neither run the module nor has its image cannot become primary. */
    EMPTY_NODE_IS_REFUSED,
    /** The record outlasts the source, until the module starts its application. */
    PENDING_UNTIL_STARTED,
    /** The first copy refuses a directory with an image, which its cleanup would delete. */
    EXISTING_IMAGE_IS_KEPT,
    /** A source that the module can start beside is retired only when the module has started. */
    COMMIT_IS_LATE,
    /** A source whose address or directories the module needs is retired before that start. */
    COMMIT_IS_EARLY,
    /** Until the commit, a node removes the source's address only for the time of the hold. */
    ADDRESS_RETURNS,
    /** The record says that a commit is possible before the source is put on hold. */
    CUTOVER_IS_RECORDED,
    /** A pass copies each file that has changed since the last one, whatever its size and time. */
    CHANGED_FILES_ARE_COPIED,
    /** After a power failure with the image mounted, all files are copied again. */
    POWER_FAILURE_VOIDS_THE_COPY
}
