/**
 * Installs modules, and takes a configuration from an edited file to all nodes: {@code change}
 * plans the restarts, {@code delivery} reaches all nodes or none, and {@code local} applies it on
 * each (docs/design/configuration.md).
 */
package safekit.node.admin.config;
