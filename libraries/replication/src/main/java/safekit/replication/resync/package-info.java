/**
 * Brings a returning node up to date while the application keeps running (docs/decisions/016).
 *
 * <p>For example, while node2 is stopped, the application on node1 writes 4 KiB into a file of 1
 * GiB and deletes another file. node1 logs one extent of the first file, and the name of the
 * second. When node2 returns, it sends its own logs, which list what it may have lost. node1
 * examines only what either node has logged: it sends the block that differs, and node2 removes the
 * name. The application's writes meanwhile use the same stream. A write to a range that is being
 * read waits until that range is in the stream, so old data never arrives after new data.
 *
 * <ul>
 *   <li>{@code Resync} exchanges the logs, {@code ResyncPlanner} plans, {@code Copier} walks the
 *       tree, and {@code MovedFiles} replays renames
 *   <li>{@code DirectoryListing} sends names, {@code SmallFiles} small files, and {@code FileCopy}
 *       large ones, in the ranges that {@code ZoneWork} and {@code ZoneSelector} choose
 *   <li>{@code StepRunner} locks what is read and sent, and {@code PendingRequests} tracks the
 *       secondary's answers
 *   <li>{@code ReaderPool} are the threads, throttled by {@code BandwidthLimit}, or by {@code
 *       ResyncPacer} for a busy application
 *   <li>{@code ResyncMeter} and {@code ResyncEstimator} report the progress and the total
 * </ul>
 */
package safekit.replication.resync;
