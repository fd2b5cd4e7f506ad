package safekit.replication.tree;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import safekit.core.config.cluster.Node;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Attributes;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Operation;
import safekit.linux.file.InodeId;
import safekit.linux.view.TreeSnapshot;

/** A tree that announces each change to the snapshots of its directories, while there are any. */
public final class SnapshotTree extends ForwardingTree {
    private static final int KEEP_SIZE = 1;
    private static final int PUNCH_HOLE = 2;

    private final HandleTree handles;
    private volatile List<TreeSnapshot> snapshots = List.of();

    private interface Announcement {
        void to(TreeSnapshot snapshot, InodeId file) throws IOException;
    }

    public SnapshotTree(HandleTree handles) {
        super(handles);
        this.handles = handles;
    }

    /**
     * @param all one for each directory, set between two changes; or none, at any time
     */
    public void setSnapshots(List<TreeSnapshot> all) {
        snapshots = all;
    }

    private void announce(FileId file, Announcement announcement) throws IOException {
        List<TreeSnapshot> now = snapshots;
        if (!now.isEmpty()) {
            InodeId inode = handles.lower(file);
            announcement.to(now.get(HandleTree.directory(file)), inode);
        }
    }

    private void beforeChange(FileId file) throws IOException {
        announce(file, TreeSnapshot::beforeChange);
    }

    private void beforeWrite(FileId file, long from, long to, long newBytes) throws IOException {
        if (!snapshots.isEmpty()) { // Otherwise a write allocates nothing.
            announce(file, (snapshot, inode) -> snapshot.beforeWrite(inode, from, to, newBytes));
        }
    }

    private void beforeNameChange(Entry at, boolean unlinks) throws IOException {
        announce(
                at.parent(),
                (snapshot, directory) ->
                        snapshot.beforeNameChange(directory, at.name().bytes(), unlinks));
    }

    private void removed(Entry at) throws IOException {
        announce(
                at.parent(),
                (snapshot, directory) -> snapshot.removed(directory, at.name().bytes()));
    }

    private Node created(Node node) throws IOException {
        announce(node.id(), TreeSnapshot::created);
        return node;
    }

    @Override
    public OpenFile open(FileId file, boolean writing) throws IOException {
        OpenFile open = below.open(file, writing);
        return writing ? new WrittenFile(this, file, open) : open;
    }

    @Override
    public LiftedFlags unlock(FileId file) throws IOException {
        beforeChange(file);
        return below.unlock(file);
    }

    @Override
    public void write(FileId file, long offset, ByteBuffer from) throws IOException {
        beforeWrite(file, offset, offset + from.remaining(), from.remaining());
        below.write(file, offset, from);
    }

    @Override
    public void truncate(FileId file, long size) throws IOException {
        beforeWrite(file, size, Long.MAX_VALUE, 0);
        below.truncate(file, size);
    }

    @Override
    public void allocate(FileId file, int mode, long offset, long length) throws IOException {
        boolean keepsData = (mode & ~KEEP_SIZE) == 0;
        beforeWrite(
                file,
                offset,
                keepsData ? offset : offset + length,
                (mode & PUNCH_HOLE) == 0 ? length : 0);
        below.allocate(file, mode, offset, length);
    }

    @Override
    public Node create(Entry at, Attributes attributes, long device, Bytes target)
            throws IOException {
        beforeNameChange(at, false);
        return created(below.create(at, attributes, device, target));
    }

    @Override
    public Node make(Entry at, int mode, long device, Bytes target) throws IOException {
        beforeNameChange(at, false);
        return created(below.make(at, mode, device, target));
    }

    @Override
    public Unnamed createUnnamed(FileId directory, Attributes attributes) throws IOException {
        Unnamed file = below.createUnnamed(directory, attributes);
        announce(file.id(), TreeSnapshot::created);
        return new Unnamed(
                file.id(),
                () -> {
                    try (Closeable _ = file.kept()) {
                        announce(file.id(), TreeSnapshot::closed);
                    }
                });
    }

    @Override
    public void link(FileId file, Entry at) throws IOException {
        beforeChange(file);
        beforeNameChange(at, false);
        below.link(file, at);
    }

    @Override
    public void unlink(Entry at) throws IOException {
        beforeNameChange(at, true);
        below.unlink(at);
        removed(at);
    }

    @Override
    public void removeDirectory(Entry at) throws IOException {
        beforeNameChange(at, true);
        below.removeDirectory(at);
        removed(at);
    }

    @Override
    public void rename(Entry from, Entry to, Operation.Rename.How how) throws IOException {
        beforeNameChange(from, false);
        beforeNameChange(to, how != Operation.Rename.How.EXCHANGE && !from.equals(to));
        below.rename(from, to, how);
        removed(from);
    }

    @Override
    public void setAttributes(FileId file, int mask, Attributes attributes, Moment accessed)
            throws IOException {
        beforeChange(file);
        below.setAttributes(file, mask, attributes, accessed);
    }

    @Override
    public void setExtended(FileId file, Bytes name, Bytes value, int flags) throws IOException {
        beforeChange(file);
        below.setExtended(file, name, value, flags);
    }

    @Override
    public void removeExtended(FileId file, Bytes name) throws IOException {
        beforeChange(file);
        below.removeExtended(file, name);
    }

    @Override
    public void replaceExtended(FileId file, List<Operation.ExtendedAttribute> all)
            throws IOException {
        beforeChange(file);
        below.replaceExtended(file, all);
    }

    private record WrittenFile(SnapshotTree tree, FileId id, OpenFile below)
            implements ForwardingFile {
        @Override
        public void write(long offset, ByteBuffer from) throws IOException {
            tree.beforeWrite(id, offset, offset + from.remaining(), from.remaining());
            below.write(offset, from);
        }

        @Override
        public void truncate(long size) throws IOException {
            tree.beforeWrite(id, size, Long.MAX_VALUE, 0);
            below.truncate(size);
        }

        @Override
        public void punch(long offset, long length) throws IOException {
            tree.beforeWrite(id, offset, offset + length, 0);
            below.punch(offset, length);
        }

        @Override
        public void replaceExtended(List<Operation.ExtendedAttribute> all) throws IOException {
            tree.beforeChange(id);
            below.replaceExtended(all);
        }

        @Override
        public void setAttributes(int mask, Attributes attributes, Moment accessed)
                throws IOException {
            tree.beforeChange(id);
            below.setAttributes(mask, attributes, accessed);
        }
    }
}
