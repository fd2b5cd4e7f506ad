/**
 * The checkers of a module: what they ask, how often, and by which threads. {@code
 * safekit.core.checker} decides when they run, and the failover rules decide what follows from a
 * result.
 *
 * <p>Each checker has a thread of its own and its limit of time, names included, so none holds up
 * another one. A result counts only for the window in which it was asked for.
 *
 * <ul>
 *   <li>{@link safekit.node.module.check.Checkers}: the entry
 *   <li>{@code RepeatedProbe}: one probe, again and again; {@code CustomProgram}: a custom checker
 *   <li>{@code TcpProbe}, {@code PingProbe}, {@code InterfaceProbes}, {@code ModuleProbe}: the
 *       probes
 *   <li>{@link safekit.node.module.check.Witnesses}: the split-brain witnesses, asked afresh
 *   <li>{@code Host}: addresses of names while the name service hangs or fails
 * </ul>
 */
package safekit.node.module.check;
