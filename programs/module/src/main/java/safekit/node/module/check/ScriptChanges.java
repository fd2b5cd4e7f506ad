package safekit.node.module.check;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** Notices whether a new configuration has changed the files in a module's bin directory. */
public final class ScriptChanges {
    private static final int MAX_BYTES = 1 << 20;

    private final Path bin;
    private volatile Map<Path, Long> latest;
    private Map<Path, Long> inUse;

    public ScriptChanges(Path bin) throws IOException {
        this.bin = bin;
        inUse = checksums(bin);
        latest = inUse;
    }

    /** Reads the files again. Any thread may call it, so that the event loop need not wait. */
    public void read() throws IOException {
        latest = checksums(bin);
    }

    /** Whether {@link #read} has found other files since the last call. For the event loop. */
    public boolean take() {
        Map<Path, Long> before = inUse;
        inUse = latest;
        return !inUse.equals(before);
    }

    /** Scripts run in this directory, so it may also have their large or short-lived files. */
    private static Map<Path, Long> checksums(Path bin) throws IOException {
        var all = new HashMap<Path, Long>();
        if (Files.isDirectory(bin)) {
            try (Stream<Path> entries = Files.list(bin)) {
                for (Path file : entries.filter(Files::isRegularFile).toList()) {
                    all.put(file, checksum(file));
                }
            }
        }
        return all;
    }

    private static long checksum(Path file) throws IOException {
        var sum = new CRC32();
        try (InputStream in = Files.newInputStream(file)) {
            sum.update(in.readNBytes(MAX_BYTES));
            return sum.getValue();
        } catch (NoSuchFileException deleted) {
            return -1;
        }
    }
}
