/**
 * The module tables that the nodes of the cluster exchange ({@link
 * safekit.core.ha.farm.MemberTable}).
 *
 * <ul>
 *   <li>{@link KnownNodes}: the tables of all nodes, and where they differ.
 *   <li>{@link MirrorPairs}: which two nodes each mirror has.
 *   <li>{@link ModuleConditions}: what this node publishes for {@code safekit status}.
 * </ul>
 */
package safekit.node.admin.platform.table;
