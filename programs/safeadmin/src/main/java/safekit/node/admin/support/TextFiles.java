package safekit.node.admin.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Parsed;
import safekit.core.config.xml.XmlBytes;
import safekit.node.admin.platform.module.OptionalFiles;

/** Reads files as text. It follows no symbolic link, which could lead to a key or a mount. */
final class TextFiles {
    private TextFiles() {}

    /** The regular files of a directory that match, sorted; none if there is no such directory. */
    static List<Path> list(Path directory, String glob) throws IOException {
        return OptionalFiles.list(directory, glob).stream()
                .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /** The last lines of a file that fit into the limit. */
    static String tail(Path file, int limit) throws IOException {
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            long skipped = Math.max(0, Files.size(file) - limit - 1);
            in.skipNBytes(skipped);
            byte[] bytes = in.readNBytes(limit + 1);
            int start = startOfTail(bytes, limit);
            String text = start == 0 ? decode(bytes) : null;
            // Without its zeros, UTF-16 within a log can be masked like any other text.
            return text != null
                    ? text
                    : new String(bytes, start, bytes.length - start, UTF_8).replace("\0", "");
        }
    }

    /** Where the last whole lines begin that fit into the limit. Half a secret cannot be masked. */
    static int startOfTail(byte[] bytes, int limit) {
        int start = Math.max(0, bytes.length - limit);
        while (start > 0 && start < bytes.length && bytes[start - 1] != '\n') {
            start++;
        }
        return start;
    }

    /** The text, however an editor has encoded it; null for a binary file. */
    static @Nullable String decode(byte[] bytes) {
        Parsed<String> parsed = XmlBytes.decode("", bytes);
        String text = parsed.isUsable() ? parsed.usable() : new String(bytes, UTF_8);
        return text.indexOf('\0') < 0 ? text : null;
    }
}
