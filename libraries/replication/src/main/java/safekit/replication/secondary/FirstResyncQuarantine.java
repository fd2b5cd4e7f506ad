package safekit.replication.secondary;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.message.Message;
import safekit.core.replication.FileId;
import safekit.core.replication.Name;
import safekit.core.replication.Path;
import safekit.core.replication.quarantine.ManifestLine;
import safekit.replication.quarantine.QuarantineRequest;
import safekit.replication.quarantine.QuarantineWriter;
import safekit.replication.tree.FailureMessages;
import safekit.replication.tree.TreeAccess;

/**
 * Copies all files of a node to a quarantine before its first resync. Unlike {@link Quarantine},
 * which saves files as they are overwritten, it saves everything or fails, and does so before
 * anything is changed: these files may be the only copy of the real data.
 */
public final class FirstResyncQuarantine {
    /** The limit on files and directories: safeadmin reads the whole manifest into its heap. */
    static final int MAX_ENTRIES = 50_000;

    private static final int NAMES_PER_PAGE = 4096;

    /** Content is synced in batches of this size, so that small files do not cost a sync each. */
    private static final int BATCH_BYTES = 8 << 20;

    private final TreeAccess tree;
    private final BooleanSupplier cancelled;
    private final List<Found> entries = new ArrayList<>();
    private final List<ManifestLine> unwrittenLines = new ArrayList<>();

    private record Found(TreeAccess.Node node, Path path) {}

    /**
     * @param cancelled is polled; when it is true, saving fails
     */
    public FirstResyncQuarantine(TreeAccess tree, BooleanSupplier cancelled) {
        this.tree = tree;
        this.cancelled = cancelled;
    }

    /**
     * Saves the files, unless there are none or an earlier attempt has saved exactly these. On
     * failure no partial quarantine is left.
     *
     * @param requests creates the request for a fingerprint of the files, which serves as their
     *     data id
     */
    public void save(LongFunction<QuarantineRequest> requests) throws IOException {
        for (int directory = 0; directory < tree.directories(); directory++) {
            list(new Path(FileId.root(directory), List.of()));
        }
        if (entries.stream().noneMatch(each -> each.node.regular() || each.node.symlink())) {
            return;
        }
        QuarantineRequest request = requests.apply(fingerprint());
        if (request.all().complete(request.heading().own())) {
            return;
        }
        request.all().purgeUnfinishedFirstResyncs();
        var writer = QuarantineWriter.open(request.all(), request.heading(), request.roots());
        try {
            copy(writer, request);
        } catch (IOException failed) {
            request.all().purge(writer.id());
            throw failed;
        }
    }

    private void list(Path root) throws IOException {
        var directories = new ArrayDeque<Found>();
        directories.add(new Found(tree.stat(root.root()), root));
        while (!directories.isEmpty()) {
            Found directory = directories.remove();
            @Nullable Name after = null;
            do {
                checkCancelled();
                TreeAccess.Names page = tree.list(directory.node.id(), after, NAMES_PER_PAGE);
                for (Name name : page.names()) {
                    add(directory, name)
                            .filter(found -> found.node.directory())
                            .ifPresent(directories::add);
                }
                after = page.end();
            } while (after != null);
        }
    }

    private Optional<Found> add(Found directory, Name name) throws IOException {
        Optional<Found> found =
                tree.lookup(directory.node.id(), name)
                        .map(node -> new Found(node, directory.path.resolve(name)));
        found.ifPresent(entries::add);
        if (entries.size() > MAX_ENTRIES) {
            throw new IOException("there are more than " + MAX_ENTRIES + " of them");
        }
        return found;
    }

    /**
     * A hash that changes with any file, because it covers inode numbers and change times. It is
     * stored, and depends on the {@code toString} of these records.
     */
    private long fingerprint() {
        long hash = 0xcbf29ce484222325L; // FNV-1a
        for (Found each : entries) {
            String state = each.node.id() + " " + each.node.attributes() + " " + each.node.size();
            for (byte next : (state + each.path).getBytes(StandardCharsets.UTF_8)) {
                hash = (hash ^ (next & 0xff)) * 0x100000001b3L;
            }
        }
        return hash;
    }

    private void copy(QuarantineWriter writer, QuarantineRequest request) throws IOException {
        long bytes = entries.stream().mapToLong(each -> each.node.size()).sum();
        if (!writer.hasRoomFor(bytes)) {
            throw new IOException(
                    "their %d bytes are more than half of the free space in %s"
                            .formatted(bytes, request.all().directory()));
        }
        request.log().accept(Message.QUARANTINE_BEGUN.line(writer.id()));
        ByteBuffer batch = ByteBuffer.allocate(BATCH_BYTES);
        int number = 0;
        for (Found each : entries) {
            checkCancelled();
            number++;
            unwrittenLines.addAll(
                    ManifestNames.describe(
                            tree, number, each.node, each.node.attributes(), each.path));
            if (each.node.size() > 0) {
                long at = writer.contentPosition() + batch.position();
                copyContent(each, batch, writer);
                unwrittenLines.add(new ManifestLine.Zone(number, 0, each.node.size(), at));
            }
        }
        flush(batch, writer);
        writer.append(List.of(new ManifestLine.Complete()));
        request.log()
                .accept(Message.QUARANTINE_ENDED.line(writer.id(), bytes, number, writer.id()));
    }

    private void copyContent(Found file, ByteBuffer batch, QuarantineWriter writer)
            throws IOException {
        long size = file.node.size();
        for (long offset = 0; offset < size; ) {
            int length = (int) Math.min(batch.remaining(), size - offset);
            read(file, offset, batch.slice(batch.position(), length));
            batch.position(batch.position() + length);
            offset += length;
            if (!batch.hasRemaining()) {
                flush(batch, writer);
                checkCancelled();
            }
        }
    }

    private void read(Found file, long offset, ByteBuffer into) throws IOException {
        int wanted = into.remaining();
        int read;
        try {
            read = tree.read(file.node.id(), offset, into);
        } catch (IOException failed) {
            throw new IOException(
                    ManifestNames.text(file.path)
                            + " cannot be read: "
                            + FailureMessages.reason(failed),
                    failed);
        }
        if (read != wanted) {
            throw new IOException("a process is changing " + ManifestNames.text(file.path));
        }
    }

    private void flush(ByteBuffer batch, QuarantineWriter writer) throws IOException {
        writer.save(batch.flip(), unwrittenLines);
        batch.clear();
        unwrittenLines.clear();
    }

    private void checkCancelled() throws InterruptedIOException {
        if (cancelled.getAsBoolean()) {
            throw new InterruptedIOException("the module is stopping");
        }
    }
}
