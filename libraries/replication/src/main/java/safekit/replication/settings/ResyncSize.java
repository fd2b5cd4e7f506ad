package safekit.replication.settings;

/**
 * How much data a resync would have to examine, if it began now.
 *
 * @param done whether it is counted
 * @param everything whether the logs do not say what differs
 * @param files regular files
 * @param bytes of their data
 * @param problem why it could not be counted, or empty
 */
public record ResyncSize(boolean done, boolean everything, long files, long bytes, String problem) {
    /** Not counted yet. */
    public static final ResyncSize UNKNOWN = new ResyncSize(false, false, 0, 0, "");
}
