/**
 * The differences between two recovery points, as a file (docs/design/history.md). {@code
 * PointComparison} finds them in a store, {@code PatchFormat} writes and reads them, and {@code
 * Patch} applies them to the replicated directories.
 */
@NullMarked
package safekit.replication.patch;

import org.jspecify.annotations.NullMarked;
