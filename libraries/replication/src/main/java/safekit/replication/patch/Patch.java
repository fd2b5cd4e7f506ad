package safekit.replication.patch;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Entry;
import safekit.core.replication.Extents;
import safekit.core.replication.FileId;
import safekit.core.replication.LogRecord;
import safekit.core.replication.Name;
import safekit.core.replication.Operation;
import safekit.core.replication.Path;
import safekit.replication.log.ExtentFiles;
import safekit.replication.tree.LockFlags;
import safekit.replication.tree.TreeAccess;

/**
 * A patch in a file, and the replicated directories that it is for. Nothing else may change these.
 * Not thread-safe.
 */
@SuppressWarnings("exports") // Only the engine creates one.
public final class Patch {
    private static final int BUFFER_BYTES = 1 << 16;

    private final java.nio.file.Path file;
    private final TreeAccess tree;
    private final List<String> directories;
    private TreeAccess.@Nullable OpenFile open;
    private @Nullable FileId selected;

    private interface Step {
        void take(Edit edit) throws IOException;
    }

    public Patch(java.nio.file.Path file, TreeAccess tree, List<String> directories) {
        this.file = file;
        this.tree = tree;
        this.directories = directories;
    }

    /** Fails unless the patch is complete, and the volumes have room for what it adds. */
    public void verify() throws IOException {
        List<Long> growth = read(_ -> {});
        for (int i = 0; i < growth.size(); i++) {
            long free = tree.space(i).bytes();
            if (growth.get(i) > free) {
                throw new IOException(
                        "the volume of %s needs up to %d MiB, and has only %d MiB free"
                                .formatted(
                                        directories.get(i),
                                        Math.ceilDiv(growth.get(i), 1 << 20),
                                        free >> 20));
            }
        }
    }

    /** What must be in the extent log before {@link #apply} changes anything. */
    public List<LogRecord> records(int extentBytes) throws IOException {
        var records = new Extents();
        List<Long> _ =
                read(edit -> {
                    if (records.size() > ExtentFiles.MAX_RECORDS) {
                        records.addEverything();
                    }
                    if (!records.everything()) {
                        record(edit, records, extentBytes);
                    }
                });
        return records.records();
    }

    /** What does not exist yet is below a name that has been recorded. */
    private void record(Edit edit, Extents records, int extentBytes) throws IOException {
        switch (edit) {
            case Edit.Remove(Path path) -> recordName(path, records);
            case Edit.Create create -> recordName(create.path(), records);
            case Edit.Link link -> recordName(link.path(), records);
            case Edit.Open(Path path, long size) -> {
                TreeAccess.Node node = find(path, records::add).orElse(null);
                selected = node == null || !node.regular() ? null : node.id();
                if (node != null && node.regular() && node.size() != size) {
                    records.add(
                            new LogRecord.Tail(
                                    node.id(), Math.min(size, node.size()) / extentBytes));
                }
            }
            case Edit.Data(long offset, ByteBuffer bytes) ->
                    recordData(offset, bytes.remaining(), records, extentBytes);
            case Edit.Hole(long offset, long length) ->
                    recordData(offset, length, records, extentBytes);
            case Edit.Finish finish ->
                    find(finish.path(), records::add)
                            .ifPresent(node -> records.add(new LogRecord.AttributesOf(node.id())));
        }
    }

    private void recordName(Path path, Extents records) throws IOException {
        find(parent(path), records::add)
                .filter(TreeAccess.Node::directory)
                .ifPresent(node ->
                        records.add(
                                new LogRecord.NameOf(
                                        new Entry(node.id(), path.names().getLast()))));
    }

    private void recordData(long offset, long length, Extents records, int extentBytes) {
        if (selected != null) {
            long first = offset / extentBytes;
            records.add(
                    new LogRecord.Data(
                            selected, first, (offset + length - 1) / extentBytes - first + 1));
        }
    }

