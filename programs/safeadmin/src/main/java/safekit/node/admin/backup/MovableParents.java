package safekit.node.admin.backup;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.OVERFLOW;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.linux.concurrent.Deadline;
import safekit.linux.file.PinnedPath;

/**
 * Watches the parents of replicated directories that another account can rename. A backup program
 * reads by name, so such an account could make it read root's files.
 */
final class MovableParents implements Closeable {
    private static final Duration EVENTS_TIMEOUT = Duration.ofMinutes(1);

    /** By the watch of a directory, those of its entries that must stay. */
    private final Map<WatchKey, Set<Path>> watched = new HashMap<>();

    private @Nullable WatchService service;

    static boolean exist(List<String> directories) throws IOException {
        try (var parents = new MovableParents()) {
            parents.watch(directories);
            return !parents.watched.isEmpty();
        }
    }

    /** Each directory is watched before those below it, whose paths depend on it. */
    void watch(List<String> directories) throws IOException {
        var parents = new TreeSet<Path>();
        for (String directory : directories) {
            for (Path each = Path.of(directory).getParent();
                    each != null;
                    each = each.getParent()) {
                parents.add(each);
            }
        }
        for (Path parent : parents) {
            Path holder = parent.getParent();
            if (holder != null && PinnedPath.otherWriter(holder).isPresent()) {
                service = service == null ? holder.getFileSystem().newWatchService() : service;
                watched.computeIfAbsent(
                                holder.register(service, ENTRY_CREATE, ENTRY_DELETE),
                                _ -> new TreeSet<>())
                        .add(parent);
            }
        }
    }

    /**
     * @param own a directory of root, in which a file is created for a moment
     */
    void requireUnmoved(Path own) throws IOException, CommandFailed {
        if (service != null) {
            awaitEvents(service, own);
        }
        for (var each : watched.entrySet()) {
            for (WatchEvent<?> event : each.getKey().pollEvents()) {
                for (Path parent : each.getValue()) {
                    if (event.kind().equals(OVERFLOW)
                            || Objects.equals(event.context(), parent.getFileName())) {
                        throw new CommandFailed(Code.CONFLICT, "the backup must not be used")
                                .because(
                                        parent
                                                + " may have been moved on the secondary while the backup read the files below it")
                                .advise(
                                        "find out what changes "
                                                + parent.getParent()
                                                + " there, and repeat the backup");
                    }
                }
            }
        }
    }

    /** Events arrive in order, so all earlier ones have arrived when that of a new file has. */
    private static void awaitEvents(WatchService events, Path own) throws IOException {
        WatchKey last = own.register(events, ENTRY_CREATE);
        Files.delete(Files.createTempFile(own, "events", ""));
        Deadline deadline = Deadline.after(EVENTS_TIMEOUT);
        try {
            WatchKey signalled;
            do {
                signalled = events.poll(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
                if (signalled == null) {
                    throw new IOException("inotify has not reported a new file in " + own);
                }
            } while (!signalled.equals(last));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the backup was interrupted");
        }
    }

    @Override
    public void close() throws IOException {
        if (service != null) {
            service.close();
        }
    }
}
