package safekit.node.admin.config.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import org.jspecify.annotations.Nullable;
import safekit.linux.file.PathBytes;

/**
 * The names and extra fields of the entries in a {@code .safe} file (docs/protocol/files.md). Other
 * zip tools skip the fields that they do not know.
 */
final class ArchiveEntries {
    /**
     * The encoding of names that are not flagged as UTF-8: Windows writes them in its OEM code
     * page. This one assigns a character to each byte, so the original bytes can be recovered.
     */
    static final Charset OEM = Charset.forName("IBM850");

    /** "SA": mode, user and group, as in {@code rw-r-----:root:postgres}. */
    private static final int ACCESS = 0x4153;

    /** "SN": the exact bytes of a name that is not ASCII. */
    private static final int NAME_BYTES = 0x4e53;

    /** "SK", empty: only root may read the file. Its readers expect it as the last field. */
    private static final int PRIVATE = 0x4b53;

    /** Info-ZIP's Unicode Path: version 1, CRC-32 of the name in the header, the name in UTF-8. */
    private static final int UNICODE_PATH = 0x7075;

    private static final int UNICODE_PATH_HEADER = 5;
    private static final int FIELD_HEADER = 4;

    private ArchiveEntries() {}

    /** Who may use a file; the mode as {@code ls} prints it, user and group by name. */
    record Access(String mode, String user, String group) {}

    /** The entry for a file or directory of the module in {@code top}, or for {@code top}. */
    static ZipEntry of(Path file, Path top) throws IOException {
        var attributes = Files.readAttributes(file, PosixFileAttributes.class);
        byte[] name = PathBytes.of(file.equals(top) ? Path.of(".") : top.relativize(file));
        String text = new String(name, UTF_8);
        var entry = new ZipEntry(attributes.isDirectory() ? text + "/" : text);
        entry.setLastModifiedTime(attributes.lastModifiedTime());
        String mode = PosixFilePermissions.toString(attributes.permissions());
        String access =
                String.join(":", mode, attributes.owner().getName(), attributes.group().getName());
        var extra = new ByteArrayOutputStream();
        extra.writeBytes(field(ACCESS, access.getBytes(UTF_8)));
        if (text.chars().anyMatch(each -> each > 0x7f)) {
            extra.writeBytes(field(NAME_BYTES, name));
        }
        boolean ownerOnly = mode.endsWith("------") && !attributes.isDirectory();
        if (ownerOnly && attributes.owner().equals(Files.getOwner(top))) {
            extra.writeBytes(field(PRIVATE, new byte[0]));
        }
        entry.setExtra(extra.toByteArray());
        return entry;
    }

    /** The name as the bytes of a path, with slashes. The archive was opened with {@link #OEM}. */
    static byte[] name(ZipEntry entry) {
        byte[] exact = find(entry, NAME_BYTES);
        if (exact != null) {
            return exact;
        }
        String name = unicodePath(entry);
        // Some programs on Windows write backslashes.
        return (name == null ? text(entry.getName()) : name).replace('\\', '/').getBytes(UTF_8);
    }

    /** Corrects text that was decoded as {@link #OEM} although it is UTF-8 without the flag. */
    private static String text(String decoded) {
        if (!OEM.newEncoder().canEncode(decoded)) {
            return decoded;
        }
        byte[] bytes = decoded.getBytes(OEM);
        String utf8 = new String(bytes, UTF_8);
        return Arrays.equals(utf8.getBytes(UTF_8), bytes) ? utf8 : decoded;
    }

    private static @Nullable String unicodePath(ZipEntry entry) {
        byte[] field = find(entry, UNICODE_PATH);
        if (field == null || field.length <= UNICODE_PATH_HEADER || field[0] != 1) {
            return null;
        }
        var crc = new CRC32();
        crc.update(entry.getName().getBytes(OEM));
        // Another checksum means that a tool has renamed the entry and left the field alone.
        return littleEndian(field).getInt(1) == (int) crc.getValue()
                ? new String(field, UNICODE_PATH_HEADER, field.length - UNICODE_PATH_HEADER, UTF_8)
                : null;
    }

    /** The recorded access rights; null in archives of other tools. */
    static @Nullable Access access(ZipEntry entry) {
        byte[] field = find(entry, ACCESS);
        String text = field == null ? "" : new String(field, UTF_8);
        if (text.matches("([r-][w-][x-]){3}:[^:]+:[^:]+")) {
            String[] parts = text.split(":", -1);
            return new Access(parts[0], parts[1], parts[2]);
        }
        return find(entry, PRIVATE) == null ? null : new Access("rw-------", "root", "root");
    }

    private static byte[] field(int id, byte[] data) {
        ByteBuffer field = ByteBuffer.allocate(FIELD_HEADER + data.length);
        field.order(ByteOrder.LITTLE_ENDIAN);
        return field.putShort((short) id).putShort((short) data.length).put(data).array();
    }

    private static byte @Nullable [] find(ZipEntry entry, int id) {
        byte[] extra = entry.getExtra();
        ByteBuffer fields = littleEndian(extra == null ? new byte[0] : extra);
        while (fields.remaining() >= FIELD_HEADER) {
            int found = Short.toUnsignedInt(fields.getShort());
            int length = Short.toUnsignedInt(fields.getShort());
            byte[] data = new byte[Math.min(length, fields.remaining())];
            fields.get(data);
            if (found == id) {
                return data;
            }
        }
        return null;
    }

    private static ByteBuffer littleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
