/**
 * {@link Supervisor} starts, watches, restarts and adopts the module processes. {@link ModuleCalls}
 * sends them requests, and {@link BootStarts} starts them at boot. A module has at most one
 * process, and has a heartbeat proxy exactly while it has none.
 */
package safekit.node.admin.platform.supervision;
