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
import safekit.replication.primary.CopyCount;
import safekit.replication.primary.Sender;
import safekit.replication.settings.CopySettings;
import safekit.replication.stream.Buffers;
import safekit.replication.stream.Encoding;
import safekit.replication.tree.TreeAccess;
import safekit.replication.tree.Xxh3;

/**
 * Copies the data of files to the secondary, one zone (a range of bytes) at a time. A zone cannot
 * change while it is read and sent. If the secondary may have the data, its hashes are sent first,
 * else the data itself. Holes are not read. The attributes follow the last zone. The readers run
 * this.
 */
final class FileCopy {
    /**
     * At most this much data is in one operation. With its header it fills a buffer of the stream.
     */
    private static final int PIECE = Buffers.USUAL - 4096;

    private final Sender sender;
    private final TreeAccess tree;
    private final Pieces pieces;
    private final Readers readers;
    private final OpenQuestions questions;
    private final CopySettings settings;
    private final BandwidthLimit limit;
    private final BlockHash hash = new Xxh3();
    private final CopyCount count = new CopyCount();

    /**
     * The buffer of each reader. It is used again, because garbage of this size would make the heap
     * grow.
     */
    private final ThreadLocal<ByteBuffer> zones;

    FileCopy(
            Sender sender,
            TreeAccess tree,
            Pieces pieces,
            Readers readers,
            OpenQuestions questions,
            CopySettings settings,
            BandwidthLimit limit) {
        this.sender = sender;
        this.tree = tree;
        this.pieces = pieces;
        this.readers = readers;
        this.questions = questions;
        this.settings = settings;
        this.limit = limit;
        zones = ThreadLocal.withInitial(() -> Encoding.copyRoom(settings.zoneBytes()));
    }

    CopyCount count() {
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
        CopyWork.Work of(CopyWork.File file);
    }

