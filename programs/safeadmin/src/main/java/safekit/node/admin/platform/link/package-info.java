/**
 * The transport between the daemons of a cluster (docs/protocol/orders.md). {@link LinkListener}
 * accepts requests from other nodes, {@link NodeClient} sends requests to them, and {@link
 * NodeForwarder} relays a command with {@code -H}. {@link JobLauncher} sends scheduled requests to
 * this node.
 */
package safekit.node.admin.platform.link;
