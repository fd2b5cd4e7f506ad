/**
 * The commands that start, stop and switch over modules, wait for their states, and change their
 * switches. {@code NodeControl} does so on any node, for other features too.
 */
package safekit.node.admin.control;
