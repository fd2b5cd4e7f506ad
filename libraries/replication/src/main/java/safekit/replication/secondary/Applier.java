package safekit.replication.secondary;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.wire.Signal;
import safekit.core.replication.Attributes;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Name;
import safekit.core.replication.Operation;
import safekit.replication.settings.Report;
import safekit.replication.tree.FileFailed;
import safekit.replication.tree.TreeAccess;

/**
 * Applies the operations of one session to the files below the write protection. During a resync it
 * removes conflicting files and tolerates missing ones, because their copy follows. Afterwards any
 * mismatch is an error, because the files of both nodes must be equal. Used by one thread.
 */
final class Applier {
    private final TreeAccess tree;
    private final FileTable files = new FileTable();
    private final CopyApplier copyApplier;
    private final OverwriteListener listener;
    private final Map<FileId, Closeable> unnamed = new HashMap<>();
    private final TreeComparison comparison;
    private volatile boolean lenient;
    private final WrittenFiles written = new WrittenFiles();

    /**
     * Begins a session.
     *
     * @param listener is notified of what a resync overwrites
     */
    Applier(
            TreeAccess all,
            boolean lenient,
            OverwriteListener listener,
            Consumer<FileId> detail,
            FoundDifferences verification) {
        this.listener = listener;
        this.tree = listener.equals(OverwriteListener.NONE) ? all : new ObservedTree(all, listener);
        this.lenient = lenient;
        if (!lenient) {
            files.strict();
        }
        copyApplier = new CopyApplier(tree, files, this, detail);
        comparison = new TreeComparison(tree, this, verification);
    }

    /** Whether a resync is in progress, so that the data is inconsistent. */
    boolean lenient() {
        return lenient;
    }

    /** Called when the resync is complete. Returns its statistics. */
    Report.Statistics strict() {
        lenient = false;
        listener.ends();
        files.strict();
        return copyApplier.brought().statistics();
    }

    /**
     * The local file for this id of the primary. Empty if it was deleted, so that there is nothing
     * to do.
     */
    Optional<FileId> file(FileId sender) throws IOException {
        FileId own =
                files.own(sender)
                        .orElseThrow(() -> new IOException(sender + " was not introduced"));
        return FileTable.gone(own) ? Optional.empty() : Optional.of(own);
    }

    FileId directory(FileId sender) throws IOException {
        return file(sender).orElseThrow(() -> new IOException("directory " + sender + " is gone"));
    }

    private Entry here(FileId parent, Name name) throws IOException {
        return new Entry(directory(parent), name);
    }

    /** Writes data of the application. The file stays open until {@link #rest}. */
    void write(FileId sender, long offset, ByteBuffer data, Moment modified) throws IOException {
        if (!written.write(sender, offset, data, modified)) {
            Optional<FileId> own = file(sender);
            if (own.isPresent()) {
                written.open(sender, tree.open(own.get(), true));
                written.write(sender, offset, data, modified);
            }
        }
    }

    /**
     * Sets the modification times of the files that were written, and closes them. This comes
     * before every operation but writes and syncs.
     */
    void rest() throws IOException {
        written.rest();
    }

    /** Closes the files that were written, after an operation failed. */
    void abandon() {
        written.abandon();
    }

    /** Writes data that a resync copies. The times of the file follow later. */
    void copy(FileId sender, long offset, ByteBuffer data) throws IOException {
        copyApplier.copy(sender, offset, data);
    }

    /**
     * Applies an operation, except syncs and the data that {@link #write} and {@link #copy} take.
     * Returns the answer to the primary, or null.
     */
    @Nullable Signal apply(Operation operation, long sequence) throws IOException {
        return switch (operation) {
            case Operation.Compare c ->
                    differences(sequence, c.digests().count(), copyApplier.compare(c));
            case Operation.WholeCompare w ->
                    differences(sequence, w.digests().count(), copyApplier.wholeCompare(w));
            case Operation.VerifyNames v -> differences(sequence, 1, comparison.names(v));
            case Operation.VerifyFile v ->
                    differences(sequence, 1 + v.digests().count(), comparison.file(v));
            case Operation.Listing l -> {
                BitSet made = copyApplier.listing(l);
                yield l.single() ? null : differences(sequence, l.entries().size(), made);
            }
            default -> {
                apply(operation);
                yield null;
            }
        };
    }

    private static Signal differences(long sequence, int count, BitSet differing) {
        byte[] set = differing.toByteArray();
        byte[] bits = Arrays.copyOf(set, (count + 7) / 8);
        return new Signal.Differences(sequence, count, Bytes.copyOf(bits));
    }

