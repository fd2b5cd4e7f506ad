package safekit.node.admin.platform.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.notification.SharedTargets;
import safekit.core.web.SharedState;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.operation.Json;

/**
 * The file with this node's copy of the shared entries (docs/protocol/files.md). Thread-safe; a
 * caller that makes several steps synchronizes on the store.
 */
public final class EntryStore {
    private static final int FORMAT = 1;

    /** A node of protocol level 1 warns of a node that sends no revision. */
    private static final int REVISION = 1;

    /** The state must fit into one message between daemons. */
    private static final int MAX_BYTES = 900_000;

    private final Path file;
    private final BooleanSupplier inCluster;
    private @Nullable Stored stored;

    /**
     * @param inFiles the entries as they were last written to or read from the configuration files.
     *     A file that differs from them was edited by hand.
     * @param replaceFiles whether the files still have the content of a lineage that was given up
     */
    public record Stored(
            int format, SharedState shared, Map<String, String> inFiles, boolean replaceFiles) {
        public Stored {
            inFiles = Map.copyOf(inFiles);
        }
    }

    /**
     * What nodes send to each other.
     *
     * @param revision not read
     */
    public record Message(int format, SharedState shared, @Nullable Integer revision) {}

    /**
     * @param inCluster whether this node has a cluster; it is called with the lock of the store
     *     held, so it must take no lock
     */
    EntryStore(Path file, BooleanSupplier inCluster) {
        this.file = file;
        this.inCluster = inCluster;
    }

    Path file() {
        return file;
    }

    public synchronized Stored read() throws IOException {
        if (stored == null) {
            try {
                String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
                SharedState _ = decode(text);
                stored = parse(Stored.class, text);
            } catch (NoSuchFileException nothingSetUp) {
                stored = new Stored(FORMAT, SharedState.EMPTY, Map.of(), false);
            } catch (IOException e) {
                throw new IOException(file + " cannot be read: " + e.getMessage(), e);
            }
        }
        return stored;
    }

    public SharedState state() throws IOException {
        return read().shared();
    }

    /** Applies a change that keeps the entries, and returns the new state. */
    synchronized SharedState update(UnaryOperator<SharedState> change) throws IOException {
        Stored old = read();
        SharedState next = change.apply(old.shared());
        write(new Stored(FORMAT, next, old.inFiles(), old.replaceFiles()));
        return next;
    }

    /** Gives these keys the values of this map, and removes those that it lacks. */
    public synchronized void put(Iterable<String> keys, Map<String, String> values)
            throws IOException {
        SharedState _ = update(state -> with(state, keys, values));
    }

    private SharedState with(SharedState state, Iterable<String> keys, Map<String, String> values) {
        SharedState next = state;
        for (String key : keys) {
            next = next.with(key, values.get(key), System.currentTimeMillis());
        }
        if (!next.isEmpty() || next.entries().isEmpty()) {
            return next;
        }
        return inCluster.getAsBoolean()
                ? next.startedInCluster(newLineage(), System.currentTimeMillis())
                : next.forked(newLineage());
    }

    /** Makes these entries of the configuration files shared entries, in one write. */
    public synchronized void importEdits(Iterable<String> keys, Map<String, String> inFiles)
            throws IOException {
        write(new Stored(FORMAT, with(state(), keys, inFiles), inFiles, false));
    }

    /** Records that the configuration files have received these entries. */
    public synchronized void written(Map<String, String> inFiles) throws IOException {
        write(new Stored(FORMAT, state(), inFiles, false));
    }

    /** Merges the state of another node into this one. Returns whether that changed anything. */
    synchronized boolean merge(SharedState other) throws IOException {
        Stored old = read();
        SharedState next = SharedTargets.merge(old.shared(), other);
        boolean replaced = !next.lineage().equals(old.shared().lineage());
        if (replaced && !old.shared().isEmpty() && !old.shared().values().equals(next.values())) {
            Backups.keep(file);
        }
        write(new Stored(FORMAT, next, old.inFiles(), old.replaceFiles() || replaced));
        return !next.equals(old.shared());
    }

    /** Deletes what this restricted node must not have. Returns whether there was anything. */
    synchronized boolean purge(RestrictedEntries restricted, String own) throws IOException {
        SharedState before = state();
        SharedState purged = restricted.purged(own, before);
        replaceWithoutCopies(purged);
        return !purged.equals(before);
    }

    synchronized void erase() throws IOException {
        replaceWithoutCopies(SharedState.EMPTY);
    }

    private void replaceWithoutCopies(SharedState next) throws IOException {
        for (Path copy : Backups.of(file)) {
            Files.delete(copy);
        }
        SharedState _ = update(_ -> next);
    }

    /** Keeps the entries, but no longer as those of the cluster. */
    void leaveCluster() throws IOException {
        SharedState _ = update(state -> state.isEmpty() ? state : state.forked(newLineage()));
    }

    private static String newLineage() {
        return UUID.randomUUID().toString();
    }

    private void write(Stored next) throws IOException {
        if (next.equals(stored)) {
            return;
        }
        if (encode(next.shared()).getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new IOException(
                    "the web accounts and settings would exceed %d bytes".formatted(MAX_BYTES));
        }
        Path directory = FileTree.parent(file);
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
            DurableFile.syncDirectory(FileTree.parent(directory));
        }
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        DurableFile.writePrivately(
                file, (Json.write(next) + "\n").getBytes(StandardCharsets.UTF_8));
        stored = next;
    }

    static String encode(SharedState state) {
        return Json.write(new Message(FORMAT, state, REVISION));
    }

    static SharedState decode(String text) throws IOException {
        Message message = parse(Message.class, text);
        if (message.format() != FORMAT) {
            throw new IOException(
                    "the web accounts have format %d, and this version reads only format %d"
                            .formatted(message.format(), FORMAT));
        }
        SharedState state = message.shared();
        if (state == null || state.lineage() == null || state.entries().containsValue(null)) {
            throw new IOException("the web accounts are incomplete");
        }
        return state;
    }

    private static <T extends Record> T parse(Class<T> type, String text) throws IOException {
        try {
            return Objects.requireNonNull(Json.read(type, text));
        } catch (IOException | RuntimeException e) {
            // The parser's message may quote the text, which contains secrets.
            throw new IOException("the JSON text of the web accounts is damaged");
        }
    }
}
