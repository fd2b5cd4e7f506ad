package safekit.replication.secondary;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Attributes;
import safekit.core.replication.BlockCompare;
import safekit.core.replication.Digests;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Name;
import safekit.core.replication.Operation;
import safekit.replication.resync.ZoneDigests;
import safekit.replication.tree.DirectoryCursor;
import safekit.replication.tree.TreeAccess;

/**
 * Applies the operations that only a resync sends: names of directories, whole files, comparisons
 * and holes. A file that a listing makes here always gets its attributes later. Used by the applier
 * thread.
 */
final class ResyncApplier {
    /** This many names of a directory on this node are in memory at a time. */
    private static final int NAMES_PER_PAGE = 16_384;

    /** The disk writes a large file in such pieces while it arrives, not at the final sync. */
    private static final long WRITEBACK_BYTES = 8 << 20;

    private final TreeAccess tree;
    private final FileTable files;
    private final Applier applier;
    private final ResyncTotals totals;
    private final ZoneDigests zones = new ZoneDigests();

    /**
     * This node's names in the directory that is being listed, from where the listing has got to.
     */
    private @Nullable DirectoryCursor own;

    private boolean allNames;

    ResyncApplier(TreeAccess tree, FileTable files, Applier applier, Consumer<FileId> detail) {
        totals = new ResyncTotals(detail);
        this.tree = tree;
        this.files = files;
        this.applier = applier;
    }

    ResyncTotals totals() {
        return totals;
    }

    /** Writes copied data. The times of the file follow later. */
    void copy(FileId remoteId, long offset, ByteBuffer data) throws IOException {
        Optional<FileId> here = applier.file(remoteId);
        if (here.isPresent()) {
            totals.data(here.get(), data.remaining());
            long boundary = (offset + data.remaining()) / WRITEBACK_BYTES * WRITEBACK_BYTES;
            try (TreeAccess.OpenFile file = tree.open(here.get(), true)) {
                file.forgetWriteError();
                file.write(offset, data);
            }
            if (boundary > offset) {
                tree.startWriteback(here.get(), boundary - WRITEBACK_BYTES, WRITEBACK_BYTES);
            }
        }
    }

    /** Writes a small file with its data and all attributes. */
    void whole(Operation.Whole w) throws IOException {
        Optional<FileId> here = applier.file(w.file());
        if (here.isPresent()) {
            ByteBuffer data = ByteBuffer.wrap(w.data().toArray());
            int length = data.remaining();
            try (TreeAccess.OpenFile file = tree.open(here.get(), true)) {
                file.forgetWriteError();
                file.write(0, data);
                finish(file, length, w.extended(), w.attributes(), w.accessed());
            }
            totals.whole(here.get(), length);
        }
    }

    /**
     * Compares a small file, and gives it the attributes and the size that it has on the primary.
     * Returns which blocks differ.
     */
    BitSet wholeCompare(Operation.WholeCompare w) throws IOException {
        Optional<FileId> here = applier.file(w.file());
        if (here.isEmpty()) {
            return new BitSet();
        }
        try (TreeAccess.OpenFile file = tree.open(here.get(), true)) {
            BitSet differing = differing(file, 0, w.size(), w.blockSize(), w.digests());
            if (!hasSameMetadata(file, w)) {
                finish(file, w.size(), w.extended(), w.attributes(), w.accessed());
            }
            return differing;
        }
    }

    /** Setting an attribute to the value that it has would still write the inode to the disk. */
    private static boolean hasSameMetadata(TreeAccess.OpenFile file, Operation.WholeCompare wanted)
            throws IOException {
        TreeAccess.Node node = file.stat();
        Attributes ours = node.attributes();
        Attributes theirs = wanted.attributes();
        return node.size() == wanted.size()
                && ours.mode() == theirs.mode()
                && ours.uid() == theirs.uid()
                && ours.gid() == theirs.gid()
                && ours.modified().equals(theirs.modified())
                && file.extended().equals(wanted.extended());
    }

    private static void finish(
            TreeAccess.OpenFile file,
            long size,
            List<Operation.ExtendedAttribute> extended,
            Attributes attributes,
            Moment accessed)
            throws IOException {
        if (file.stat().size() != size) {
            file.truncate(size);
        }
        file.replaceExtended(extended); // Before the mode, which setting an ACL changes.
        file.setAttributes(Operation.Mask.EQUAL, attributes, accessed);
    }

