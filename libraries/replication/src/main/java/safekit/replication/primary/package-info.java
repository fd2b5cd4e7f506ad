/**
 * Replicates the application's changes on the primary, from the call of the file system to the
 * answer of the secondary. docs/design/write-path.md follows a write through it.
 *
 * <ul>
 *   <li>{@code PrimarySink}, {@code Primary} (called by the file system), {@code ChangeTranslator}
 *   <li>{@code Sender}: the order of everything that is sent, with {@code OperationsInFlight} (what
 *       is in flight), {@code ChangeLocks} (what excludes each other), {@code KnownFiles} (files
 *       that the secondary knows), {@code ReplyBatch}
 *   <li>{@code ChangeLog}, {@code FileChange}, {@code ChangeRecords}: what is logged before it is
 *       changed
 * </ul>
 */
package safekit.replication.primary;
