package safekit.linux.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Tells binary files from text by their beginning. */
public final class BinaryFiles {
    private static final int SAMPLE_BYTES = 4096;

    private BinaryFiles() {}

    /** Zeros alone prove nothing, because logrotate's copytruncate leaves them in text files. */
    public static boolean isBinary(String path) {
        try {
            byte[] sample = PinnedPath.read(Path.of(path), SAMPLE_BYTES);
            String head = new String(sample, StandardCharsets.ISO_8859_1);
            return head.indexOf(0) >= 0 && head.chars().anyMatch(each -> each > 0 && each < '\b');
        } catch (IOException noRegularFile) {
            return false;
        }
    }
}
