package safekit.node.fencing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import safekit.linux.file.DurableFile;

/** A file that contains the value of one parameter of a fence agent. */
public final class SecretFile {
    private static final int MAX_BYTES = 8192;
    private static final int GROUP_AND_OTHERS = 0b111_111;

    private SecretFile() {}

    /** Returns the value without its final line break. No exception contains a part of it. */
    public static String read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("the secret file %s does not exist".formatted(file));
        }
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(MAX_BYTES + 1);
        }
        return value(file, content);
    }

    /** Creates or replaces the file, unless {@link #read} would refuse the value. */
    public static void write(Path file, String value) throws IOException {
        byte[] content = value(file, value.getBytes(UTF_8)).getBytes(UTF_8);
        Files.createDirectories(file.getParent());
        DurableFile.writePrivately(file, content);
    }

    private static String value(Path file, byte[] content) throws IOException {
        String value = new String(content, UTF_8).strip();
        // An agent would take a second line for another parameter.
        if (value.lines().count() != 1 || content.length > MAX_BYTES) {
            throw new IOException(
                    "the secret file %s must contain exactly one line of at most %d bytes"
                            .formatted(file, MAX_BYTES));
        }
        return value;
    }

    /** Whether the file belongs to root, and nobody else has access to it. */
    public static boolean isPrivate(Path file) throws IOException {
        return (int) Files.getAttribute(file, "unix:uid") == 0
                && ((int) Files.getAttribute(file, "unix:mode") & GROUP_AND_OTHERS) == 0;
    }
}
