/**
 * The daemon safeadmin, which runs once on each node. {@link safekit.node.admin.Main} starts it,
 * and {@link safekit.node.admin.platform.Daemon} and {@code HandlerSetup} connect the packages
 * below:
 *
 * <ul>
 *   <li>{@code operation}, {@code job} and {@code handler} carry out the operations of the catalog,
 *       with the shared parts in {@code context}.
 *   <li>{@code link} connects the daemons of a cluster, and {@code event} publishes their changes.
 *   <li>{@code configure} and {@code install} manage a module's files, and {@code delivery} brings
 *       them to other nodes. {@code topology} changes the cluster, and {@code init} creates a first
 *       module.
 *   <li>{@code health}, {@code volume} and {@code maintenance} run in the background.
 *   <li>{@code table} holds what the nodes report to each other about their modules.
 *   <li>{@code supervision} starts, watches, restarts and adopts module processes.
 *   <li>{@code proxy} stands in for a stopped module and cleans up after a crashed one.
 * </ul>
 */
package safekit.node.admin;