    /**
     * Compares a part of a file. Returns which blocks differ; none when the file has no name any
     * more.
     */
    BitSet compare(Operation.Compare c) throws IOException {
        Optional<FileId> here = applier.file(c.file());
        if (here.isEmpty()) {
            return new BitSet();
        }
        long length = Math.min((long) c.digests().count() * c.blockSize(), c.size() - c.offset());
        try (TreeAccess.OpenFile file = tree.open(here.get(), false)) {
            return differing(file, c.offset(), Math.max(0, length), c.blockSize(), c.digests());
        }
    }

    private BitSet differing(
            TreeAccess.OpenFile file, long offset, long length, int blockSize, Digests theirs)
            throws IOException {
        file.forgetWriteError();
        return BlockCompare.differing(theirs, zones.digests(file, offset, (int) length, blockSize));
    }

    /** Makes a hole where the primary's file has one. */
    void hole(Operation.Hole h) throws IOException {
        Optional<FileId> here = applier.file(h.file());
        if (here.isPresent()) {
            try (TreeAccess.OpenFile file = tree.open(here.get(), true)) {
                file.forgetWriteError();
                if (file.data(h.offset()) < h.offset() + h.length()) {
                    file.punch(h.offset(), h.length());
                }
            }
        }
    }

    // ---- names

    /**
     * Makes the names of a directory the same as on the primary. Returns which files had to be
     * created.
     */
    BitSet listing(Operation.Listing listing) throws IOException {
        FileId directory = applier.directory(listing.directory());
        if (!listing.single()) {
            allNames |= directory.isRoot();
            removeOthers(directory, listing);
        }
        var made = new BitSet();
        int position = 0;
        for (Operation.Listed entry : listing.entries()) {
            made.set(position++, ensure(new Entry(directory, entry.name()), entry));
        }
        return made;
    }

    private void removeOthers(FileId directory, Operation.Listing listing) throws IOException {
        if (listing.part() == 0) {
            own = new DirectoryCursor(tree, directory, NAMES_PER_PAGE, null);
        }
        DirectoryCursor ours = own;
        if (ours == null || !ours.of(directory)) {
            throw new IOException("a listing continues that was never started");
        }
        var listed = new TreeSet<Name>();
        listing.entries().forEach(entry -> listed.add(entry.name()));
        if (listed.isEmpty() && !listing.last()) {
            return;
        }
        Name end = listing.last() ? null : listed.last();
        for (Name name = ours.nextUpTo(end); name != null; name = ours.nextUpTo(end)) {
            Optional<TreeAccess.Node> node =
                    listed.contains(name) ? Optional.empty() : tree.lookup(directory, name);
            if (node.isPresent()) {
                applier.removeAll(new Entry(directory, name), node.get());
            }
        }
        if (listing.last()) {
            own = null;
        }
    }

    /** Makes this name refer to the wanted file. Returns whether the file had to be created. */
    private boolean ensure(Entry here, Operation.Listed wanted) throws IOException {
        Optional<FileId> bound = files.localId(wanted.file());
        if (bound.isPresent() && !FileTable.isDeleted(bound.get())) {
            if (applier.removeConflicting(here, bound.get())) {
                tree.link(bound.get(), here);
            }
            return false;
        }
        Optional<TreeAccess.Node> existing = tree.lookup(here.parent(), here.name());
        boolean fits = existing.isPresent() && adoptable(existing.get(), wanted);
        if (existing.isPresent() && !fits) {
            applier.removeAll(here, existing.get());
        }
        if (Applier.type(wanted.attributes()) == TreeAccess.Modes.SYMLINK) {
            return false; // A Create operation follows.
        }
        if (existing.isPresent() && fits) {
            files.bind(wanted.file(), existing.get().id());
            return false;
        }
        var made = tree.make(here, wanted.attributes().mode(), wanted.device(), Bytes.NONE);
        files.bind(wanted.file(), made.id());
        return true;
    }

    private boolean adoptable(TreeAccess.Node existing, Operation.Listed wanted) {
        return Applier.type(existing.attributes()) == Applier.type(wanted.attributes())
                && existing.device() == wanted.device()
                && canBind(existing, wanted.file());
    }

    /**
     * Whether a local file is, or may become, the copy of this file of the primary. Its other hard
     * links would change with it, so they must all be compared too.
     */
    boolean canBind(TreeAccess.Node existing, FileId wanted) {
        boolean alone = allNames || existing.directory() || existing.links() == 1;
        boolean already = files.localId(wanted).filter(existing.id()::equals).isPresent();
        return already || (alone && !files.isBoundToAnother(existing.id(), wanted));
    }
}
