/**
 * What a node keeps on its disk: the log and the resources of each module, its generation record
 * (docs/generations.md, section 2), the commands of the node, and small values.
 *
 * <p>Invariants: writing a line never blocks a decision and never fails it: a queue that is full or
 * a database that cannot be written costs lines, which are counted. The generation record is the
 * opposite: its write returns only when it is on the disk, and an error ends the process.
 *
 * <ul>
 *   <li>{@link safekit.node.store.Database}: one SQLite file with its writing thread
 *   <li>{@link safekit.node.store.Sqlite}: connections and the journal mode
 *   <li>{@link safekit.node.store.ModuleLog}, {@link safekit.node.store.LogEntry}: the module log
 *   <li>{@link safekit.node.store.ResourceStore}: resources and their history
 *   <li>{@link safekit.node.store.CommandLog}: commands of the node
 *   <li>{@link safekit.node.store.GenerationFile}: the durable generation record
 *   <li>{@link safekit.node.store.StoredValues}: a few durable values in a text file
 *   <li>{@link safekit.node.store.Dates}: microseconds to local time
 *   <li>{@link safekit.node.store.SqliteLibrary}: where its native code is
 * </ul>
 */
package safekit.node.store;
