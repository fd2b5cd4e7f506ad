/**
 * Checks that the replicated directories of a stopped module are on the right volumes.
 *
 * <p>{@code safekit.core.replication.volume} decides. In {@code supervision}, {@code
 * StartConditions} refuses the start and {@code VolumeWatch} reports the problem.
 */
package safekit.node.admin.platform.volume;
