package safekit.linux.fuse;

import safekit.linux.file.DirectoryEntries;
import safekit.linux.file.InodeId;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;

/** Serves requests that list directories. Results as in {@link Dispatch}. */
record DirectoryRequests(MountState served) {
    private static final int CACHE_DIRECTORY = 8;
    private static final int ENTRY_HEADER = 24;
    // An entry grows from at least 24 bytes of the file system to 32, with attributes to 160.
    private static final int GROWTH = 2;
    private static final int GROWTH_WITH_ATTRIBUTES = 7;
    private static final int REFERENCE = OpenFlags.PATH;

    int open(Exchange x) {
        InodeId file = served.file(x.request.node());
        int descriptor = served.openFiles.limited(served.tree.open(file, OpenFlags.DIRECTORY));
        if (descriptor < 0) {
            return descriptor;
        }
        served.openFiles.add(descriptor);
        x.answer.open(0, descriptor, FileRequests.KEEP_CACHE | CACHE_DIRECTORY, 0);
        return AnswerBuffer.OPEN_BYTES;
    }

    int read(Exchange x) {
        return read(x, false);
    }

    int readWithAttributes(Exchange x) {
        return read(x, true);
    }

    private int read(Exchange x, boolean attributes) {
        int directory = served.openFiles.of(x.request.longAt(0));
        long offset = x.request.longAt(8);
        int size = x.request.intAt(16);
        if (size < 0 || size > x.answer.capacity) {
            return -Errno.EINVAL;
        }
        int portion = size / (attributes ? GROWTH_WITH_ATTRIBUTES : GROWTH);
        int result = x.entries.start(directory, offset, portion);
        if (result < 0) {
            return result;
        }
        int used = 0;
        do {
            result = x.entries.next();
            if (result <= 0) {
                return used > 0 ? used : result;
            }
            int bytes =
                    attributes
                            ? withAttributes(x, directory, used, size)
                            : plain(x.entries, x.answer.body() + used, size - used);
            if (bytes == 0) {
                return used;
            }
            used += bytes;
        } while (x.entries.buffered());
        return used;
    }

    private static int plain(DirectoryEntries entries, long at, int room) {
        return entry(entries.inode(), entries.type(), entries.name(), entries.offset(), at, room);
    }

    /** Writes one struct fuse_dirent. Returns its length, or 0 when there is no room. */
    static int entry(long inode, int type, byte[] name, long next, long at, int room) {
        int bytes = (ENTRY_HEADER + name.length + 7) & ~7;
        if (bytes > room) {
            return 0;
        }
        Memory.putLong(at + bytes - 8, 0);
        Memory.putLong(at, inode);
        Memory.putLong(at + 8, next);
        Memory.putInt(at + 16, name.length);
        Memory.putInt(at + 20, type);
        Memory.put(at + ENTRY_HEADER, name);
        return bytes;
    }

    /**
     * Writes one struct fuse_direntplus. An entry that cannot be looked up is listed without its
     * attributes.
     */
    private int withAttributes(Exchange x, int directory, int used, int size) {
        int header = AnswerBuffer.ENTRY_BYTES;
        if (size - used < header) {
            return 0;
        }
        int bytes = plain(x.entries, x.answer.body() + used + header, size - used - header);
        if (bytes == 0) {
            return 0;
        }
        Memory.zero(x.answer.body() + used, header);
        if (!x.entries.isDot()) {
            int descriptor = served.tree.openName(directory, x.entries.name(), REFERENCE);
            if (descriptor >= 0 && served.tree.identifyAndClose(descriptor, x.status) == 0) {
                long node = served.node(x.status.inode);
                served.inodes.remember(node, x.status.generation);
                x.answer.entry(used, node, x.status);
            }
        }
        return header + bytes;
    }
}