    /**
     * Gives the file on the secondary the right size, and begins with the zones. A file that is
     * gone is complete.
     */
    void begin(CopyWork.File file, Zones zones) throws IOException, Cancelled {
        pieces.held(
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
    void begin(CopyWork.File file, TreeAccess.Node node, Zones zones) {
        file.size = node.size();
        sender.internal(
                new Operation.Truncate(file.id, node.size(), node.attributes().modified(), false));
        readers.first(zones.of(file));
    }

    /** Called when the copy of all zones has begun. The caller holds the lock. */
    void scanned(CopyWork.File file) {
        file.scanned = true;
        finished(file);
    }

    /** Called when a zone or a question of the file is complete. The caller holds the lock. */
    void over(CopyWork.File file) {
        file.open--;
        finished(file);
    }

    private void finished(CopyWork.File file) {
        if (file.scanned && file.open == 0) {
            readers.first(
                    () -> {
                        attributes(file.id);
                        sender.withLock(() -> done(file));
                    });
        }
    }

    /** Called when the whole file is complete. The caller holds the lock. */
    void done(CopyWork.File file) {
        count.done();
        file.done.run();
        readers.wake();
    }

    // ---- a zone

    /** Copies a zone of a file. */
    void zone(CopyWork.File file, long from, long to, Skip skip) throws IOException, Cancelled {
        long at = from;
        while (at < to) {
            Segment data = segment(file.id, at);
            long end = Math.min(data.to, to);
            if (data.from > at) {
                at = hole(file, at, skip);
            } else if (file.fresh) {
                copy(file, at, end - at);
                at = end;
            } else {
                ask(file, at, end - at, BlockCompare.COARSE);
                at = end;
            }
        }
        sender.withLock(() -> over(file));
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
    private long hole(CopyWork.File file, long from, Skip skip) throws IOException, Cancelled {
        var end = new long[1];
        pieces.held(
                List.of(new ChangeLocks.Hold(file.id, from, Long.MAX_VALUE)),
                () -> Math.min(segment(file.id, from).from, file.size),
                to -> {
                    end[0] = to;
                    if (to > from && sender.known.has(file.id)) {
                        if (!file.fresh) {
                            sender.internal(new Operation.Hole(file.id, from, to - from));
                        }
                        count.passed(to - from);
                        skip.to(to);
                    }
                });
        return Math.max(end[0], from);
    }

    /** Sends the hashes of a zone, so that the secondary says which blocks differ. */
    private void ask(CopyWork.File file, long offset, long length, int blockSize)
            throws IOException, Cancelled {
        readers.await(questions::room);
        boolean first = blockSize == BlockCompare.COARSE;
        pieces.held(
                List.of(new ChangeLocks.Hold(file.id, offset, offset + length)),
                () -> digested(file.id, offset, length, blockSize),
                zone -> {
                    if (zone.length() > 0 && sender.known.has(file.id)) {
                        long number =
                                sender.internal(
                                        new Operation.Compare(
                                                file.id,
                                                offset + zone.length(),
                                                offset,
                                                blockSize,
                                                zone.digests()));
                        var question = new CopyWork.Question(file, offset, length, blockSize);
                        file.open++;
                        questions.ask(number, answer -> answered(question, answer));
                        count.compared(first ? zone.length() : 0);
                    } else {
                        count.passed(length);
                    }
                });
    }

    private record Digested(int length, Digests digests) {}

    private Digested digested(FileId file, long offset, long length, int blockSize)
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
    private void answered(CopyWork.Question question, Signal.Differences answer) {
        BitSet differing = BitSet.valueOf(answer.differing().toArray());
        if (question.blockSize() == BlockCompare.FINE) {
            question.file().unlike = differing.cardinality() == answer.blocks();
        }
        if (differing.isEmpty()) {
            count.passed(question.length());
            over(question.file());
        } else {
            readers.first(() -> differs(question, differing, answer.blocks()));
        }
    }

    /**
     * Copies the blocks that differ. Large ones are first compared in smaller blocks, of which
     * often only a few differ.
     */
    void differs(CopyWork.Question question, BitSet differing, int blocks)
            throws IOException, Cancelled {
        boolean all = differing.cardinality() == blocks;
        boolean coarse = question.blockSize() == BlockCompare.COARSE;
        boolean closer = coarse && !(all && (question.file().unlike || blocks == 1));
        long different = 0;
        for (int block = differing.nextSetBit(0); block >= 0; ) {
            int run = BlockCompare.run(differing, block);
            long from = question.offset() + (long) block * question.blockSize();
            long length =
                    Math.min(
                            (long) run * question.blockSize(),
                            question.offset() + question.length() - from);
            if (closer) {
                ask(question.file(), from, length, BlockCompare.FINE);
            } else {
                copy(question.file(), from, length);
            }
            different += length;
            block = differing.nextSetBit(block + run);
        }
        long equal = question.length() - different;
        sender.withLock(
                () -> {
                    count.passed(equal);
                    over(question.file());
                });
    }

    /** Sends data that is known to differ. */
    void exactly(CopyWork.File file, long from, long length) throws IOException, Cancelled {
        copy(file, from, length);
        sender.withLock(() -> over(file));
    }

    private void copy(CopyWork.File file, long offset, long length) throws IOException, Cancelled {
        long most = limit.piece(Math.min(PIECE, zoneBytes()));
        for (long done = 0; done < length; ) {
            long part = Math.min(Math.min(most, pieces.maxBytes()), length - done);
            pieces.pause(limit.reserve(part));
            piece(file, offset + done, (int) part);
            done += part;
        }
    }

    private void piece(CopyWork.File file, long offset, int length) throws IOException, Cancelled {
        pieces.copying(
                length,
                List.of(new ChangeLocks.Hold(file.id, offset, offset + length)),
                () -> {
                    ByteBuffer out = Encoding.copyRoom(zones.get(), length);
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
                    count.passed(length);
                });
    }

    /** Counts data that was sent. The caller holds the lock. */
    void sent(CopyWork.File file, int length) {
        count.sent(length);
        if (!file.copied) {
            file.copied = true;
            count.file();
        }
    }

    /**
     * Asks the secondary to sync the file, as often as {@code reicommit} says. Nobody waits for the
     * answer.
     */
    private void commit(CopyWork.File file, int length) {
        file.unsynced += length;
        long most = (long) settings.commitPackets() * zoneBytes();
        if (most > 0 && file.unsynced >= most) {
            file.unsynced = 0;
            sender.internal(new Operation.Sync(file.id, true));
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
        pieces.held(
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
        sender.internal(new Operation.Extended(node.id(), extended));
        sender.internal(
                new Operation.SetAttributes(
                        node.id(), Operation.Mask.EQUAL, node.attributes(), node.accessed()));
    }
}
