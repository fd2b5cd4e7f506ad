package safekit.replication.secondary;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Attributes;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Operation;
import safekit.replication.tree.ForwardingFile;
import safekit.replication.tree.ForwardingTree;
import safekit.replication.tree.LockFlags;
import safekit.replication.tree.TreeAccess;

/** A tree that notifies a listener of what is about to be overwritten. Used by one thread. */
public final class ObservedTree extends ForwardingTree {
    private final OverwriteListener listener;

    public ObservedTree(TreeAccess below, OverwriteListener listener) {
        super(below);
        this.listener = listener;
    }

    @Override
    public OpenFile open(FileId file, boolean writing) throws IOException {
        OpenFile open = below.open(file, writing);
        return writing ? new ObservedFile(file, open, listener) : open;
    }

    @Override
    public Node make(Entry at, int mode, long device, Bytes target) throws IOException {
        listener.beforeCreate(at);
        return made(below.make(at, mode, device, target));
    }

    @Override
    public Node create(Entry at, Attributes attributes, long device, Bytes target)
            throws IOException {
        listener.beforeCreate(at);
        return made(below.create(at, attributes, device, target));
    }

    private Node made(Node node) {
        listener.created(node.id());
        return node;
    }

    @Override
    public void write(FileId file, long offset, ByteBuffer from) throws IOException {
        listener.beforeWrite(file, offset, from.remaining());
        below.write(file, offset, from);
    }

    @Override
    public void truncate(FileId file, long size) throws IOException {
        listener.beforeTruncate(file, size);
        below.truncate(file, size);
    }

    @Override
    public void allocate(FileId file, int mode, long offset, long length) throws IOException {
        listener.beforeWrite(file, offset, length);
        below.allocate(file, mode, offset, length);
    }

    @Override
    public void unlink(Entry at) throws IOException {
        removes(at);
        below.unlink(at);
    }

    @Override
    public void removeDirectory(Entry at) throws IOException {
        removes(at);
        below.removeDirectory(at);
    }

    private void removes(Entry at) throws IOException {
        Optional<Node> node = below.lookup(at.parent(), at.name());
        if (node.isPresent()) {
            listener.beforeRemove(at, node.get());
        }
    }

    @Override
    public void link(FileId file, Entry at) throws IOException {
        listener.beforeCreate(at);
        below.link(file, at);
    }

    @Override
    public void rename(Entry from, Entry to, Operation.Rename.How how) throws IOException {
        listener.beforeRename(from, to, how == Operation.Rename.How.EXCHANGE);
        below.rename(from, to, how);
    }

    @Override
    public void setExtended(FileId file, Bytes name, Bytes value, int flags) throws IOException {
        if (!name.equals(LockFlags.ATTRIBUTE)) { // Which replaces nothing.
            listener.beforeReplaceExtended(below.stat(file));
        }
        below.setExtended(file, name, value, flags);
    }

    @Override
    public void removeExtended(FileId file, Bytes name) throws IOException {
        listener.beforeReplaceExtended(below.stat(file));
        below.removeExtended(file, name);
    }

    @Override
    public void replaceExtended(FileId file, List<Operation.ExtendedAttribute> all)
            throws IOException {
        if (differ(below.extended(file), all)) {
            listener.beforeReplaceExtended(below.stat(file));
        }
        below.replaceExtended(file, all);
    }

    private static boolean differ(
            List<Operation.ExtendedAttribute> some, List<Operation.ExtendedAttribute> others) {
        return !Set.copyOf(some).equals(Set.copyOf(others));
    }

    @Override
    public void setAttributes(FileId file, int mask, Attributes attributes, Moment accessed)
            throws IOException {
        listener.beforeSetAttributes(below.stat(file), mask, attributes);
        below.setAttributes(file, mask, attributes, accessed);
    }

    /** A file of this tree while it is open for writing. */
    private record ObservedFile(FileId id, OpenFile below, OverwriteListener listener)
            implements ForwardingFile {
        @Override
        public void write(long offset, ByteBuffer from) throws IOException {
            listener.beforeWrite(id, offset, from.remaining());
            below.write(offset, from);
        }

        @Override
        public void truncate(long size) throws IOException {
            listener.beforeTruncate(id, size);
            below.truncate(size);
        }

        @Override
        public void replaceExtended(List<Operation.ExtendedAttribute> all) throws IOException {
            if (differ(below.extended(), all)) {
                listener.beforeReplaceExtended(below.stat());
            }
            below.replaceExtended(all);
        }

        @Override
        public void setAttributes(int mask, Attributes attributes, Moment accessed)
                throws IOException {
            listener.beforeSetAttributes(below.stat(), mask, attributes);
            below.setAttributes(mask, attributes, accessed);
        }

        @Override
        public void punch(long offset, long length) throws IOException {
            listener.beforeWrite(id, offset, length);
            below.punch(offset, length);
        }
    }
}
