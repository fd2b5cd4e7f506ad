/**
 * Copies single files, whose directories cannot be replicated, to other nodes.
 *
 * <p>{@link FileTransfer} does that once. {@link SyncedFiles} does it after each change, through a
 * {@code FileStore} in one of the module's replicated directories.
 */
@NullMarked
package safekit.node.admin.files;

import org.jspecify.annotations.NullMarked;
