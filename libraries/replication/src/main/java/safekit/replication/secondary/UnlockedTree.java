package safekit.replication.secondary;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Attributes;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Operation;
import safekit.linux.sys.Errno;
import safekit.replication.tree.FileFailed;
import safekit.replication.tree.ForwardingFile;
import safekit.replication.tree.ForwardingTree;
import safekit.replication.tree.LiftedFlags;
import safekit.replication.tree.TreeAccess;

/**
 * A tree that can change files which are immutable or append-only on this node ({@code chattr +i}
 * or {@code +a}). If a change fails for that reason, the flags are cleared for that change and then
 * restored. Used by the applier thread.
 */
public final class UnlockedTree extends ForwardingTree {
    /** At most this many files are reported to {@link #found}. */
    private static final int MAX_REPORTED = 100;

    private final BiConsumer<FileId, Integer> found;
    private final Set<FileId> reported = new HashSet<>();

    /**
     * @param found called once for each file whose flags forbid a change, with these flags
     */
    public UnlockedTree(TreeAccess below, BiConsumer<FileId, Integer> found) {
        super(below);
        this.found = found;
    }

    private interface Change<T> {
        T make() throws IOException;
    }

    private interface Action {
        void run() throws IOException;
    }

    private void change(Action action, FileId file) throws IOException {
        change(action, List.of(file), List.of());
    }

    private void change(Action action, List<FileId> files, List<Entry> names) throws IOException {
        changed(
                () -> {
                    action.run();
                    return this;
                },
                files,
                names);
    }

    /**
     * Makes a change. If that is forbidden, tries again without the flags of these files, of the
     * files with these names, and of the directories of the names.
     */
    private <T> T changed(Change<T> change, List<FileId> files, List<Entry> names)
            throws IOException {
        try {
            return change.make();
        } catch (FileFailed refused) {
            List<LiftedFlags> lifted =
                    refused.errno() == Errno.EPERM ? lift(files, names) : List.of();
            if (lifted.isEmpty()) {
                throw refused;
            }
            try {
                return change.make();
            } finally {
                lifted.forEach(LiftedFlags::close);
            }
        }
    }

    private List<LiftedFlags> lift(List<FileId> files, List<Entry> names) throws IOException {
        var all = new ArrayList<>(files);
        for (Entry entry : names) {
            all.add(entry.parent());
            Optional<Node> node = below.lookup(entry.parent(), entry.name());
            node.ifPresent(there -> all.add(there.id()));
        }
        var lifted = new ArrayList<LiftedFlags>();
        for (FileId file : all) {
            LiftedFlags unlocked = below.unlock(file);
            if (unlocked.flags() == 0) {
                unlocked.close();
            } else {
                lifted.add(unlocked);
                if (reported.size() < MAX_REPORTED && reported.add(file)) {
                    found.accept(file, unlocked.flags());
                }
            }
        }
        return lifted;
    }

    /** Opens a file. Its flags are set again when it is closed. */
    @Override
    public OpenFile open(FileId file, boolean writing) throws IOException {
        try {
            return below.open(file, writing);
        } catch (FileFailed refused) {
            List<LiftedFlags> lifted =
                    refused.errno() == Errno.EPERM ? lift(List.of(file), List.of()) : List.of();
            if (lifted.isEmpty()) {
                throw refused;
            }
            LiftedFlags unlocked = lifted.getFirst();
            try {
                return new UnlockedFile(below.open(file, writing), unlocked);
            } catch (IOException failed) {
                unlocked.close();
                throw failed;
            }
        }
    }

    @Override
    public Node make(Entry at, int mode, long device, Bytes target) throws IOException {
        return changed(() -> below.make(at, mode, device, target), List.of(), List.of(at));
    }

    @Override
    public Node create(Entry at, Attributes attributes, long device, Bytes target)
            throws IOException {
        return changed(() -> below.create(at, attributes, device, target), List.of(), List.of(at));
    }

    @Override
    public Unnamed createUnnamed(FileId directory, Attributes attributes) throws IOException {
        return changed(
                () -> below.createUnnamed(directory, attributes), List.of(directory), List.of());
    }

    @Override
    public void write(FileId file, long offset, java.nio.ByteBuffer from) throws IOException {
        try (OpenFile open = open(file, true)) {
            open.write(offset, from);
        }
    }

    @Override
    public void truncate(FileId file, long size) throws IOException {
        change(() -> below.truncate(file, size), file);
    }

    @Override
    public void allocate(FileId file, int mode, long offset, long length) throws IOException {
        change(() -> below.allocate(file, mode, offset, length), file);
    }

    @Override
    public void link(FileId file, Entry at) throws IOException {
        change(() -> below.link(file, at), List.of(file), List.of(at));
    }

    @Override
    public void unlink(Entry at) throws IOException {
        change(() -> below.unlink(at), List.of(), List.of(at));
    }

    @Override
    public void removeDirectory(Entry at) throws IOException {
        change(() -> below.removeDirectory(at), List.of(), List.of(at));
    }

    @Override
    public void rename(Entry from, Entry to, Operation.Rename.How how) throws IOException {
        change(() -> below.rename(from, to, how), List.of(), List.of(from, to));
    }

    @Override
    public void setAttributes(FileId file, int mask, Attributes attributes, Moment accessed)
            throws IOException {
        change(() -> below.setAttributes(file, mask, attributes, accessed), file);
    }

    @Override
    public void setExtended(FileId file, Bytes name, Bytes value, int flags) throws IOException {
        change(() -> below.setExtended(file, name, value, flags), file);
    }

    @Override
    public void removeExtended(FileId file, Bytes name) throws IOException {
        change(() -> below.removeExtended(file, name), file);
    }

    @Override
    public void replaceExtended(FileId file, List<Operation.ExtendedAttribute> all)
            throws IOException {
        change(() -> below.replaceExtended(file, all), file);
    }

    /** A file that is open for writing while its flags are lifted. */
    private record UnlockedFile(OpenFile below, LiftedFlags unlocked) implements ForwardingFile {
        @Override
        public void close() {
            below.close();
            unlocked.close();
        }
    }
}
