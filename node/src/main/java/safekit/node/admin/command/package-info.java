/**
 * The commands that safeadmin answers.
 *
 * <ul>
 *   <li>{@link safekit.node.admin.command.Commands}: finds the command for a request; {@code
 *       Invocation}: one call.
 *   <li>{@code *Verbs}, {@code *Verb}: what the commands do, by subject.
 * </ul>
 */
package safekit.node.admin.command;
