/**
 * The daemon safeadmin, which runs once on each node.
 *
 * <ul>
 *   <li>{@link safekit.node.admin.Main}: starts it; {@link safekit.node.admin.Daemon}: connects its
 *       parts; {@code PublicSight}: what the web pages may show.
 *   <li>{@code safekit.node.admin.command}: what it does when somebody types {@code safekit ...}.
 *   <li>{@code safekit.node.admin.table}: what the nodes tell each other of their modules.
 *   <li>{@code safekit.node.admin.supervision}: the module processes: start, watch, restart, adopt.
 *   <li>{@code safekit.node.admin.warden}: speaks for a stopped module, and cleans up after a dead
 *       one.
 * </ul>
 *
 * Each of them uses only those below it.
 */
package safekit.node.admin;
