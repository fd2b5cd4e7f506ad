/**
 * Copies a running server or Docker engine into its module (docs/design/whole-servers.md).
 *
 * <p>{@link ImportPlanner} answers {@code init} before anything changes. {@link ImportFeature}
 * begins each task, and {@link ImportRun} carries out the steps that {@code core/imports} chooses,
 * on a {@link Source} and an {@link OpenImage}. A template with its own script gets {@link
 * ImportScript} instead.
 */
package safekit.node.admin.imports;
