package safekit.replication;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import safekit.linux.file.FileFlags;
import safekit.linux.file.LowerFile;
import safekit.linux.fuse.FuseMount;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/**
 * An extended attribute that identifies the data in a replicated directory. It holds the anchor, a
 * number that is also in the generation record of that data.
 *
 * @param anchor the anchor of the generation record to which the data belongs
 * @param previous the previous anchor, in case the generation record has not been updated yet
 */
public record DirectoryMark(long anchor, long previous) {
    /** Name of the attribute. */
    public static final byte[] NAME =
            (FuseMount.OWN_ATTRIBUTES + "anchor").getBytes(StandardCharsets.US_ASCII);

    /** Another attribute, which identifies the directory that a failback has been sent to. */
    public static final byte[] RECEIPT =
            (FuseMount.OWN_ATTRIBUTES + "receipt").getBytes(StandardCharsets.US_ASCII);

    private static final int BYTES = 16;

    /** Stands for no anchor. Anchors are random numbers, but never this one. */
    private static final long NEVER_PAIRED = -1;

    /** Makes the mark of a directory that was added to a module whose data is already paired. */
    public static DirectoryMark added(long anchor) {
        return new DirectoryMark(anchor, NEVER_PAIRED);
    }

    /** Whether the directory was added to paired data and has not been paired itself. */
    public boolean added() {
        return previous == NEVER_PAIRED;
    }

    /** Whether the directory holds the data with this anchor. */
    public boolean holds(long expected) {
        return expected == anchor || expected == previous;
    }

    /** Reads the mark of an open directory; empty when it has none. */
    public static Optional<DirectoryMark> of(int descriptor, Path path) throws IOException {
        return of(descriptor, path, NAME);
    }

    public static Optional<DirectoryMark> of(int descriptor, Path path, byte[] name)
            throws IOException {
        long buffer = Scratch.mine().value();
        int length = LowerFile.extended(descriptor, name, buffer, BYTES);
        if (length == -Errno.ENODATA) {
            return Optional.empty();
        }
        if (length < 0) {
            throw new CallFailed(path + ": no anchor can be read", -length);
        }
        boolean whole = length == BYTES;
        return Optional.of(
                whole
                        ? new DirectoryMark(
                                Memory.longAt(buffer), Memory.longAt(buffer + Long.BYTES))
                        : new DirectoryMark(0, 0));
    }

    /** Writes the mark. It is on the disk when this returns. */
    public void write(int descriptor, Path path) throws IOException {
        write(descriptor, path, NAME);
    }

    public void write(int descriptor, Path path, byte[] name) throws IOException {
        byte[] value =
                ByteBuffer.allocate(BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putLong(anchor)
                        .putLong(previous)
                        .array();
        int result = set(descriptor, name, value);
        if (result < 0) {
            throw new CallFailed(path + ": no anchor can be set", -result);
        }
        result = Files.sync(descriptor);
        if (result < 0) {
            throw new CallFailed(path + ": no anchor can be kept", -result);
        }
    }

    /** Sets the attribute, also when somebody made the directory immutable with chattr. */
    private static int set(int root, byte[] name, byte[] value) {
        int result = LowerFile.setExtended(root, name, value, 0);
        int flags = result == -Errno.EPERM ? FileFlags.lift(root) : 0;
        if (flags != 0) {
            result = LowerFile.setExtended(root, name, value, 0);
            int _ = FileFlags.restore(root, flags);
        }
        return result;
    }
}
