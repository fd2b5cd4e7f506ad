/** {@code .safe} files: templates, their installation, and the history of configurations. */
package safekit.node.admin.config.archive;
