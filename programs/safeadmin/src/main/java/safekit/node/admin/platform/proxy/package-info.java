/**
 * Acts for mirrors that have no process (docs/generations.md). In {@link StoppedModules}, a {@link
 * ModuleProxy} sends their heartbeats, and {@link Leftovers} cleans up after a crash.
 */
package safekit.node.admin.platform.proxy;