    private void apply(Operation operation) throws IOException {
        switch (operation) {
            case Operation.Write w ->
                    write(w.file(), w.offset(), ByteBuffer.wrap(w.data().toArray()), w.modified());
            case Operation.Copy c ->
                    copy(c.file(), c.offset(), ByteBuffer.wrap(c.data().toArray()));
            case Operation.Create create -> create(create);
            case Operation.CreateUnnamed c -> createUnnamed(c);
            case Operation.Link link -> link(link);
            case Operation.Unlink(var parent, var name, var at) -> remove(here(parent, name), at);
            case Operation.RemoveDirectory(var parent, var name, var at) ->
                    remove(here(parent, name), at);
            case Operation.Rename rename -> rename(rename);
            case Operation.Introduce(var file, var entry) -> introduce(file, entry);
            case Operation.Forget(var file) -> forget(file);
            case Operation.Whole whole -> copyApplier.whole(whole);
            case Operation.Hole hole -> copyApplier.hole(hole);
            case Operation.Extended e -> ofFile(e.file(), e);
            case Operation.Compare c -> throw new IOException("a comparison is answered");
            case Operation.WholeCompare c -> throw new IOException("a comparison is answered");
            case Operation.Listing l -> throw new IOException("a listing is answered");
            case Operation.VerifyNames v -> throw new IOException("it is answered");
            case Operation.VerifyFile v -> throw new IOException("it is answered");
            case Operation.Sync s -> throw new IOException("a sync is answered");
            case Operation.Truncate t -> ofFile(t.file(), t);
            case Operation.SetAttributes s -> ofFile(s.file(), s);
            case Operation.Times t -> ofFile(t.file(), t);
            case Operation.SetExtended s -> ofFile(s.file(), s);
            case Operation.RemoveExtended r -> ofFile(r.file(), r);
            case Operation.Allocate a -> ofFile(a.file(), a);
        }
    }

    private void ofFile(FileId sender, Operation operation) throws IOException {
        Optional<FileId> file = file(sender);
        if (file.isEmpty()) {
            return;
        }
        FileId own = file.get();
        switch (operation) {
            case Operation.Truncate t -> {
                if (!lenient || tree.stat(own).size() != t.size()) {
                    tree.truncate(own, t.size());
                }
                modified(own, t.modified());
            }
            case Operation.SetAttributes s ->
                    tree.setAttributes(own, s.mask(), s.attributes(), s.accessed());
            case Operation.Times t -> modified(own, t.modified());
            case Operation.SetExtended s -> tree.setExtended(own, s.name(), s.value(), s.flags());
            case Operation.RemoveExtended r -> removeExtended(own, r.name());
            case Operation.Extended e -> tree.replaceExtended(own, e.all());
            case Operation.Allocate a -> {
                tree.allocate(own, a.mode(), a.offset(), a.length());
                modified(own, a.modified());
            }
            default -> throw new IOException("not an operation on a file: " + operation);
        }
    }

    private void removeExtended(FileId own, Bytes name) throws IOException {
        boolean missing = tree.extended(own).stream().noneMatch(one -> one.name().equals(name));
        if (!lenient || !missing) { // The resync may have removed it already.
            tree.removeExtended(own, name);
        }
    }

    private void modified(FileId own, Moment at) throws IOException {
        var attributes = new Attributes(0, 0, 0, at, at);
        tree.setAttributes(own, Operation.Mask.MODIFIED, attributes, at);
    }

    private void introduce(FileId sender, Entry entry) throws IOException {
        Entry here = here(entry.parent(), entry.name());
        TreeAccess.Node node =
                tree.lookup(here.parent(), here.name())
                        .orElseThrow(() -> new FileFailed(here, "is not here"));
        if (!lenient && files.takenByAnother(node.id(), sender)) {
            throw new FileFailed(here, "is another file here");
        }
        files.bind(sender, node.id());
    }

    private void create(Operation.Create c) throws IOException {
        Entry here = here(c.parent(), c.name());
        if (lenient && replaces(c, here)) {
            return;
        }
        TreeAccess.Node made = tree.create(here, c.attributes(), c.device(), c.target());
        files.bind(c.file(), made.id());
        modified(here.parent(), c.at());
    }

    /**
     * During a resync: whether the file that has this name is the right one already. If not, it is
     * removed.
     */
    private boolean replaces(Operation.Create c, Entry here) throws IOException {
        Optional<FileId> own = files.own(c.file()).filter(id -> !FileTable.gone(id));
        if (own.isPresent() && makeRoom(here, own.get())) {
            tree.link(own.get(), here); // A symbolic link that was listed with two names at once.
        }
        Optional<TreeAccess.Node> there = tree.lookup(here.parent(), here.name());
        if (there.isEmpty()) {
            return false;
        }
        boolean same =
                there.get().symlink()
                        && type(c.attributes()) == TreeAccess.Modes.SYMLINK
                        && copyApplier.free(there.get(), c.file())
                        && tree.target(there.get().id()).equals(c.target());
        if (!same) {
            removeAll(here, there.get());
            return false;
        }
        files.bind(c.file(), there.get().id());
        tree.replaceExtended(there.get().id(), List.of()); // The primary's attributes follow.
        tree.setAttributes(there.get().id(), Operation.Mask.EQUAL, c.attributes(), c.at());
        return true;
    }

