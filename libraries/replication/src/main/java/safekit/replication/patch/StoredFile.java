package safekit.replication.patch;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Attributes;
import safekit.core.replication.Moment;
import safekit.core.replication.Name;
import safekit.core.replication.Operation;
import safekit.linux.file.DirectoryEntries;
import safekit.linux.file.FileStatus;
import safekit.linux.file.LowerFile;
import safekit.linux.file.PinnedPath;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.Scratch;
import safekit.replication.tree.ExtendedAttributes;

/** An open file or directory of a recovery point. No symbolic link is ever followed. */
record StoredFile(int descriptor, FileStatus status) implements AutoCloseable {
    private static final ThreadLocal<DirectoryEntries> ENTRIES =
            ThreadLocal.withInitial(DirectoryEntries::new);

    /** Opens a replicated directory in a point. */
    static StoredFile directory(Path point, String directory) throws IOException {
        try (PinnedPath top = PinnedPath.open(point);
                PinnedPath below = top.resolve(Path.of(directory))) {
            return new StoredFile(below.descriptor(), below.status())
                    .open(new byte[] {'.'}, below.status());
        }
    }

    StoredFile open(Name name) throws IOException {
        var known = new FileStatus();
        int _ = checked(LowerFile.status(descriptor, name.bytes(), known));
        return open(name.bytes(), known);
    }

    private StoredFile open(byte[] name, FileStatus known) throws IOException {
        int flags =
                (known.isRegular() || known.isDirectory() ? OpenFlags.READ_ONLY : OpenFlags.PATH)
                        | OpenFlags.NO_FOLLOW
                        | OpenFlags.CLOSE_ON_EXEC;
        int opened = Files.open(descriptor, Scratch.mine().path(name), flags, 0);
        return new StoredFile(checked(opened), known);
    }

    /** The inode of each name. */
    Map<Name, Long> entries() throws IOException {
        var all = new HashMap<Name, Long>();
        DirectoryEntries entries = ENTRIES.get();
        int _ = checked(entries.start(descriptor, 0, Integer.MAX_VALUE));
        while (checked(entries.next()) > 0) {
            if (!entries.isDot()) {
                all.put(Name.of(entries.name()), entries.inode());
            }
        }
        return all;
    }

    /** Without the change time, which no patch can set. */
    Attributes attributes() {
        var modified = new Moment(status.mtimeSeconds, status.mtimeNanos);
        return new Attributes(status.mode, status.uid, status.gid, modified, modified);
    }

    List<Operation.ExtendedAttribute> extended() throws IOException {
        return ExtendedAttributes.of(descriptor);
    }

    /** Empty unless it is a symbolic link. */
    Bytes target() throws IOException {
        if (!status.isSymlink()) {
            return Bytes.NONE;
        }
        long buffer = Scratch.mine().value();
        int length = checked(LowerFile.readLink(descriptor, buffer, Scratch.PATH_BYTES));
        return Bytes.copyOf(Memory.bytesAt(buffer, length));
    }

    /** Fills the buffer, with zeros beyond the end of the file. */
    void read(long offset, MemorySegment into) throws IOException {
        int count =
                checked(LowerFile.read(descriptor, into.address(), (int) into.byteSize(), offset));
        into.asSlice(count).fill((byte) 0);
    }

    private static int checked(int result) throws CallFailed {
        if (result < 0) {
            throw new CallFailed("a file of a recovery point cannot be read", -result);
        }
        return result;
    }

    @Override
    public void close() {
        int _ = Files.close(descriptor);
    }
}
