/**
 * Reports data that an application writes outside its replicated directories.
 *
 * <p>{@link CoverageMonitor} collects the files that an {@code Application} has open and its {@code
 * ClosedFiles}. {@code safekit.core.replication.coverage} decides which of them matter, and {@code
 * Findings} keeps those.
 *
 * <p>{@link ComparisonMonitor} does the same for what it only reads: a {@code FileSurvey} finds
 * those files, and {@code StandbyFiles} compares them. {@code NodeFiles} has the rest of the node.
 *
 * <p>{@code init} and the health check use the same classes, with {@link Declarations} for what
 * units declare and {@link Packages} for what packages supply.
 */
package safekit.node.admin.coverage;
