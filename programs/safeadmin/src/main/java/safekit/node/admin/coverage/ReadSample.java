package safekit.node.admin.coverage;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.mount.Mount;
import safekit.linux.process.ControlGroup;
import safekit.linux.watch.FileEvents;

/**
 * Samples the files that applications read, on its own thread. A sample ends after a few batches of
 * events, so a busy server is watched only briefly. Thread-safe.
 */
final class ReadSample {
    private static final System.Logger LOG = System.getLogger(ReadSample.class.getName());
    private static final int BATCHES = 20;
    private static final int MAX_FILES = 2000;
    private static final Duration BATCH_INTERVAL = Duration.ofMillis(200);

    private final Predicate<ControlGroup> isApplication;
    private final Map<FileEvents.Name, ControlGroup> collected = new HashMap<>();
    private @Nullable FileEvents events;
    private int batchesLeft;

    ReadSample(Predicate<ControlGroup> isApplication) {
        this.isApplication = isApplication;
    }

    /**
     * Begins a sample of these file systems. Returns the files of the last one, each with its
     * reader.
     */
    synchronized Map<String, ControlGroup> next(List<Mount> mounts) {
        for (Mount mount : mounts) {
            try {
                started().watch(Path.of(mount.point()));
            } catch (IOException unsupported) {
                // ClosedFiles has logged the same for this mount.
                LOG.log(System.Logger.Level.DEBUG, "reads cannot be watched", unsupported);
            }
        }
        var files = new HashMap<String, ControlGroup>();
        collected.forEach(
                (name, group) ->
                        Objects.requireNonNull(events)
                                .resolve(name)
                                .ifPresent(path -> files.put(path.toString(), group)));
        collected.clear();
        batchesLeft = mounts.isEmpty() ? 0 : BATCHES;
        return files;
    }

    private FileEvents started() throws IOException {
        if (events == null) {
            FileEvents source = FileEvents.ofReads();
            events = source;
            Threads.start("read files", () -> collect(source));
        }
        return events;
    }

    private void collect(FileEvents source) {
        try {
            while (true) {
                add(source, source.read());
                Poll.pause(BATCH_INTERVAL);
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "the files that applications read are no longer sampled",
                    e);
        }
    }

    private synchronized void add(FileEvents source, List<FileEvents.Event> batch)
            throws IOException {
        var readers = new HashMap<Long, Optional<ControlGroup>>();
        for (FileEvents.Event event : batch) {
            FileEvents.Name file = event.file();
            if (file != null && collected.size() < MAX_FILES) {
                readers.computeIfAbsent(
                                event.pid(),
                                pid ->
                                        Optional.ofNullable(ControlGroup.of(pid))
                                                .filter(isApplication))
                        .ifPresent(group -> collected.put(file, group));
            }
        }
        if (--batchesLeft <= 0) {
            source.watchNothing();
        }
    }
}
