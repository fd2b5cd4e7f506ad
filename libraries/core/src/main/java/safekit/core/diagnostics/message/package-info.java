/**
 * All fixed texts that users, tests and monitoring tools read.
 *
 * <p>A text exists once. Its number never changes and is never used for another text. A test
 * compares all messages with a list that was written by hand.
 *
 * <ul>
 *   <li>{@link Message}: the messages of the module log
 *   <li>{@link LogLine}: one line of the module log
 *   <li>{@link CommandLogLine}: one line of the node's command log
 *   <li>{@link CommandText}: what the {@code safekit} command prints
 *   <li>{@link CalledBy}: who ordered an action, in words
 * </ul>
 *
 * <p>Scripts may search for these texts, so they must not change. A {@code PRINT_EVENT} line gets
 * its text from the code that logs it; search for its words.
 */
package safekit.core.diagnostics.message;
