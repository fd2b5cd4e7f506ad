package safekit.linux.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Tells binary files from text by their beginning. */
public final class BinaryFiles {
    private static final int SAMPLE_BYTES = 4096;

    private BinaryFiles() {}

    /** Zeros alone prove nothing, because logrotate's copytruncate leaves them in text files. */
    public static boolean isBinary(String path) {
        Path file = Path.of(path);
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            String head = new String(in.readNBytes(SAMPLE_BYTES), StandardCharsets.ISO_8859_1);
            return head.indexOf(0) >= 0 && head.chars().anyMatch(each -> each > 0 && each < '\b');
        } catch (IOException deleted) {
            return false;
        }
    }
}
