/**
 * The module tables that the nodes of the cluster exchange ({@link
 * safekit.core.ha.farm.MemberTable}).
 *
 * <ul>
 *   <li>{@link safekit.node.admin.platform.table.KnownNodes}: the tables of all nodes, and where
 *       they differ.
 *   <li>{@link safekit.node.admin.platform.table.MirrorPairs}: which two nodes each mirror has.
 *   <li>{@link safekit.node.admin.platform.table.ModuleConditions}: what this node publishes for
 *       {@code safekit status}.
 * </ul>
 */
package safekit.node.admin.platform.table;
