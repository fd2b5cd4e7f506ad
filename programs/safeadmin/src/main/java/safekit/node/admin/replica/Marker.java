package safekit.node.admin.replica;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.linux.file.DurableFile;

/** A small file that mirrors a shared record for code that must not depend on the store. */
record Marker(Path file) {
    @Nullable String read() throws IOException {
        try {
            return Files.readString(file).strip();
        } catch (NoSuchFileException none) {
            return null;
        }
    }

    /**
     * @param text null deletes the file
     * @return whether that has changed it
     */
    boolean set(@Nullable String text) throws IOException {
        if (Objects.equals(read(), text)) {
            return false;
        }
        if (text == null) {
            Files.deleteIfExists(file);
        } else {
            DurableFile.write(file, text + "\n");
        }
        return true;
    }

    /** For a text with the values of macros, which can be passwords. */
    void setPrivately(String text) throws IOException {
        DurableFile.writePrivately(file, (text + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
