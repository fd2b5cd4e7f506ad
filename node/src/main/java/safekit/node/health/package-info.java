/**
 * The I/O of {@code safekit healthcheck}; the decisions are in {@link safekit.core.health}.
 *
 * <ul>
 *   <li>{@link safekit.node.health.LocalFacts} collects the facts of this node.
 *   <li>{@link safekit.node.health.HealthChecker} asks all nodes of a module for their facts.
 *   <li>{@link safekit.node.health.HealthMonitor} repeats the check for {@code safekit status}.
 *   <li>{@link safekit.node.health.BypassMonitor} looks for writes that bypass replication.
 * </ul>
 */
package safekit.node.health;
