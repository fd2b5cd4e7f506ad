package safekit.replication.resync;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.wire.Signal;
import safekit.core.replication.BlockCompare;
import safekit.core.replication.BlockHash;
import safekit.core.replication.FileId;
import safekit.core.replication.Operation;
import safekit.replication.primary.ChangeLocks;
import safekit.replication.primary.Sender;
import safekit.replication.tree.TreeAccess;
import safekit.replication.tree.Xxh3;

/**
 * Copies the files that one part of a directory listing names. Each small file is one operation:
 * with its data if the secondary had to create the file, else with hashes. Large files are left to
 * {@link FileCopy}. The readers run this.
 */
final class SmallFiles {
    /** A file up to this many bytes is copied as a whole. */
    private static final int MAX_FILE_BYTES = 256 << 10;

    private static final int BATCH_FILES = 16;
    private static final long BATCH_BYTES = 1 << 20;

    private final Sender sender;
    private final TreeAccess tree;
    private final StepRunner steps;
    private final ReaderPool readers;
    private final PendingRequests requests;
    private final FileCopy copy;
    private final BandwidthLimit limit;
    private final long trustedUntil;
    private final BlockHash hash = new Xxh3();
    private int pendingFiles;

    SmallFiles(
            Sender sender,
            TreeAccess tree,
            StepRunner steps,
            ReaderPool readers,
            PendingRequests requests,
            FileCopy copy,
            BandwidthLimit limit,
            long trustedUntil) {
        this.sender = sender;
        this.tree = tree;
        this.steps = steps;
        this.readers = readers;
        this.requests = requests;
        this.copy = copy;
        this.limit = limit;
        this.trustedUntil = trustedUntil;
    }

    /** The number of files in the parts that are not complete. The caller holds the lock. */
    int pendingFiles() {
        return pendingFiles;
    }

    /** Copies these files, which the secondary may have. The caller holds the lock. */
    void enqueue(List<TreeAccess.Node> nodes) {
        if (!nodes.isEmpty()) {
            pendingFiles += nodes.size();
            readers.add(new Part(nodes));
        }
    }

    /**
     * Copies these files when the secondary has said which of them it had to create. The caller
     * holds the lock.
     *
     * @param sequence of the listing that asks
     * @param positions of the nodes in it
     */
    void enqueueWhenAnswered(long sequence, List<TreeAccess.Node> nodes, List<Integer> positions) {
        pendingFiles += nodes.size();
        var part = new Part(nodes);
        requests.register(
                sequence,
                1,
                answer -> {
                    BitSet made = BitSet.valueOf(answer.differing().toArray());
                    for (int i = 0; i < positions.size(); i++) {
                        part.fresh.set(i, made.get(positions.get(i)));
                    }
                    part.answered = true;
                    readers.add(part);
                });
    }

    private final class Part implements ResyncWork.Work {
        final List<TreeAccess.Node> nodes;
        final BitSet fresh = new BitSet();
        boolean answered;
        private int at;
        private int left;

        Part(List<TreeAccess.Node> nodes) {
            this.nodes = nodes;
            left = nodes.size();
        }

        @Override
        public ResyncWork.@Nullable Piece next() {
            if (at == nodes.size()) {
                return null;
            }
            var files = new ArrayList<ResyncWork.File>();
            long maxBytes = limit.chunkSize(BATCH_BYTES);
            long bytes = 0;
            long bytesToSend = 0;
            long room = steps.maxBytes();
            while (at < nodes.size()
                    && files.size() < BATCH_FILES
                    && bytes < maxBytes
                    && bytesToSend < room) {
                TreeAccess.Node node = nodes.get(at);
                var file = new ResyncWork.File(node.id(), fresh.get(at), this::done);
                file.present = answered && !file.fresh;
                file.needsData = needsData(file, node);
                files.add(file);
                long size = node.size() > MAX_FILE_BYTES ? 0 : node.size();
                bytes += size;
                bytesToSend += fresh.get(at) ? size : 0;
                at++;
            }
            long data = bytesToSend;
            return () -> copyBatch(files, data);
        }

        private void done() {
            left--;
            if (left == 0) {
                pendingFiles -= nodes.size();
                readers.wake();
            }
        }
    }

    private void copyBatch(List<ResyncWork.File> files, long data) throws IOException, Cancelled {
        steps.pause(limit.reserve(data));
        readers.await(requests::hasCapacity);
        steps.copyData(
                data,
                files.stream().map(file -> ChangeLocks.Hold.whole(file.id)).toList(),
                () -> {
                    var contents = new ArrayList<Content>();
                    for (ResyncWork.File file : files) {
                        contents.add(read(file));
                    }
                    return contents;
                },
                contents -> {
                    for (int i = 0; i < files.size(); i++) {
                        send(files.get(i), contents.get(i));
                    }
                });
    }

