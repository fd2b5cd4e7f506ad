/**
 * The handlers of the operations that show status, states, resources, logs and processes, and of
 * this node's part in an upgrade.
 */
package safekit.node.admin.monitoring;
