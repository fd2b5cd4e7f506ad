package safekit.node.store;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import safekit.linux.file.FileTree;

/**
 * The {@link StoreListener}s of this process. They are registered for a directory rather than
 * passed to each store, because many places open a module's log briefly, and none may be missed.
 * Thread-safe.
 */
public final class StoreListeners {
    private static final List<Registration> ALL = new CopyOnWriteArrayList<>();

    private StoreListeners() {}

    /** A listener for the stores below a directory, until it is closed. */
    public record Registration(Path directory, StoreListener listener) implements AutoCloseable {
        @Override
        public void close() {
            ALL.remove(this);
        }
    }

    public static Registration add(Path directory, StoreListener listener) {
        var registration = new Registration(directory, listener);
        ALL.add(registration);
        return registration;
    }

    /** Calls each listener of the file with the name of the file's module. */
    static void report(Path file, BiConsumer<StoreListener, String> call) {
        for (Registration each : ALL) {
            if (file.startsWith(each.directory())) {
                call.accept(each.listener(), FileTree.parent(file).getFileName().toString());
            }
        }
    }
}
