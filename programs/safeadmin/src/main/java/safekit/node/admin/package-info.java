/**
 * The daemon safeadmin, which runs once on each node. {@code platform} has its shared services.
 * Every other package is a feature, and has one entry in {@code Features}.
 */
package safekit.node.admin;