    private void createUnnamed(Operation.CreateUnnamed c) throws IOException {
        TreeAccess.Unnamed made = tree.createUnnamed(directory(c.directory()), c.attributes());
        unnamed.put(made.id(), made.kept());
        files.bind(c.file(), made.id());
    }

    private void forget(FileId sender) throws IOException {
        Optional<FileId> own = files.own(sender);
        if (own.isPresent()) {
            letGo(own.get());
        }
        files.forget(sender);
    }

    /**
     * Closes the descriptor that keeps an unnamed file alive, once the file has a name or will
     * never get one.
     */
    private void letGo(FileId own) throws IOException {
        Closeable kept = unnamed.remove(own);
        if (kept != null) {
            kept.close();
        }
    }

    /** If the previous applier belongs to another session, closes its unnamed files. */
    Applier after(@Nullable Applier other) throws IOException {
        if (other != null && other != this) {
            for (FileId own : List.copyOf(other.unnamed.keySet())) {
                other.letGo(own);
            }
        }
        return this;
    }

    private void link(Operation.Link l) throws IOException {
        Entry here = here(l.parent(), l.name());
        Optional<FileId> own = file(l.file());
        if (own.isEmpty()) {
            throw new IOException("a file without a name is linked");
        }
        if (lenient && !makeRoom(here, own.get())) {
            return;
        }
        tree.link(own.get(), here);
        letGo(own.get());
        modified(here.parent(), l.at());
    }

    /** Removes what has this name. Returns false when it is the wanted file itself, which stays. */
    boolean makeRoom(Entry here, FileId wanted) throws IOException {
        Optional<TreeAccess.Node> there = tree.lookup(here.parent(), here.name());
        if (there.isPresent() && there.get().id().equals(wanted)) {
            return false;
        }
        if (there.isPresent()) {
            removeAll(here, there.get());
        }
        return true;
    }

    private void remove(Entry here, Moment at) throws IOException {
        Optional<TreeAccess.Node> there = tree.lookup(here.parent(), here.name());
        if (there.isEmpty()) {
            if (!lenient) {
                throw new FileFailed(here, "is not here");
            }
        } else if (lenient) {
            removeAll(here, there.get());
        } else {
            removeOne(here, there.get());
        }
        modified(here.parent(), at);
    }

    private void removeOne(Entry here, TreeAccess.Node node) throws IOException {
        if (node.directory()) {
            tree.removeDirectory(here);
        } else {
            tree.unlink(here);
        }
        if (node.directory() || node.links() == 1) {
            files.removed(node.id());
        }
    }

    /**
     * Removes a file, or a directory with everything in it. This is not recursive, because a tree
     * may be very deep.
     */
    void removeAll(Entry here, TreeAccess.Node node) throws IOException {
        var stack = new ArrayDeque<Removal>();
        stack.push(removal(here, node));
        while (!stack.isEmpty()) {
            Removal last = stack.peek();
            if (last.below.hasNext()) {
                Name name = last.below.next();
                Optional<TreeAccess.Node> child = tree.lookup(last.node.id(), name);
                if (child.isPresent()) {
                    stack.push(removal(new Entry(last.node.id(), name), child.get()));
                }
            } else {
                stack.pop();
                removeOne(last.here, last.node);
            }
        }
    }

    private Removal removal(Entry here, TreeAccess.Node node) throws IOException {
        List<Name> below = node.directory() ? tree.list(node.id()) : List.of();
        return new Removal(here, node, below.iterator());
    }

    /** A file or directory to be removed once everything below it is. */
    private record Removal(Entry here, TreeAccess.Node node, Iterator<Name> below) {}

    private void rename(Operation.Rename r) throws IOException {
        Entry from = here(r.from().parent(), r.from().name());
        Entry to = here(r.to().parent(), r.to().name());
        Optional<TreeAccess.Node> moved = tree.lookup(from.parent(), from.name());
        Optional<TreeAccess.Node> target = tree.lookup(to.parent(), to.name());
        boolean exchange = r.how() == Operation.Rename.How.EXCHANGE;
        boolean same =
                moved.isPresent()
                        && target.isPresent()
                        && moved.get().id().equals(target.get().id());
        if (target.isPresent() && !exchange && !same) {
            if (lenient) {
                removeAll(to, target.get());
            } else if (target.get().directory() || target.get().links() == 1) {
                files.removed(target.get().id());
            }
        }
        tree.rename(from, to, r.how());
        modified(from.parent(), r.left());
        if (!to.parent().equals(from.parent())) {
            modified(to.parent(), r.at());
        }
    }

    static int type(Attributes attributes) {
        return attributes.mode() & TreeAccess.Modes.TYPE;
    }
}
