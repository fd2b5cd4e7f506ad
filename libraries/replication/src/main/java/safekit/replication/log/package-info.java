/**
 * Stores extent logs and fine maps in files, and resolves logged files to paths, because the peer
 * does not know this node's file ids.
 */
package safekit.replication.log;
