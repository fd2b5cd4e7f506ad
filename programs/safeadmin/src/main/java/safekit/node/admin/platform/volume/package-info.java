/**
 * Checks that the replicated directories of a stopped module are on the right volumes.
 *
 * <p>{@code safekit.core.replication.volume} decides. In {@code supervision}, {@code
 * StartConditions} refuses the start and {@code VolumeWatch} reports the problem.
 *
 * <p>{@code RestoreTarget} prepares a directory outside the replicated ones for restored files.
 */
package safekit.node.admin.platform.volume;
