/**
 * What a running module reports: its log and its resources.
 *
 * <ul>
 *   <li>{@link safekit.node.module.report.Journal}: the log, with the cause of each line.
 *   <li>{@link safekit.node.module.report.ResourceBoard}: the resources; the other classes show
 *       figures in them.
 * </ul>
 */
package safekit.node.module.report;
