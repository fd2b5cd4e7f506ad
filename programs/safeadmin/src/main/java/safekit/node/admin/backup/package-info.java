/**
 * Backups of a mirror. {@link FreezeHandlers} serves {@code backup run}, on which {@link
 * ScheduledBackups} builds with {@link BackupWriter}. {@link RestoreHandlers} brings a backup back.
 * Both use {@link Restic}.
 */
@NullMarked
package safekit.node.admin.backup;

import org.jspecify.annotations.NullMarked;
