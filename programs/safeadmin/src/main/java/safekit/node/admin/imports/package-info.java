/**
 * Runs the script {@code import} of a template that copies a running server or engine into its
 * module (docs/design/whole-servers.md).
 */
package safekit.node.admin.imports;
