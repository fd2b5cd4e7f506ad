/**
 * The arbiter: {@link LockStore} keeps the locks of mirrors that run on other nodes, each as a
 * {@link StoredLock}.
 */
package safekit.node.admin.arbiter;
