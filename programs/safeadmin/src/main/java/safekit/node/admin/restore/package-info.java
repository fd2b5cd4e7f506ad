/**
 * Replaces the data of a mirror with an earlier state, for backups and replicas. {@code Restore}
 * has the plan and the steps, {@code RestoreFiles} handles the files in a {@code WorkDirectory},
 * and {@code RestoreMarks} survives a crash.
 */
@NullMarked
package safekit.node.admin.restore;

import org.jspecify.annotations.NullMarked;
