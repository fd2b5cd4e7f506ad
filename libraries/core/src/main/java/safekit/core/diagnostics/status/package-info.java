/**
 * Answers {@code safekit status}. Each node reports the {@link Condition} of its modules. {@link
 * StatusEvaluator} derives from them where each module is active, whether the data is safe, what is
 * wrong and which command to type next. {@link Verdict} prints that for people.
 */
package safekit.core.diagnostics.status;
