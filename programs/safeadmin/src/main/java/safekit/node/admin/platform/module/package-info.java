/**
 * The modules of this node: installing a {@code .safe} file and making its configuration the active
 * one. A failure never leaves half a module.
 *
 * <ul>
 *   <li>{@link safekit.node.admin.platform.module.Modules}: which modules are installed, their ids.
 *   <li>{@link safekit.node.admin.config.archive.ModuleArchive}: {@code .safe} files, which are
 *       zips.
 *   <li>{@link safekit.node.admin.config.archive.Installation}: install, uninstall.
 *   <li>{@link safekit.node.admin.config.archive.Templates}: the files that can be installed by
 *       name.
 *   <li>{@link safekit.node.admin.platform.module.EditableFiles}: reads and writes single files.
 *   <li>{@link safekit.node.admin.config.local.Configuration}: config, confcheck, confinfo,
 *       deconfig; {@link safekit.node.admin.config.local.CheckedConfiguration} is the checked
 *       result of reading userconfig.xml.
 *   <li>{@link safekit.node.admin.platform.module.FreedDirectories}: what config, deconfig and
 *       uninstall do with directories that are no longer replicated.
 *   <li>{@link safekit.node.admin.platform.module.ActiveTree}: swaps the active configuration in
 *       one step.
 *   <li>{@link safekit.node.admin.platform.module.CommandScript}: scripts that belong to commands.
 *   <li>{@link safekit.node.admin.platform.module.ConfigSignature}: says whether two configurations
 *       are the same.
 * </ul>
 */
package safekit.node.admin.platform.module;
