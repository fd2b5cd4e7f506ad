package safekit.replication.patch;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Attributes;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Name;
import safekit.core.replication.Operation;
import safekit.core.replication.Path;

/** The bytes of a patch (docs/protocol/files.md). */
final class PatchFormat {
    /** "SKPATCH1". */
    private static final long MAGIC = 0x534B504154434831L;

    private static final int END = 0;
    private static final int REMOVE = 1;
    private static final int CREATE = 2;
    private static final int LINK = 3;
    private static final int OPEN = 4;
    private static final int DATA = 5;
    private static final int HOLE = 6;
    private static final int FINISH = 7;

    private PatchFormat() {}

    static void writeHeader(DataOutputStream out, List<String> directories) throws IOException {
        out.writeLong(MAGIC);
        out.writeInt(directories.size());
        for (String each : directories) {
            out.writeUTF(each);
        }
    }

    /** Returns the replicated directories that the patch was made for. */
    static List<String> readHeader(DataInputStream in) throws IOException {
        if (in.readLong() != MAGIC) {
            throw new IOException("it is no patch of a known version");
        }
        var directories = new ArrayList<String>();
        for (int left = in.readInt(); left > 0; left--) {
            directories.add(in.readUTF());
        }
        return directories;
    }

    static void write(DataOutputStream out, Edit edit) throws IOException {
        switch (edit) {
            case Edit.Remove(Path path) -> begin(out, REMOVE, path);
            case Edit.Create(Path path, int mode, long device, Bytes target) -> {
                begin(out, CREATE, path);
                out.writeInt(mode);
                out.writeLong(device);
                write(out, target.toArray());
            }
            case Edit.Link(Path path, Path existing) -> {
                begin(out, LINK, path);
                write(out, existing);
            }
            case Edit.Open(Path path, long size) -> {
                begin(out, OPEN, path);
                out.writeLong(size);
            }
            case Edit.Data(long offset, ByteBuffer bytes) -> {
                out.writeByte(DATA);
                out.writeLong(offset);
                var content = new byte[bytes.remaining()];
                bytes.get(bytes.position(), content);
                write(out, content);
            }
            case Edit.Hole(long offset, long length) -> {
                out.writeByte(HOLE);
                out.writeLong(offset);
                out.writeLong(length);
            }
            case Edit.Finish(Path path, Attributes attributes, int locks, var extended) -> {
                begin(out, FINISH, path);
                out.writeInt(attributes.mode());
                out.writeInt(attributes.uid());
                out.writeInt(attributes.gid());
                out.writeLong(attributes.modified().seconds());
                out.writeInt(attributes.modified().nanos());
                out.writeInt(locks);
                out.writeInt(extended.size());
                for (Operation.ExtendedAttribute each : extended) {
                    write(out, each.name().toArray());
                    write(out, each.value().toArray());
                }
            }
        }
    }

    /** The next edit; null after the last one. */
    static @Nullable Edit read(DataInputStream in) throws IOException {
        int kind = in.readUnsignedByte();
        return switch (kind) {
            case END -> null;
            case REMOVE -> new Edit.Remove(path(in));
            case CREATE ->
                    new Edit.Create(path(in), in.readInt(), in.readLong(), Bytes.copyOf(bytes(in)));
            case LINK -> new Edit.Link(path(in), path(in));
            case OPEN -> new Edit.Open(path(in), in.readLong());
            case DATA -> new Edit.Data(in.readLong(), ByteBuffer.wrap(bytes(in)));
            case HOLE -> new Edit.Hole(in.readLong(), in.readLong());
            case FINISH -> new Edit.Finish(path(in), attributes(in), in.readInt(), extended(in));
            default -> throw new IOException("it has a record of the unknown kind " + kind);
        };
    }

    static void writeEnd(DataOutputStream out, List<Long> growth) throws IOException {
        out.writeByte(END);
        for (long each : growth) {
            out.writeLong(each);
        }
    }

    private static void begin(DataOutputStream out, int kind, Path path) throws IOException {
        out.writeByte(kind);
        write(out, path);
    }

    private static void write(DataOutputStream out, Path path) throws IOException {
        out.writeInt(path.root().generation());
        out.writeInt(path.names().size());
        for (Name each : path.names()) {
            write(out, each.bytes());
        }
    }

    private static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static Path path(DataInputStream in) throws IOException {
        FileId root = FileId.root(in.readInt());
        var names = new ArrayList<Name>();
        for (int left = in.readInt(); left > 0; left--) {
            names.add(Name.of(bytes(in)));
        }
        return new Path(root, names);
    }

    private static byte[] bytes(DataInputStream in) throws IOException {
        var bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return bytes;
    }

    private static Attributes attributes(DataInputStream in) throws IOException {
        int mode = in.readInt();
        int uid = in.readInt();
        int gid = in.readInt();
        var modified = new Moment(in.readLong(), in.readInt());
        return new Attributes(mode, uid, gid, modified, modified);
    }

    private static List<Operation.ExtendedAttribute> extended(DataInputStream in)
            throws IOException {
        var all = new ArrayList<Operation.ExtendedAttribute>();
        for (int left = in.readInt(); left > 0; left--) {
            all.add(
                    new Operation.ExtendedAttribute(
                            Bytes.copyOf(bytes(in)), Bytes.copyOf(bytes(in))));
        }
        return all;
    }
}
