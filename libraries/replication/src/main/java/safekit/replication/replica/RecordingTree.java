package safekit.replication.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Attributes;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Operation;
import safekit.replication.tree.ForwardingFile;
import safekit.replication.tree.ForwardingTree;
import safekit.replication.tree.TreeAccess;

/**
 * The secondary's tree, whose changes are recorded for the time when this node feeds the replica.
 */
final class RecordingTree extends ForwardingTree {
    private final ChangeRecorder recorder;

    RecordingTree(TreeAccess below, ChangeRecorder recorder) {
        super(below);
        this.recorder = recorder;
    }

    @Override
    public OpenFile open(FileId file, boolean writing) throws IOException {
        OpenFile open = below.open(file, writing);
        return writing ? new RecordingFile(recorder, file, open) : open;
    }

    @Override
    public void write(FileId file, long offset, ByteBuffer from) throws IOException {
        recorder.written(file, offset, from.remaining());
        below.write(file, offset, from);
    }

    @Override
    public void truncate(FileId file, long size) throws IOException {
        recorder.resized(file, size);
        below.truncate(file, size);
    }

    @Override
    public void allocate(FileId file, int mode, long offset, long length) throws IOException {
        recorder.written(file, offset, length);
        below.allocate(file, mode, offset, length);
    }

    @Override
    public Node create(Entry at, Attributes attributes, long device, Bytes target)
            throws IOException {
        recorder.nameChanged(at);
        return below.create(at, attributes, device, target);
    }

    @Override
    public Node make(Entry at, int mode, long device, Bytes target) throws IOException {
        recorder.nameChanged(at);
        return below.make(at, mode, device, target);
    }

    @Override
    public void link(FileId file, Entry at) throws IOException {
        recorder.nameChanged(at);
        below.link(file, at);
    }

    @Override
    public void unlink(Entry at) throws IOException {
        recorder.nameChanged(at);
        below.unlink(at);
    }

    @Override
    public void removeDirectory(Entry at) throws IOException {
        recorder.nameChanged(at);
        below.removeDirectory(at);
    }

    @Override
    public void rename(Entry from, Entry to, Operation.Rename.How how) throws IOException {
        recorder.nameChanged(from);
        recorder.nameChanged(to);
        below.rename(from, to, how);
        if (recorder.isRecording()) {
            below.lookup(to.parent(), to.name())
                    .ifPresent(node -> recorder.moved(node.id(), from, to));
        }
    }

    @Override
    public void setAttributes(FileId file, int mask, Attributes attributes, Moment accessed)
            throws IOException {
        recorder.attributesChanged(file);
        below.setAttributes(file, mask, attributes, accessed);
    }

    @Override
    public void setExtended(FileId file, Bytes name, Bytes value, int flags) throws IOException {
        recorder.attributesChanged(file);
        below.setExtended(file, name, value, flags);
    }

    @Override
    public void removeExtended(FileId file, Bytes name) throws IOException {
        recorder.attributesChanged(file);
        below.removeExtended(file, name);
    }

    @Override
    public void replaceExtended(FileId file, List<Operation.ExtendedAttribute> all)
            throws IOException {
        recorder.attributesChanged(file);
        below.replaceExtended(file, all);
    }

    private record RecordingFile(ChangeRecorder recorder, FileId file, OpenFile below)
            implements ForwardingFile {
        @Override
        public void write(long offset, ByteBuffer from) throws IOException {
            recorder.written(file, offset, from.remaining());
            below.write(offset, from);
        }

        @Override
        public void truncate(long size) throws IOException {
            recorder.resized(file, size);
            below.truncate(size);
        }

        @Override
        public void punch(long offset, long length) throws IOException {
            recorder.written(file, offset, length);
            below.punch(offset, length);
        }

        @Override
        public void replaceExtended(List<Operation.ExtendedAttribute> all) throws IOException {
            recorder.attributesChanged(file);
            below.replaceExtended(all);
        }

        @Override
        public void setAttributes(int mask, Attributes attributes, Moment accessed)
                throws IOException {
            recorder.attributesChanged(file);
            below.setAttributes(mask, attributes, accessed);
        }
    }
}
