/**
 * Backups of a mirror. {@link FreezeHandlers} serves {@code backup run}, on which {@link
 * ScheduledBackups} builds with {@link Restic}. {@link Restore} brings a backup back.
 */
@NullMarked
package safekit.node.admin.backup;

import org.jspecify.annotations.NullMarked;
