/** Keeps the steps, output and outcome of actions, independently of their callers' connections. */
package safekit.node.admin.platform.job;
