/**
 * Changes the nodes and networks of the cluster: adds a node, applies a cluster.xml on all nodes or
 * on none, and finishes a change that was interrupted (docs/protocol/orders.md).
 */
package safekit.node.admin.cluster;
