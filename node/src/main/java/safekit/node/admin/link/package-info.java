/**
 * Connects the daemons of a cluster, so that one command acts on several nodes. {@link
 * safekit.node.admin.link.LinkServer} answers the other daemons, {@link
 * safekit.node.admin.link.OtherNodes} reaches them, and {@link
 * safekit.node.admin.link.LinkConnection} is one end of a connection (docs/protocol/orders.md).
 */
package safekit.node.admin.link;
