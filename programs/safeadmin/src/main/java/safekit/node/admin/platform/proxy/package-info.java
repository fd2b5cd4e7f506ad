/**
 * What safeadmin does for a mirror module while its process does not run, and after a process died
 * (docs/generations.md).
 *
 * <ul>
 *   <li>{@link safekit.node.admin.platform.proxy.ModuleProxy}: stands in on the heartbeat ports
 *   <li>{@link safekit.node.admin.platform.proxy.Leftovers}: takes away what a dead process left
 *   <li>{@link safekit.node.admin.platform.proxy.StoppedModules}: both, for all modules: the {@link
 *       safekit.node.admin.platform.proxy.HeartbeatProxies} and {@link
 *       safekit.node.admin.platform.proxy.Cleaner} of safeadmin
 *   <li>{@link safekit.node.admin.platform.proxy.StoredRecords}: logs and resources, for safeadmin
 * </ul>
 */
package safekit.node.admin.platform.proxy;
