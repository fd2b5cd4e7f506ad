/**
 * Receives, confirms and applies the primary's changes on the secondary.
 *
 * <ul>
 *   <li>{@code Secondary} (received, applied), {@code Backlog}, {@code ReceiveBuffer}, {@code
 *       OperationRunner}, {@code Applier}, {@code Acknowledger}; {@code UnlockedTree}: files that
 *       somebody locked with chattr
 *   <li>{@code ResyncApplier}: what only a resync sends; {@code FileTable}, {@code ResyncTotals}
 *   <li>{@code TreeComparison}: the secondary's half of a comparison
 *   <li>{@code ObservedTree}, {@code OverwriteListener} and {@code Quarantine} ({@code SubtreeSet},
 *       {@code ManifestNames}): what is kept of what a resync overwrites
 * </ul>
 */
package safekit.replication.secondary;
