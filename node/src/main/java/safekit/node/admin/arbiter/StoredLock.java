package safekit.node.admin.arbiter;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import safekit.core.protection.ArbiterLock;
import safekit.core.protection.ArbiterLock.Side;
import safekit.core.protection.Hold;

/**
 * The file of one module's lock (docs/protocol/files.md).
 *
 * @param pair the names of the nodes that the two sides of the lock stand for
 */
record StoredLock(String pair, ArbiterLock lock) {
    private static final String FORMAT = "SKAL1";
    private static final String NUMBER = " ([0-9]{1,18})";
    private static final String SIDE = " (FREE|HELD|UNKNOWN)" + NUMBER + NUMBER;
    private static final Pattern LINE =
            Pattern.compile(FORMAT + NUMBER + SIDE + SIDE + " (.+) [0-9a-f]+\n");

    String text() {
        String line =
                String.join(
                        " ",
                        FORMAT,
                        Long.toString(lock.epoch()),
                        text(lock.first()),
                        text(lock.second()),
                        pair);
        var checksum = new CRC32C();
        checksum.update(line.getBytes(StandardCharsets.UTF_8));
        return line + " " + Long.toHexString(checksum.getValue()) + "\n";
    }

    private static String text(Side side) {
        return side.hold() + " " + side.request() + " " + side.released();
    }

    /** Null if the text is damaged or has another format. */
    static @Nullable StoredLock parse(String text) {
        Matcher words = LINE.matcher(text);
        if (!words.matches()) {
            return null;
        }
        var lock = new ArbiterLock(Long.parseLong(words.group(1)), side(words, 2), side(words, 5));
        var stored = new StoredLock(words.group(8), lock);
        return stored.text().equals(text) ? stored : null; // This compares the checksum.
    }

    private static Side side(Matcher words, int group) {
        return new Side(
                Hold.valueOf(words.group(group)),
                Long.parseLong(words.group(group + 1)),
                Long.parseLong(words.group(group + 2)));
    }
}
