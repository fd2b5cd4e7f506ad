package safekit.replication.tree;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.List;
import safekit.core.replication.Attributes;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Operation;
import safekit.linux.file.FileStatus;
import safekit.linux.file.LowerFile;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;

/** A regular file of a {@link HandleTree} through one descriptor. */
record HandleFile(FileId file, int descriptor) implements TreeAccess.OpenFile {
    private static final int SEEK_DATA = 3;
    private static final int SEEK_HOLE = 4;
    private static final int KEEP_SIZE = 1;
    private static final int PUNCH_HOLE = 2;

    /** The most bytes in one system call. Larger writes let the page cache use larger folios. */
    private static final int TRANSFER_BYTES = 256 << 10;

    private static final ThreadLocal<Transfer> TRANSFER = ThreadLocal.withInitial(Transfer::new);

    /** The native memory through which one thread reads and writes files. */
    private static final class Transfer {
        final ByteBuffer bytes = ByteBuffer.allocateDirect(TRANSFER_BYTES);
        final long address = MemorySegment.ofBuffer(bytes).address();
    }

    @Override
    public TreeAccess.Node stat() throws IOException {
        FileStatus status = HandleTree.STATUS.get();
        HandleTree.check(LowerFile.status(descriptor, status), file);
        return HandleTree.node(file, status);
    }

    @Override
    public int read(long offset, ByteBuffer into) throws IOException {
        int start = into.position();
        Transfer buffer = TRANSFER.get();
        while (into.hasRemaining()) {
            int want = Math.min(into.remaining(), TRANSFER_BYTES);
            long at = offset + into.position() - start;
            int got =
                    (int) HandleTree.check(Files.read(descriptor, buffer.address, want, at), file);
            if (got == 0) {
                break;
            }
            into.put(buffer.bytes.clear().limit(got));
        }
        return into.position() - start;
    }

    @Override
    public void write(long offset, ByteBuffer from) throws IOException {
        Transfer buffer = TRANSFER.get();
        long at = offset;
        while (from.hasRemaining()) {
            int piece = Math.min(from.remaining(), TRANSFER_BYTES);
            buffer.bytes.clear().put(0, from, from.position(), piece);
            long done =
                    HandleTree.check(LowerFile.write(descriptor, buffer.address, piece, at), file);
            if (done == 0) {
                throw new FileFailed(file, "nothing could be written", Errno.EIO);
            }
            from.position(from.position() + (int) done);
            at += done;
        }
    }

    @Override
    public void truncate(long size) throws IOException {
        HandleTree.check(Files.truncate(descriptor, size), file);
    }

    @Override
    public List<Operation.ExtendedAttribute> extended() throws IOException {
        return ExtendedAttributes.of(descriptor);
    }

    @Override
    public void replaceExtended(List<Operation.ExtendedAttribute> all) throws IOException {
        try {
            ExtendedAttributes.replace(descriptor, all);
        } catch (FileFailed failed) {
            throw failed.at(file);
        }
    }

    @Override
    public void setAttributes(int mask, Attributes attributes, Moment accessed) throws IOException {
        HandleTree.check(LowerAttributes.set(descriptor, mask, attributes, accessed), file);
    }

    @Override
    public long data(long from) throws IOException {
        long found = Files.seek(descriptor, from, SEEK_DATA);
        return found == -Errno.ENXIO ? Long.MAX_VALUE : HandleTree.check(found, file);
    }

    @Override
    public long hole(long from) throws IOException {
        long found = Files.seek(descriptor, from, SEEK_HOLE);
        return found == -Errno.ENXIO ? from : HandleTree.check(found, file);
    }

    @Override
    public void punch(long offset, long length) throws IOException {
        int mode = PUNCH_HOLE | KEEP_SIZE;
        HandleTree.check(Files.allocate(descriptor, mode, offset, length), file);
    }

    @Override
    public void forgetWriteError() {
        int result = Files.takeWritebackError(descriptor);
        // A sandbox may lack or forbid the call.
        if (result != 0 && result != -Errno.ENOSYS && result != -Errno.EPERM) {
            int _ = Files.forgetCached(descriptor); // The cache may have what the disk lacks.
        }
    }

    @Override
    public void close() {
        Files.close(descriptor);
    }
}
