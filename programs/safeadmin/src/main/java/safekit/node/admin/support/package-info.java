/**
 * Dumps, snapshots and saved logs (docs/manual/support.md).
 *
 * <p>They are made by the <i>collector</i>, a short-lived process ({@link Main}) that the {@code
 * safekit} command or safeadmin ({@link SupportFeature}) starts for one request. A thread that
 * hangs on a disk therefore never stays in safeadmin, and the collector works while safeadmin is
 * dead.
 *
 * <p>{@code Dump} lists what is collected, and {@code DumpFiles} runs those tasks with a deadline
 * and masks what they return. Everything is held in memory, because the disk may be frozen or full.
 * {@code Snapshot} combines the dumps and configurations of all nodes.
 */
package safekit.node.admin.support;
