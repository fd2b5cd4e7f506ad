package safekit.replication.tree;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.wire.Limits;
import safekit.core.replication.Operation.ExtendedAttribute;
import safekit.linux.file.LowerFile;
import safekit.linux.fuse.FuseMount;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/**
 * Reads and writes the extended attributes of an open file, with ACLs and capabilities, but without
 * those of SafeKit itself. A file system that cannot hold an attribute counts as one without it.
 */
public final class ExtendedAttributes {
    private static final int LENGTHS = 6;

    private ExtendedAttributes() {}

    /** How many bytes these attributes need in a message. */
    public static int bytes(List<ExtendedAttribute> all) {
        int bytes = 0;
        for (ExtendedAttribute one : all) {
            bytes += one.name().length() + one.value().length() + LENGTHS;
        }
        return bytes;
    }

    /** Reads all attributes, in the order of the file system. */
    public static List<ExtendedAttribute> of(int descriptor) throws IOException {
        var all = new ArrayList<ExtendedAttribute>();
        for (Bytes name : names(descriptor)) {
            long buffer = Scratch.mine().value();
            int length =
                    LowerFile.extended(descriptor, name.toArray(), buffer, Scratch.VALUE_BYTES);
            if (length != -Errno.ENODATA) {
                int bytes = (int) HandleTree.checkCall(length, text(name));
                all.add(new ExtendedAttribute(name, Bytes.copyOf(Memory.bytesAt(buffer, bytes))));
            }
        }
        if (all.size() > Limits.EXTENDED_COUNT || bytes(all) > Limits.DATA) {
            throw new IOException(
                    "a file has %d extended attributes of %d bytes, expected at most %d of %d"
                            .formatted(all.size(), bytes(all), Limits.EXTENDED_COUNT, Limits.DATA));
        }
        return all;
    }

    /**
     * Gives the file exactly these attributes. Those that are right already are not touched.
     * Returns how many there were.
     */
    static int replace(int descriptor, List<ExtendedAttribute> wanted) throws IOException {
        List<ExtendedAttribute> present = of(descriptor);
        for (ExtendedAttribute one : present) {
            if (!wanted.contains(one)) { // Remove before setting: xattr space per inode is limited.
                remove(descriptor, one.name());
            }
        }
        for (ExtendedAttribute one : wanted) {
            if (!present.contains(one)) {
                set(descriptor, one.name(), one.value(), 0);
            }
        }
        return present.size();
    }

    public static int set(int descriptor, Bytes name, Bytes value, int flags) throws IOException {
        int result = LowerFile.setExtended(descriptor, name.toArray(), value.toArray(), flags);
        if (result >= 0) {
            return result;
        }
        String what = "the extended attribute %s of %d bytes".formatted(text(name), value.length());
        return (int) HandleTree.checkCall(result, what);
    }

    /** Removes an attribute. An SELinux label that the kernel refuses to remove stays. */
    static int remove(int descriptor, Bytes name) throws IOException {
        int result = LowerFile.removeExtended(descriptor, name.toArray());
        return keepsLabel(name, result) ? 0 : (int) HandleTree.checkCall(result, text(name));
    }

    /**
     * Whether this result of a removal means that SELinux is on: then each file has a label, which
     * can be set but never removed, also in permissive mode.
     */
    public static boolean keepsLabel(Bytes name, int result) {
        return result == -Errno.EACCES && text(name).equals("security.selinux");
    }

    private static List<Bytes> names(int descriptor) throws IOException {
        long buffer = Scratch.mine().value();
        // Most files have none, and the kernel allocates as much memory as it is offered.
        if (LowerFile.extendedNames(descriptor, buffer, 0) == 0) {
            return List.of();
        }
        int length = LowerFile.extendedNames(descriptor, buffer, Scratch.VALUE_BYTES);
        var names = new ArrayList<Bytes>();
        if (length == -Errno.EOPNOTSUPP) {
            return names;
        }
        byte[] all =
                Memory.bytesAt(buffer, (int) HandleTree.checkCall(length, "extended attributes"));
        int start = 0;
        for (int at = 0; at < all.length; at++) {
            if (all[at] == 0) {
                var name = Bytes.copyOf(Arrays.copyOfRange(all, start, at));
                if (!text(name).startsWith(FuseMount.OWN_ATTRIBUTES)) {
                    names.add(name);
                }
                start = at + 1;
            }
        }
        return names;
    }

    private static String text(Bytes name) {
        return new String(name.toArray(), StandardCharsets.ISO_8859_1);
    }
}
