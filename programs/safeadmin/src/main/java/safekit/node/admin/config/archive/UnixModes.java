package safekit.node.admin.config.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** Reads the modes that zip tools on Unix record, which {@code ZipFile} does not expose. */
final class UnixModes {
    private static final int END = 0x06054b50;
    private static final int END_BYTES = 22;
    private static final int HEADER = 0x02014b50;
    private static final int HEADER_BYTES = 46;
    private static final int MADE_ON_UNIX = 3;
    private static final int MAX_DIRECTORY_BYTES = 16 << 20;

    private UnixModes() {}

    /** The positions in the central directory of the entries that others may not read. */
    static Set<Integer> closedEntries(Path archive) throws IOException {
        ByteBuffer tail = tail(archive);
        int end = tail.limit() - END_BYTES;
        while (end >= 0 && tail.getInt(end) != END) {
            end--;
        }
        var closed = new HashSet<Integer>();
        long at = end < 0 ? -1 : end - Integer.toUnsignedLong(tail.getInt(end + 12));
        for (int entry = 0; at >= 0 && at + HEADER_BYTES <= end; entry++) {
            int header = (int) at;
            if (tail.getInt(header) != HEADER) {
                break; // Zip64, which no module is large enough to need.
            }
            int mode = tail.getChar(header + 40);
            if (tail.get(header + 5) == MADE_ON_UNIX && mode != 0 && (mode & 04) == 0) {
                closed.add(entry);
            }
            // The lengths of its name, extra fields and comment.
            at +=
                    HEADER_BYTES
                            + tail.getChar(header + 28)
                            + tail.getChar(header + 30)
                            + tail.getChar(header + 32);
        }
        return closed;
    }

    private static ByteBuffer tail(Path archive) throws IOException {
        try (var file = FileChannel.open(archive)) {
            long length = Math.min(file.size(), MAX_DIRECTORY_BYTES);
            byte[] bytes =
                    Channels.newInputStream(file.position(file.size() - length)).readAllBytes();
            return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        }
    }
}
