/**
 * The services on which the features of safeadmin build. {@code Daemon} connects them, and calls
 * each {@code Feature}.
 */
package safekit.node.admin.platform;
