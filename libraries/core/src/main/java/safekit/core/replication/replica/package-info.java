/**
 * The decisions about a replica, the asynchronous third copy of a mirror (docs/design/replica.md).
 */
@NullMarked
package safekit.core.replication.replica;

import org.jspecify.annotations.NullMarked;
