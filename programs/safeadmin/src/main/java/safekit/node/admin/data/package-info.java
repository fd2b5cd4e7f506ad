/** The commands for resyncs, verification, write protection, quarantines and images. */
package safekit.node.admin.data;
