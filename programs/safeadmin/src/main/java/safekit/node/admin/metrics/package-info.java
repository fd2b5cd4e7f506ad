/** The Prometheus metrics of this node. */
package safekit.node.admin.metrics;
