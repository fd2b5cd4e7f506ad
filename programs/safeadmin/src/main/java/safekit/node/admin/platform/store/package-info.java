/** The cluster-wide store: {@code SharedEntries} keeps named values the same on all nodes. */
package safekit.node.admin.platform.store;
