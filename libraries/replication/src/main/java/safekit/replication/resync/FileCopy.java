package safekit.replication.resync;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import safekit.core.protocol.wire.Signal;
import safekit.core.replication.BlockCompare;
import safekit.core.replication.BlockHash;
import safekit.core.replication.Digests;
import safekit.core.replication.FileId;
import safekit.core.replication.Operation;
import safekit.replication.primary.ChangeLocks;
import safekit.replication.primary.ResyncCounters;
import safekit.replication.primary.Sender;
import safekit.replication.settings.ResyncSettings;
import safekit.replication.stream.BufferPool;
import safekit.replication.stream.Encoding;
import safekit.replication.tree.LockFlags;
import safekit.replication.tree.TreeAccess;
import safekit.replication.tree.Xxh3;

/**
 * Copies the data of files to the secondary, one zone (a range of bytes) at a time. A zone cannot
 * change while it is read and sent. If the secondary may have the data, its hashes are sent first,
 * else the data itself. Holes are not read. The attributes follow the last zone. The readers run
 * this.
 */
final class FileCopy {

    private final Sender sender;
    private final TreeAccess tree;
    private final StepRunner steps;
    private final ReaderPool readers;
    private final PendingRequests requests;
    private final ResyncSettings settings;
    private final BandwidthLimit limit;
    private final BlockHash hash = new Xxh3();
    private final ResyncCounters count = new ResyncCounters();

    /**
     * The buffer of each reader. It is used again, because garbage of this size would make the heap
     * grow.
     */
    private final ThreadLocal<ByteBuffer> zones;

    FileCopy(
            Sender sender,
            TreeAccess tree,
            StepRunner steps,
            ReaderPool readers,
            PendingRequests requests,
            ResyncSettings settings,
            BandwidthLimit limit) {
        this.sender = sender;
        this.tree = tree;
        this.steps = steps;
        this.readers = readers;
        this.requests = requests;
        this.settings = settings;
        this.limit = limit;
        zones = ThreadLocal.withInitial(() -> Encoding.copyBuffer(settings.zoneBytes()));
    }

    ResyncCounters count() {
        return count;
    }

    int zoneBytes() {
        return settings.zoneBytes();
    }

    int extentBytes() {
        return sender.extentSize();
    }

    // ---- a file

    /** Chooses the zones of a file that are copied. */
    interface Zones {
        ResyncWork.Work of(ResyncWork.File file);
    }

    /**
     * Gives the file on the secondary the right size, and begins with the zones. A file that is
     * gone is complete.
     */
    void begin(ResyncWork.File file, Zones zones) throws IOException, Cancelled {
        steps.readAndSend(
                List.of(ChangeLocks.Hold.whole(file.id)),
                () -> tree.find(file.id),
                node -> {
                    if (node.isPresent() && node.get().regular() && sender.known.has(file.id)) {
                        begin(file, node.get(), zones);
                    } else {
                        done(file);
                    }
                });
    }

    /**
     * Gives the file on the secondary the size of {@code node} and queues its zones, for a file
     * that cannot change now. The caller holds the lock.
     */
    void begin(ResyncWork.File file, TreeAccess.Node node, Zones zones) {
        file.size = node.size();
        sender.sendInternal(
                new Operation.Truncate(file.id, node.size(), node.attributes().modified(), false));
        readers.addUrgent(zones.of(file));
    }

    /** Called when the copy of all zones has begun. The caller holds the lock. */
    void scanned(ResyncWork.File file) {
        file.scanned = true;
        finishIfComplete(file);
    }

    /** Called when a zone or a request of the file is complete. The caller holds the lock. */
    void zoneDone(ResyncWork.File file) {
        file.open--;
        finishIfComplete(file);
    }

    private void finishIfComplete(ResyncWork.File file) {
        if (file.scanned && file.open == 0) {
            readers.addUrgent(() -> {
                attributes(file.id);
                sender.withLock(() -> done(file));
            });
        }
    }

    /** Called when the whole file is complete. The caller holds the lock. */
    void done(ResyncWork.File file) {
        count.fileCompleted();
        file.done.run();
    }

    // ---- a zone

    /** Copies a zone of a file. */
    void copyZone(ResyncWork.File file, long from, long to, Skip skip)
            throws IOException, Cancelled {
        long at = from;
        while (at < to) {
            Segment data = segment(file.id, at);
            long end = Math.min(data.to, to);
            if (data.from > at) {
                at = sendHole(file, at, skip);
            } else if (file.fresh) {
                copy(file, at, end - at);
                at = end;
            } else {
                compare(file, at, end - at, BlockCompare.COARSE);
                at = end;
            }
        }
        sender.withLock(() -> zoneDone(file));
    }

