package safekit.replication.verification;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.BlockCompare;
import safekit.core.replication.Digests;
import safekit.core.replication.FileId;
import safekit.core.replication.Name;
import safekit.core.replication.Operation;
import safekit.replication.resync.ZoneDigests;
import safekit.replication.tree.TreeAccess;

/** Reads files and names for a verification. They cannot change meanwhile. */
final class VerificationReader {
    private static final Digests NO_DATA = Digests.copyOf(new long[0]);

    /** At most this many names are sent at once. */
    private static final int MAX_NAMES = 4000;

    /**
     * What was read of one file.
     *
     * @param rest where the file continues
     * @param bytes of data
     */
    record Read(
            Verifier.Position position,
            Operation.VerifyFile operation,
            Optional<Verifier.Position> rest,
            long bytes) {}

    private final TreeAccess tree;
    private final int zone;
    private final ZoneDigests zones = new ZoneDigests();

    /** Prepares to read this many bytes of a file at a time, in whole blocks. */
    VerificationReader(TreeAccess tree, int zone) {
        this.tree = tree;
        this.zone = Math.max(1, zone / BlockCompare.COARSE) * BlockCompare.COARSE;
    }

    /** The names of a directory in a range, or as many of them as can be sent at once. */
    TreeAccess.Names names(FileId directory, @Nullable Name from, @Nullable Name to)
            throws IOException {
        TreeAccess.Names all = TreeAccess.listIfExists(tree, directory, from, MAX_NAMES);
        Name end = all.end();
        if (to == null || (end != null && end.compareTo(to) < 0)) {
            return all;
        }
        return new TreeAccess.Names(
                all.names().stream().filter(name -> name.compareTo(to) <= 0).toList(), to);
    }

    /** Reads the files with these names. Names that are gone are left out. */
    List<Read> read(List<Verifier.Position> positions, boolean again) throws IOException {
        var all = new ArrayList<Read>();
        for (Verifier.Position position : positions) {
            Optional<TreeAccess.Node> node = node(position);
            if (node.isPresent()) {
                all.add(read(position, node.get(), again));
            }
        }
        return all;
    }

    private Optional<TreeAccess.Node> node(Verifier.Position position) throws IOException {
        Optional<TreeAccess.Node> node =
                position.name().isPresent()
                        ? tree.lookup(position.directory(), position.name().get())
                        : tree.find(position.directory());
        return node.filter(one -> one.id().equals(position.file())); // Only that file is locked.
    }

    private Read read(Verifier.Position position, TreeAccess.Node node, boolean again)
            throws IOException {
        long left = node.regular() ? Math.max(0, node.size() - position.offset()) : 0;
        int length = (int) Math.min(left, zone);
        boolean many = node.directory() || tree.hidesNames();
        var operation =
                new Operation.VerifyFile(
                        position.directory(),
                        position.name(),
                        again,
                        node.attributes(),
                        many ? 0 : node.links(),
                        node.size(),
                        node.device(),
                        node.symlink() ? tree.target(node.id()) : Bytes.NONE,
                        node.symlink() ? List.of() : tree.extended(node.id()),
                        position.offset(),
                        BlockCompare.COARSE,
                        length == 0 ? NO_DATA : digests(node.id(), position.offset(), length));
        long next = position.offset() + length;
        boolean more = left > length;
        return new Read(
                position,
                operation,
                more
                        ? Optional.of(
                                new Verifier.Position(
                                        position.directory(), position.name(), node.id(), next))
                        : Optional.empty(),
                length);
    }

    private Digests digests(FileId file, long offset, int length) throws IOException {
        try (TreeAccess.OpenFile open = tree.open(file, false)) {
            return zones.digests(open, offset, length, BlockCompare.COARSE);
        }
    }
}
