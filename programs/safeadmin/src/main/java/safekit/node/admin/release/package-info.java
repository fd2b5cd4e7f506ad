/**
 * {@code safekit module release}: {@code ReleaseRun} coordinates the nodes, and {@code
 * ReleaseFeature} does the part of each.
 */
package safekit.node.admin.release;
