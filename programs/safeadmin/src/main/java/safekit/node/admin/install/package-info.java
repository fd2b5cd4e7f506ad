/**
 * The modules of this node: installing a {@code .safe} file and making its configuration the active
 * one. A failure never leaves half a module.
 *
 * <ul>
 *   <li>{@link safekit.node.admin.install.Modules}: which modules are installed, their ids.
 *   <li>{@link safekit.node.admin.install.ModuleArchive}: {@code .safe} files, which are zips.
 *   <li>{@link safekit.node.admin.install.Installation}: install, uninstall.
 *   <li>{@link safekit.node.admin.install.Templates}: the files that can be installed by name.
 *   <li>{@link safekit.node.admin.install.EditableFiles}: reads and writes single files.
 *   <li>{@link safekit.node.admin.install.Configuration}: config, confcheck, confinfo, deconfig;
 *       {@link safekit.node.admin.install.CheckedConfiguration} is the checked result of reading
 *       userconfig.xml.
 *   <li>{@link safekit.node.admin.install.FreedDirectories}: what config, deconfig and uninstall do
 *       with directories that are no longer replicated.
 *   <li>{@link safekit.node.admin.install.ActiveTree}: swaps the active configuration in one step.
 *   <li>{@link safekit.node.admin.install.CommandScript}: scripts that belong to commands.
 *   <li>{@link safekit.node.admin.install.ConfigSignature}: says whether two configurations are the
 *       same.
 * </ul>
 */
package safekit.node.admin.install;
