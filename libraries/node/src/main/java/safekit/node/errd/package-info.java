/**
 * Watches the processes and services that a module needs (docs/manual/processes.md).
 *
 * <ul>
 *   <li>{@link safekit.node.errd.ProcessMonitor}: what a module monitors, and what it means
 *   <li>{@link safekit.node.errd.ProcessFilter}: which processes an element or a command means
 *   <li>{@link safekit.node.errd.LookAlikes}: which of those belong to other accounts
 *   <li>{@link safekit.node.errd.ModuleServices}: the services of a module, each a {@link
 *       safekit.node.errd.ResolvedService} with its systemd units
 *   <li>{@code Polls}: schedules the checks, each of which yields an {@code Observation}; {@code
 *       Subscription}: requests an early check when a process exits or a unit stops
 * </ul>
 *
 * What is decided lies in {@link safekit.core.ha.checker}.
 *
 * <p>{@code MonitoredProcesses} in {@code safekit.node.module} acts on the results, and {@code
 * ApplicationCheck} reports them to {@code safekit status}. {@code ScriptServices} in {@code
 * safekit.node.script} gives scripts the variable SERVICES.
 */
@NullMarked
package safekit.node.errd;

import org.jspecify.annotations.NullMarked;
