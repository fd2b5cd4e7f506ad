package safekit.node.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import safekit.linux.file.DurableFile;

/**
 * A small file of values that survive restarts, one {@code name=value} per line: for example the
 * loop counter of a module. One writer at a time; not thread-safe.
 */
public final class StoredValues {
    private final Path file;
    private final Map<String, String> values = new TreeMap<>();

    private StoredValues(Path file) {
        this.file = file;
    }

    /** Reads the file. A missing file has no values; lines without {@code =} are ignored. */
    public static StoredValues open(Path file) throws IOException {
        var stored = new StoredValues(file);
        try {
            for (String line : Files.readAllLines(file, StandardCharsets.UTF_8)) {
                int equal = line.indexOf('=');
                if (equal > 0) {
                    stored.values.put(line.substring(0, equal), line.substring(equal + 1));
                }
            }
        } catch (NoSuchFileException first) {
            return stored;
        }
        return stored;
    }

    /** The value of this name, or {@code otherwise} when there is none. */
    public String text(String name, String otherwise) {
        return values.getOrDefault(name, otherwise);
    }

    /** The number of this name, or {@code otherwise} when there is none or it is not a number. */
    public long number(String name, long otherwise) {
        String text = values.getOrDefault(name, "");
        return text.matches("-?[0-9]{1,18}") ? Long.parseLong(text) : otherwise;
    }

    /** Writes values; on return they are on the disk. They replace values of the same names. */
    public void put(Map<String, String> changes) throws IOException {
        values.putAll(changes);
        var text = new StringBuilder();
        values.forEach((name, value) -> text.append(name).append('=').append(value).append('\n'));
        DurableFile.write(file, text.toString());
    }
}