    /**
     * What was read of a file. It has no node when the file is gone, and no data when it is not
     * small.
     */
    private record Content(
            TreeAccess.@Nullable Node node,
            List<Operation.ExtendedAttribute> extended,
            @Nullable ByteBuffer data,
            boolean attributesOnly) {}

    private boolean needsData(ResyncWork.File file, TreeAccess.Node node) {
        boolean old = ResyncWork.lastChangeSeconds(node.attributes()) < trustedUntil;
        return node.regular() && !(file.present && old);
    }

    private Content read(ResyncWork.File file) throws IOException {
        try {
            if (file.needsData) {
                return readRegular(file.id);
            }
            TreeAccess.Node node = tree.stat(file.id); // It may have changed since it was listed.
            return needsData(file, node)
                    ? readRegular(file.id)
                    : new Content(node, tree.extended(file.id), null, true);
        } catch (NoSuchFileException gone) {
            return new Content(null, List.of(), null, false);
        }
    }

    private Content readRegular(FileId id) throws IOException {
        try (TreeAccess.OpenFile file = tree.open(id, false)) {
            TreeAccess.Node node = file.stat();
            boolean sparse = node.size() > 0 && file.hole(0) < node.size();
            if (node.size() > MAX_FILE_BYTES || sparse) {
                return new Content(node, List.of(), null, false);
            }
            ByteBuffer data = ByteBuffer.allocate((int) node.size());
            file.read(0, data);
            return new Content(node, file.extended(), data.flip(), false);
        }
    }

    /**
     * Sends a file. One that the secondary does not know any more is gone. The caller holds the
     * lock.
     */
    private void send(ResyncWork.File file, Content content) {
        TreeAccess.Node node = content.node;
        ByteBuffer data = content.data;
        if (node == null || !sender.known.has(file.id)) {
            copy.done(file);
        } else if (content.attributesOnly) {
            copy.attributes(node, content.extended);
            copy.done(file);
        } else if (data == null) {
            copy.begin(file, node, one -> ZoneWork.from(copy, one, 0));
        } else if (file.fresh) {
            sendWhole(file, node, content.extended, data);
            copy.count().bytesCompleted(data.remaining());
        } else {
            compare(file, node, content.extended, data);
        }
    }

    private void sendWhole(
            ResyncWork.File file,
            TreeAccess.Node node,
            List<Operation.ExtendedAttribute> extended,
            ByteBuffer data) {
        byte[] all = new byte[data.remaining()];
        data.duplicate().get(all);
        sender.sendInternal(
                new Operation.Whole(
                        file.id, node.attributes(), node.accessed(), extended, Bytes.copyOf(all)));
        copy.locks(node);
        if (data.hasRemaining()) {
            copy.sent(file, data.remaining());
        }
        copy.done(file);
    }

    private void compare(
            ResyncWork.File file,
            TreeAccess.Node node,
            List<Operation.ExtendedAttribute> extended,
            ByteBuffer data) {
        int block = BlockCompare.COARSE;
        int length = data.remaining();
        long number =
                sender.sendInternal(
                        new Operation.WholeCompare(
                                file.id,
                                node.attributes(),
                                node.accessed(),
                                extended,
                                length,
                                block,
                                BlockCompare.digests(data, block, hash)));
        copy.locks(node);
        file.size = length;
        file.scanned = true;
        file.open = 1;
        var request = new ResyncWork.Comparison(file, 0, length, block);
        requests.register(
                number,
                Math.max(1, BlockCompare.blocks(length, block)),
                answer -> answered(request, answer));
        copy.count().compared(length);
    }

    private void answered(ResyncWork.Comparison request, Signal.Differences answer) {
        BitSet differing = BitSet.valueOf(answer.differing().toArray());
        if (differing.isEmpty()) {
            copy.count().bytesCompleted(request.length());
            copy.done(request.file());
        } else if (answer.blocks() == 1) {
            readers.addUrgent(() -> resend(request.file()));
        } else {
            readers.addUrgent(() -> copy.copyDiffering(request, differing, answer.blocks()));
        }
    }

    /** Resends a file of a single block, with its current data. */
    private void resend(ResyncWork.File file) throws IOException, Cancelled {
        steps.pause(limit.reserve(file.size));
        steps.copyData(
                file.size,
                List.of(ChangeLocks.Hold.whole(file.id)),
                () -> read(file),
                content -> {
                    TreeAccess.Node node = content.node;
                    ByteBuffer data = content.data;
                    if (node == null || !sender.known.has(file.id)) {
                        copy.done(file);
                    } else if (data == null) {
                        file.scanned = false;
                        file.open = 0;
                        copy.begin(file, node, one -> ZoneWork.from(copy, one, 0));
                    } else {
                        sendWhole(file, node, content.extended, data);
                        copy.count().bytesCompleted(data.remaining());
                    }
                });
    }
}
