/**
 * Installs and configures modules on this node while safeadmin supervises them: the install lock,
 * module ids and the firewall. The files themselves are handled by {@link
 * safekit.node.admin.install}.
 */
package safekit.node.admin.config.local;
