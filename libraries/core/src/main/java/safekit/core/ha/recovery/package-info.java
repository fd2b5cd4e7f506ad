/**
 * Decides how a module with {@code recovery="escalate"} keeps its application running
 * (docs/manual/recovery.md). {@link Diagnosis} tells a failure from a slow start or overload,
 * {@link Recovery} chooses between a restart and a failover, and {@link Withdrawal} keeps a farm's
 * clients away from a failed node. Times are milliseconds of a monotonic clock.
 */
package safekit.core.ha.recovery;