    /** Returns when the changes are on the disk. After a failure or a crash, it can be repeated. */
    public void apply() throws IOException {
        try {
            List<Long> _ = read(this::apply);
        } finally {
            closeFile();
        }
        tree.syncAll();
    }

    private void apply(Edit edit) throws IOException {
        switch (edit) {
            case Edit.Remove(Path path) -> remove(entry(path));
            case Edit.Create(Path path, int mode, long device, Bytes target) -> {
                Entry entry = entry(path);
                remove(entry);
                var _ = tree.make(entry, mode, device, target);
            }
            case Edit.Link(Path path, Path existing) -> {
                Entry entry = entry(path);
                remove(entry);
                tree.link(require(existing), entry);
            }
            case Edit.Open(Path path, long size) -> {
                open = tree.open(require(path), true);
                if (open.stat().size() != size) {
                    open.truncate(size);
                }
            }
            case Edit.Data(long offset, ByteBuffer bytes) ->
                    Objects.requireNonNull(open).write(offset, bytes);
            case Edit.Hole(long offset, long length) ->
                    Objects.requireNonNull(open).punch(offset, length);
            case Edit.Finish(Path path, var attributes, int locks, var extended) -> {
                closeFile();
                FileId id = require(path);
                tree.replaceExtended(id, extended);
                tree.setAttributes(id, Operation.Mask.EQUAL, attributes, attributes.modified());
                if (locks != 0) {
                    tree.setExtended(
                            id, LockFlags.ATTRIBUTE, Bytes.copyOf(new byte[] {(byte) locks}), 0);
                }
            }
        }
    }

    private void closeFile() {
        if (open != null) {
            open.close();
            open = null;
        }
    }

    private void remove(Entry entry) throws IOException {
        TreeAccess.Node node = tree.lookup(entry.parent(), entry.name()).orElse(null);
        if (node != null && node.directory()) {
            for (Name name : tree.list(node.id())) {
                remove(new Entry(node.id(), name));
            }
            tree.removeDirectory(entry);
        } else if (node != null) {
            tree.unlink(entry);
        }
    }

    private Entry entry(Path path) throws IOException {
        return new Entry(require(parent(path)), path.names().getLast());
    }

    private static Path parent(Path path) {
        return new Path(path.root(), path.names().subList(0, path.names().size() - 1));
    }

    private FileId require(Path path) throws IOException {
        Optional<TreeAccess.Node> node = find(path, _ -> {});
        if (node.isEmpty()) {
            var name = new StringBuilder(directories.get(path.root().generation()));
            path.names().forEach(each -> name.append('/').append(each));
            throw new IOException(name + " is missing");
        }
        return node.get().id();
    }

    /**
     * @param places gets the place of each file on the way
     */
    private Optional<TreeAccess.Node> find(Path path, Consumer<LogRecord> places)
            throws IOException {
        Optional<TreeAccess.Node> found = Optional.of(tree.stat(path.root()));
        for (Name name : path.names()) {
            if (found.isEmpty() || !found.get().directory()) {
                return Optional.empty();
            }
            var entry = new Entry(found.get().id(), name);
            found = tree.lookup(entry.parent(), name);
            found.ifPresent(node -> places.accept(new LogRecord.Node(node.id(), entry)));
        }
        return found;
    }

    /** Returns by how many bytes each directory may grow. */
    private List<Long> read(Step step) throws IOException {
        try (var in =
                new DataInputStream(
                        new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES))) {
            List<String> expected = PatchFormat.readHeader(in);
            if (!expected.equals(directories)) {
                throw new IOException("it is for the directories " + String.join(", ", expected));
            }
            for (Edit edit = PatchFormat.read(in); edit != null; edit = PatchFormat.read(in)) {
                step.take(edit);
            }
            var growth = new ArrayList<Long>();
            while (growth.size() < directories.size()) {
                growth.add(in.readLong());
            }
            return growth;
        } catch (EOFException e) {
            throw new IOException(file + " is incomplete", e);
        }
    }
}
