package safekit.node.admin.maintenance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import safekit.linux.file.DurableFile;
import safekit.node.store.StoredValues;

/** The file that exists from {@code safekit node drain} until {@code resume}. Thread-safe. */
public final class DrainMark {
    private final Path file;

    DrainMark(Path file) {
        this.file = file;
    }

    public boolean isSet() {
        return Files.exists(file);
    }

    /** Marks the node as drained. If it is already, the first author and time stay. */
    public synchronized void set(String author) throws IOException {
        if (!isSet()) {
            String now = Long.toString(System.currentTimeMillis() / 1000);
            String name = author.replaceAll("\\p{Cc}", " ");
            StoredValues.open(file).put(Map.of("author", name, "since", now));
        }
    }

    /** Adds modules that are stopped because of the drain, and that {@code resume} starts. */
    public synchronized void addStopped(Collection<String> modules) throws IOException {
        var all = new TreeSet<>(stopped());
        if (all.addAll(modules)) {
            StoredValues.open(file).put(Map.of("stopped", String.join(" ", all)));
        }
    }

    public List<String> stopped() throws IOException {
        return RunRecord.words(StoredValues.open(file).text("stopped", ""));
    }

    String author() throws IOException {
        return StoredValues.open(file).text("author", "");
    }

    long since() throws IOException {
        return StoredValues.open(file).number("since", 0);
    }

    public synchronized void clear() throws IOException {
        if (Files.deleteIfExists(file)) {
            DurableFile.syncDirectory(Objects.requireNonNull(file.getParent()));
        }
    }
}
