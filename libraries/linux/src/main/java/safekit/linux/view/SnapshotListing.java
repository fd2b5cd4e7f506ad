package safekit.linux.view;

import static safekit.linux.view.Skeleton.check;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.HashMap;
import java.util.List;
import java.util.function.Predicate;
import safekit.linux.file.DirectoryEntries;
import safekit.linux.file.FileStatus;
import safekit.linux.file.InodeId;
import safekit.linux.sys.Files;

/**
 * The names that a directory had in a {@link TreeSnapshot}. They are kept in a temporary file,
 * because there may be millions. Used by one thread at a time.
 */
public final class SnapshotListing implements Closeable {
    private static final int HEADER_BYTES = 10;
    private static final int BATCH_BYTES = 32 << 10;

    /**
     * @param type bits 12 to 15 of the mode
     * @param next the offset of the following entry
     */
    public record Item(long inode, int type, String name, long next) {}

    private final FileChannel file;
    private final DataOutputStream out;

    public SnapshotListing(FileChannel file) {
        this.file = file;
        out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
    }

    /**
     * The directory may change meanwhile. A name is taken from it only while that name is
     * unchanged, and the others are added at the end.
     */
    public void fill(TreeSnapshot snapshot, InodeId directory, DirectoryEntries entries)
            throws IOException {
        for (String dots : List.of(".", "..")) {
            add(dots, snapshot.lookup(directory, dots).orElseThrow());
        }
        int descriptor = snapshot.open(directory);
        try {
            int result = descriptor < 0 ? descriptor : entries.start(descriptor, 0, BATCH_BYTES);
            do {
                result = result < 0 ? result : addBatch(snapshot, directory, entries);
            } while (result > 0);
            var missing = new HashMap<String, FileStatus>();
            synchronized (snapshot) {
                TreeSnapshot.Original known = snapshot.changed(directory);
                if (known == null || !known.deleted) {
                    check(result);
                }
                if (known != null) {
                    known.names.forEach(
                            (name, old) -> old.ifPresent(status -> missing.put(name, status)));
                }
            }
            read(
                    0,
                    item -> {
                        missing.remove(item.name());
                        return !missing.isEmpty();
                    });
            file.position(file.size());
            for (var each : missing.entrySet()) {
                add(each.getKey(), each.getValue());
            }
        } finally {
            if (descriptor >= 0) {
                Files.close(descriptor);
            }
        }
    }

    /** Returns the last result of {@link DirectoryEntries#next}. */
    private int addBatch(TreeSnapshot snapshot, InodeId directory, DirectoryEntries entries)
            throws IOException {
        synchronized (snapshot) {
            TreeSnapshot.Original known = snapshot.changed(directory);
            int result;
            do {
                result = entries.next();
                if (result > 0
                        && !entries.isDot()
                        && (known == null
                                || !known.names.containsKey(Skeleton.text(entries.name())))) {
                    add(entries.inode(), entries.type(), entries.name());
                }
            } while (result > 0 && entries.buffered());
            return result;
        }
    }

    private void add(String name, FileStatus status) throws IOException {
        add(status.inode, status.mode >> 12, Skeleton.bytes(name));
    }

    private void add(long inode, int type, byte[] name) throws IOException {
        out.writeLong(inode);
        out.writeByte(type);
        out.writeByte(name.length);
        out.write(name);
    }

    /** Passes on the entries from an offset, until the reader returns false. */
    public void read(long offset, Predicate<Item> reader) throws IOException {
        out.flush();
        long end = file.size();
        var in =
                new DataInputStream(
                        new BufferedInputStream(Channels.newInputStream(file.position(offset))));
        for (long at = offset; at < end; ) {
            long inode = in.readLong();
            int type = in.readUnsignedByte();
            byte[] name = in.readNBytes(in.readUnsignedByte());
            at += HEADER_BYTES + name.length;
            if (!reader.test(new Item(inode, type, Skeleton.text(name), at))) {
                return;
            }
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
