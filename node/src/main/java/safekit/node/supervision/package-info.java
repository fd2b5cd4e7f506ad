/**
 * How safeadmin looks after the module processes of this node.
 *
 * <ul>
 *   <li>{@link safekit.node.supervision.Supervisor}: starts, watches, restarts and adopts them;
 *       {@link safekit.node.supervision.SupervisedProcess}: one of them; {@link
 *       safekit.node.supervision.Launcher}: how it is started.
 *   <li>{@code LifeCheck}: notices when one hangs; {@code RestartPauses}: when a dead one starts
 *       again.
 *   <li>{@link safekit.node.supervision.ModuleCalls}, {@link
 *       safekit.node.supervision.ModuleStates}: what they are asked.
 *   <li>{@link safekit.node.supervision.BootStarts}: which start with the machine.
 * </ul>
 *
 * Invariant: at most one process per module runs, and {@link safekit.node.warden.StandIn} speaks
 * for a module exactly while none does.
 */
package safekit.node.supervision;
