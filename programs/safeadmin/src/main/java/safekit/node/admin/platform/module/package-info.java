/**
 * The files of this node's modules, and the scripts that safeadmin runs for them. {@code Modules}
 * lists them, and {@code ActiveTree} replaces an active configuration atomically.
 */
package safekit.node.admin.platform.module;
