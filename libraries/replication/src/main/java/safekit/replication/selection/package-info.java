/**
 * Decides what of a replicated directory is replicated (docs/decisions/014). If {@code Exclusions}
 * name something, {@code Selection} puts a {@code FilteredTree} before the tree and a {@code
 * FilteringSink} before the primary. If ACLs are not replicated, it puts {@code LocalAclTree} and
 * {@code LocalAclSink} there.
 */
package safekit.replication.selection;
