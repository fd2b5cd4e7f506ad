/**
 * The handlers that start, stop and switch over modules, wait for their states, change their
 * switches, and support planned maintenance.
 */
package safekit.node.admin.control;
