/** Checks that the replicated directories of a stopped module are on the right volumes. */
package safekit.node.admin.volume;
