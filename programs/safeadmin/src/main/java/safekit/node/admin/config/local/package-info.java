/**
 * Checks and activates a configuration on this node. {@code Configurator} coordinates that with the
 * module's process, and {@code Configuration} handles the files.
 */
package safekit.node.admin.config.local;
