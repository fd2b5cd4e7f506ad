/**
 * The checkers of a module: how often their probes run, and by which threads. {@code
 * safekit.core.ha.checker} decides when they run, and the failover rules decide what follows from a
 * result.
 *
 * <p>Each checker has its own thread and its limit of time, names included, so none holds up
 * another one. A result counts only for the window in which it was asked for.
 *
 * <ul>
 *   <li>{@link safekit.node.module.check.Checkers}: the entry
 *   <li>{@code RepeatedProbe}: one probe, repeatedly; {@code CustomProgram}: a custom checker
 * </ul>
 */
package safekit.node.module.check;
