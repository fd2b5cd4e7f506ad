/**
 * Encrypts and authenticates the requests between the daemons of a cluster
 * (docs/protocol/orders.md). The messages themselves are those of {@code
 * safekit.core.protocol.local}.
 */
package safekit.core.protocol.link;
