/**
 * How safeadmin looks after the module processes of this node.
 *
 * <ul>
 *   <li>{@link safekit.node.admin.platform.supervision.Supervisor}: starts, watches, restarts and
 *       adopts them; {@link safekit.node.admin.platform.supervision.SupervisedProcess}: one of
 *       them; {@link safekit.node.admin.platform.supervision.Launcher}: how it is started.
 *   <li>{@code LifeCheck}: notices when one hangs; {@code RestartBackoff}: when a dead one starts
 *       again.
 *   <li>{@link safekit.node.admin.platform.supervision.ModuleCalls}, {@link
 *       safekit.node.admin.platform.supervision.ModuleStates}: what they are asked.
 *   <li>{@link safekit.node.admin.platform.supervision.BootStarts}: which start with the machine.
 * </ul>
 *
 * Invariant: at most one process per module runs, and {@link
 * safekit.node.admin.platform.proxy.HeartbeatProxies} speaks for a module exactly while none does.
 */
package safekit.node.admin.platform.supervision;
