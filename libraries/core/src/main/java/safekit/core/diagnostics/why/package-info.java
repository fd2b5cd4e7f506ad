/**
 * Answers {@code safekit why}: what led to a state of a module, in plain sentences. Lines of the
 * module log that follow from one cause have the same number. {@link Chain} puts them together, and
 * {@code Sentences} words them. {@link Ending} and {@link StartLog} find the one reason that a
 * command tells when a module has stopped.
 *
 * <p>{@code Journal} in {@code safekit.node.module.report} assigns the numbers.
 */
package safekit.core.diagnostics.why;