    /** Says where the next zone may begin. The lock is held. */
    interface Skip {
        void to(long offset);
    }

    /** The next part of a file with data. */
    private record Segment(long from, long to) {
        static final Segment NONE = new Segment(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    private Segment segment(FileId file, long from) throws IOException {
        try (TreeAccess.OpenFile open = tree.open(file, false)) {
            long data = open.data(from);
            return data == Long.MAX_VALUE ? Segment.NONE : new Segment(data, open.hole(data));
        } catch (NoSuchFileException gone) {
            return Segment.NONE;
        }
    }

    /** Makes a hole on the secondary, from here to where data begins. */
    private long sendHole(ResyncWork.File file, long from, Skip skip)
            throws IOException, Cancelled {
        var end = new long[1];
        steps.readAndSend(
                List.of(new ChangeLocks.Hold(file.id, from, Long.MAX_VALUE)),
                () -> Math.min(segment(file.id, from).from, file.size),
                to -> {
                    end[0] = to;
                    if (to > from && sender.known.has(file.id)) {
                        if (!file.fresh) {
                            sender.sendInternal(new Operation.Hole(file.id, from, to - from));
                        }
                        count.bytesCompleted(to - from);
                        skip.to(to);
                    }
                });
        return Math.max(end[0], from);
    }

    /** Sends the hashes of a zone, so that the secondary says which blocks differ. */
    private void compare(ResyncWork.File file, long offset, long length, int blockSize)
            throws IOException, Cancelled {
        readers.await(requests::hasCapacity);
        boolean first = blockSize == BlockCompare.COARSE;
        steps.readAndSend(
                List.of(new ChangeLocks.Hold(file.id, offset, offset + length)),
                () -> hashRange(file.id, offset, length, blockSize),
                zone -> {
                    if (zone.length() > 0 && sender.known.has(file.id)) {
                        long number =
                                sender.sendInternal(
                                        new Operation.Compare(
                                                file.id,
                                                offset + zone.length(),
                                                offset,
                                                blockSize,
                                                zone.digests()));
                        var request = new ResyncWork.Comparison(file, offset, length, blockSize);
                        file.open++;
                        requests.register(number, answer -> answered(request, answer));
                        count.compared(first ? zone.length() : 0);
                    } else {
                        count.bytesCompleted(length);
                    }
                });
    }

    private record Digested(int length, Digests digests) {}

    private Digested hashRange(FileId file, long offset, long length, int blockSize)
            throws IOException {
        ByteBuffer zone = zones.get().clear().limit((int) length);
        read(file, offset, zone);
        zone.flip();
        return new Digested(zone.remaining(), BlockCompare.digests(zone, blockSize, hash));
    }

    private void read(FileId file, long offset, ByteBuffer into) throws IOException {
        try (TreeAccess.OpenFile open = tree.open(file, false)) {
            open.read(offset, into);
        } catch (NoSuchFileException gone) {
            return; // The file was just deleted, and the deletion is replicated.
        }
    }

    /** Called when the secondary has compared a zone. The caller holds the lock. */
    private void answered(ResyncWork.Comparison request, Signal.Differences answer) {
        BitSet differing = BitSet.valueOf(answer.differing().toArray());
        if (request.blockSize() == BlockCompare.FINE) {
            request.file().allBlocksDiffered = differing.cardinality() == answer.blocks();
        }
        if (differing.isEmpty()) {
            count.bytesCompleted(request.length());
            zoneDone(request.file());
        } else {
            readers.addUrgent(() -> copyDiffering(request, differing, answer.blocks()));
        }
    }

    /**
     * Copies the blocks that differ. Large ones are first compared in smaller blocks, of which
     * often only a few differ.
     */
    void copyDiffering(ResyncWork.Comparison request, BitSet differing, int blocks)
            throws IOException, Cancelled {
        boolean all = differing.cardinality() == blocks;
        boolean coarse = request.blockSize() == BlockCompare.COARSE;
        boolean refine = coarse && !(all && (request.file().allBlocksDiffered || blocks == 1));
        long different = 0;
        for (int block = differing.nextSetBit(0); block >= 0; ) {
            int run = BlockCompare.run(differing, block);
            long from = request.offset() + (long) block * request.blockSize();
            long length =
                    Math.min(
                            (long) run * request.blockSize(),
                            request.offset() + request.length() - from);
            if (refine) {
                compare(request.file(), from, length, BlockCompare.FINE);
            } else {
                copy(request.file(), from, length);
            }
            different += length;
            block = differing.nextSetBit(block + run);
        }
        long equal = request.length() - different;
        sender.withLock(() -> {
            count.bytesCompleted(equal);
            zoneDone(request.file());
        });
    }

    /** Sends data that is known to differ. */
    void copyWithoutComparing(ResyncWork.File file, long from, long length)
            throws IOException, Cancelled {
        copy(file, from, length);
        sender.withLock(() -> zoneDone(file));
    }

    private void copy(ResyncWork.File file, long offset, long length)
            throws IOException, Cancelled {
        long most = limit.chunkSize(Math.min(BufferPool.DATA_BYTES, zoneBytes()));
        for (long done = 0; done < length; ) {
            long part = Math.min(Math.min(most, steps.maxBytes()), length - done);
            steps.pause(limit.reserve(part));
            copyChunk(file, offset + done, (int) part);
            done += part;
        }
    }

    private void copyChunk(ResyncWork.File file, long offset, int length)
            throws IOException, Cancelled {
        steps.copyData(
                length,
                List.of(new ChangeLocks.Hold(file.id, offset, offset + length)),
                () -> {
                    ByteBuffer out = Encoding.copyBuffer(zones.get(), length);
                    read(file.id, offset, out);
                    return out;
                },
                out -> {
                    int got = Encoding.copyLength(out);
                    if (got > 0 && sender.known.has(file.id)) {
                        sender.copy(Encoding.copy(out, file.id, offset), got);
                        sent(file, got);
                        commit(file, got);
                    }
                    count.bytesCompleted(length);
                });
    }

    /** Counts data that was sent. The caller holds the lock. */
    void sent(ResyncWork.File file, int length) {
        count.sent(length);
        if (!file.copied) {
            file.copied = true;
            count.fileStarted();
        }
    }

    /**
     * Asks the secondary to sync the file, as often as {@code reicommit} says. Nobody waits for the
     * answer.
     */
    private void commit(ResyncWork.File file, int length) {
        file.unsynced += length;
        long most = (long) settings.commitPackets() * zoneBytes();
        if (most > 0 && file.unsynced >= most) {
            file.unsynced = 0;
            sender.sendInternal(new Operation.Sync(file.id, true, false));
        }
    }

    // ---- attributes

    private record Attributes(TreeAccess.Node node, List<Operation.ExtendedAttribute> extended) {}

    /** Sends all attributes of a file of any type. */
    void attributes(FileId id) throws IOException, Cancelled {
        attributes(id, List.of(ChangeLocks.Hold.whole(id)));
    }

    /** Sends the attributes of a directory, once its names are right. */
    void attributesOfDirectory(FileId id) throws IOException, Cancelled {
        attributes(id, List.of(ChangeLocks.Hold.names(), ChangeLocks.Hold.whole(id)));
    }

    private void attributes(FileId id, List<ChangeLocks.Hold> holds) throws IOException, Cancelled {
        steps.readAndSend(
                holds,
                () -> attributesOf(id),
                found -> {
                    if (found.isPresent() && sender.known.has(id)) {
                        attributes(found.get().node, found.get().extended);
                    }
                });
    }

    private Optional<Attributes> attributesOf(FileId id) throws IOException {
        try {
            return Optional.of(new Attributes(tree.stat(id), tree.extended(id)));
        } catch (NoSuchFileException gone) {
            return Optional.empty();
        }
    }

    /**
     * Sends the file's extended attributes, then its other attributes. The caller holds the lock.
     */
    void attributes(TreeAccess.Node node, List<Operation.ExtendedAttribute> extended) {
        // Before the mode, which setting an ACL changes.
        sender.sendInternal(new Operation.Extended(node.id(), extended));
        sender.sendInternal(
                new Operation.SetAttributes(
                        node.id(), Operation.Mask.EQUAL, node.attributes(), node.accessed()));
        locks(node);
    }

    /** Sends the flags that forbid changes, after everything else. The caller holds the lock. */
    void locks(TreeAccess.Node node) {
        if (node.locks() != 0) {
            sender.sendInternal(LockFlags.of(node));
        }
    }
}
