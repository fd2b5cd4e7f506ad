package safekit.core.replication;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Operation.ExtendedAttribute;

/** POSIX access control lists, which Linux stores as two extended attributes. */
public final class Acls {
    /** The ACL that applies to a file. Setting it also sets the mode. */
    public static final Bytes ACCESS = name("system.posix_acl_access");

    /** The ACL that new files in a directory inherit. */
    public static final Bytes DEFAULT = name("system.posix_acl_default");

    public static final List<Bytes> NAMES = List.of(ACCESS, DEFAULT);

    private static final int HEADER_BYTES = 4;
    private static final int ENTRY_BYTES = 8;
    private static final int NAMED_USER = 2;
    private static final int NAMED_GROUP = 8;

    private Acls() {}

    private static Bytes name(String text) {
        return Bytes.copyOf(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** An ACL with names in place of its ids, so that nodes with different ids can compare it. */
    public static String withNames(
            byte[] acl, IntFunction<String> users, IntFunction<String> groups) {
        var entries = new TreeSet<String>();
        ByteBuffer bytes = ByteBuffer.wrap(acl).order(ByteOrder.LITTLE_ENDIAN);
        for (int at = HEADER_BYTES; at + ENTRY_BYTES <= acl.length; at += ENTRY_BYTES) {
            int tag = bytes.getShort(at);
            int id = bytes.getInt(at + 4);
            String name =
                    switch (tag) {
                        case NAMED_USER -> users.apply(id);
                        case NAMED_GROUP -> groups.apply(id);
                        default -> "-";
                    };
            entries.add(
                    tag + ":" + (name.isEmpty() ? "" + id : name) + ":" + bytes.getShort(at + 2));
        }
        return String.join(",", entries);
    }

    /** Passes on the ids of the users and groups that an ACL names. */
    public static void forEachId(byte[] acl, LongConsumer users, LongConsumer groups) {
        ByteBuffer bytes = ByteBuffer.wrap(acl).order(ByteOrder.LITTLE_ENDIAN);
        for (int at = HEADER_BYTES; at + ENTRY_BYTES <= acl.length; at += ENTRY_BYTES) {
            int tag = bytes.getShort(at);
            if (tag == NAMED_USER || tag == NAMED_GROUP) {
                (tag == NAMED_USER ? users : groups)
                        .accept(Integer.toUnsignedLong(bytes.getInt(at + 4)));
            }
        }
    }

    /** The preferred attributes, and each ACL of the others that they lack. */
    public static List<ExtendedAttribute> union(
            List<ExtendedAttribute> preferred, List<ExtendedAttribute> others) {
        var all = new ArrayList<>(preferred);
        for (ExtendedAttribute other : others) {
            if (NAMES.contains(other.name())
                    && preferred.stream().noneMatch(each -> each.name().equals(other.name()))) {
                all.add(other);
            }
        }
        return all;
    }
}
