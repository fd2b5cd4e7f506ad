/**
 * The directory below the mount. {@link safekit.linux.file.LowerTree} reaches it through a
 * descriptor that was opened before the mount, and is used by the FUSE server on the primary and by
 * the receiver of the replication on the secondary.
 *
 * <p>Files are named by {@link safekit.linux.file.InodeId}; {@link safekit.linux.file.HandleFormat}
 * makes the kernel's file handle from it, so a file need not stay open to be found again; {@code
 * OpenDirectories} keeps the few directories in which names were used last (docs/decisions/020).
 * {@link safekit.linux.file.FileStatus} holds attributes, {@link safekit.linux.file.LowerFile}
 * changes an open file, {@link safekit.linux.file.FileFlags} lifts the flags that forbid to change
 * one, {@link safekit.linux.file.DirectoryEntries} lists a directory. Names are bytes. Results are
 * 0, a descriptor or a length, or the negated errno.
 *
 * <p>{@link safekit.linux.file.PinnedPath} opens a path that an account other than root can change.
 *
 * <p>{@link safekit.linux.file.SpaceReserve} and {@link safekit.linux.file.CopyOnWrite} keep the
 * product's own files writable on a full disk.
 */
package safekit.linux.file;
