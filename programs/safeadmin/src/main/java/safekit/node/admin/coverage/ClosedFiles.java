package safekit.node.admin.coverage;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.INFO;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.coverage.WrittenFile;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.linux.process.ControlGroup;
import safekit.linux.sys.ProcFile;
import safekit.linux.watch.FileEvents;

/** Collects the files that applications close between two scans, on its own thread. */
final class ClosedFiles {
    private static final System.Logger LOG = System.getLogger(ClosedFiles.class.getName());
    private static final int MAX_FILES = 2000;
    private static final int MAX_FILES_PER_DIRECTORY = 50;
    private static final int REMEMBERED_PROCESSES = 256;

    /** Beyond this rate, events are read in batches, which is cheaper but misses short programs. */
    private static final int PROMPT_READS_PER_SECOND = 500;

    private static final Duration BATCH_INTERVAL = Duration.ofMillis(50);

    private final Predicate<ControlGroup> isApplication;
    private final boolean ofReads;
    private final Map<FileEvents.Name, Writer> collected = new ConcurrentHashMap<>();
    private final Map<String, Integer> filesPerDirectory = new ConcurrentHashMap<>();

    /** Used by the collecting thread only. */
    private final LinkedHashMap<Long, Writer> recentWriters = new LinkedHashMap<>();

    private @Nullable FileEvents events;
    private List<Mount> watched = List.of();

    private record Writer(ControlGroup group, String program, Deadline expiry) {}

    /**
     * @param ofReads whether it collects the files that were read, instead of the written ones
     */
    ClosedFiles(Predicate<ControlGroup> isApplication, boolean ofReads) {
        this.ofReads = ofReads;
        this.isApplication = isApplication;
    }

    /** Watches these file systems from now on, and no others. */
    void watch(List<Mount> mounts) throws IOException {
        if (mounts.equals(watched)) {
            return;
        }
        watched = mounts;
        if (events != null) {
            events.watchNothing();
        }
        for (Mount mount : mounts) {
            try {
                started().watch(Path.of(mount.point()));
            } catch (IOException unsupported) {
                LOG.log(
                        INFO,
                        "on {0}, unreplicated data is noticed only in files that stay open: {1}",
                        mount.point(),
                        unsupported.getMessage());
            }
        }
    }

    /** Watches these files and directories from now on, and no others. */
    void watch(List<String> places, MountTable mounts) throws IOException {
        if (events != null) {
            events.watchNothing();
        }
        for (String place : places) {
            try {
                Mount mount = Objects.requireNonNull(mounts.containing(Path.of(place)));
                started().watch(Path.of(mount.point()), Path.of(place));
            } catch (IOException removedOrUnsupported) {
                LOG.log(DEBUG, "cannot watch {0} for reads: {1}", place, removedOrUnsupported);
            }
        }
    }

    private FileEvents started() throws IOException {
        if (events == null) {
            FileEvents source = ofReads ? FileEvents.ofReads() : new FileEvents();
            events = source;
            Threads.start(ofReads ? "read files" : "closed files", () -> collect(source));
        }
        return events;
    }

    /** The files since the last call, each with the cgroup of its writer. */
    Map<WrittenFile, ControlGroup> take() throws IOException {
        var files = new HashMap<WrittenFile, ControlGroup>();
        for (FileEvents.Name name : List.copyOf(collected.keySet())) {
            Writer writer = Objects.requireNonNull(collected.remove(name));
            Path path = started().resolve(name).orElse(null);
            if (path != null) {
                files.put(new WrittenFile(path.toString(), writer.program()), writer.group());
            }
        }
        filesPerDirectory.clear();
        return files;
    }

    private void collect(FileEvents source) {
        try {
            while (true) {
                Deadline second = Deadline.after(Duration.ofSeconds(1));
                for (int reads = 0; !second.hasPassed(); reads++) {
                    if (reads >= PROMPT_READS_PER_SECOND) {
                        Poll.pause(BATCH_INTERVAL);
                    }
                    add(source.read());
                }
            }
        } catch (IOException e) {
            LOG.log(ERROR, "unreplicated data is now noticed only in files that stay open", e);
        }
    }

    private void add(List<FileEvents.Event> batch) {
        batch.stream().map(FileEvents.Event::pid).distinct().forEach(this::identify);
        for (FileEvents.Event event : batch) {
            FileEvents.Name name = event.file();
            Writer writer = recentWriters.get(event.pid());
            if (name != null
                    && writer != null
                    && !writer.expiry().hasPassed()
                    && reserveRoom(name)) {
                collected.put(name, writer);
            }
        }
    }

    /** A directory with many temporary files must not crowd out the others. */
    private boolean reserveRoom(FileEvents.Name name) {
        return !collected.containsKey(name)
                && collected.size() < MAX_FILES
                && filesPerDirectory.merge(name.directory(), 1, Integer::sum)
                        <= MAX_FILES_PER_DIRECTORY;
    }

    /** What is known of a process that has ended holds only briefly, because its id is reused. */
    private void identify(long pid) {
        ControlGroup group = ControlGroup.of(pid);
        if (group == null) {
            return;
        }
        recentWriters.remove(pid);
        if (isApplication.test(group)) {
            recentWriters.put(
                    pid,
                    new Writer(group, program(pid, group), Deadline.after(Duration.ofSeconds(30))));
        }
        if (recentWriters.size() > REMEMBERED_PROCESSES) {
            recentWriters.pollFirstEntry();
        }
    }

    private static String program(long pid, ControlGroup group) {
        try {
            return ProcFile.line(Path.of("/proc/" + pid + "/comm"));
        } catch (IOException ended) {
            return group.path();
        }
    }
}
