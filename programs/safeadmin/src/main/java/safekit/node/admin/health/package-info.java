/**
 * The I/O of {@code safekit healthcheck}; the decisions are in {@link
 * safekit.core.diagnostics.health}.
 *
 * <ul>
 *   <li>{@link LocalFacts} collects the facts of this node.
 *   <li>{@link HealthChecker} asks all nodes of a module for their facts.
 *   <li>{@link HealthMonitor} repeats the check for {@code safekit status}.
 *   <li>{@link BypassMonitor} looks for writes that bypass replication, and {@link BypassRepair}
 *       replicates them.
 * </ul>
 *
 * <p>{@code Bypasses} in {@code safekit.linux.mount} detects those writes. The script {@code
 * private/bin/setids} changes the uids that the check complains about.
 */
package safekit.node.admin.health;
