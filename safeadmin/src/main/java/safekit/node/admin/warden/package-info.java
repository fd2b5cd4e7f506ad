/**
 * What safeadmin does for a mirror module while its process does not run, and after a process died
 * (docs/generations.md).
 *
 * <ul>
 *   <li>{@link safekit.node.admin.warden.ModuleWarden}: stands in on the heartbeat ports
 *   <li>{@link safekit.node.admin.warden.Leftovers}: takes away what a dead process left
 *   <li>{@link safekit.node.admin.warden.NodeWarden}: both, for all modules: the {@link
 *       safekit.node.admin.warden.StandIn} and {@link safekit.node.admin.warden.Cleaner} of
 *       safeadmin
 *   <li>{@link safekit.node.admin.warden.StoredRecords}: logs and resources, for safeadmin
 * </ul>
 */
package safekit.node.admin.warden;
