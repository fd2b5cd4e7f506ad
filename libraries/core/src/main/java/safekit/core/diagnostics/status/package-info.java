/**
 * Answers {@code safekit status}. Each node tells the {@link Condition} of its modules. {@link
 * StatusEvaluator} looks at all of them and says who serves, whether the data is safe, what is
 * wrong and which command to type next. {@link Verdict} prints that for people.
 */
package safekit.core.diagnostics.status;
