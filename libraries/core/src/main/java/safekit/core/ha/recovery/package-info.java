/**
 * Decides how a module with {@code recovery="escalate"} keeps its application running
 * (docs/design/recovery.md). {@link Recovery#step} turns an {@link Observation} into {@link
 * Effect}s, and {@link Withdrawal} keeps a farm's clients away from a failed node. Times are
 * milliseconds since boot.
 */
package safekit.core.ha.recovery;
