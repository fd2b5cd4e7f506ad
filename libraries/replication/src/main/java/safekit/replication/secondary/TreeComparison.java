package safekit.replication.secondary;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import safekit.core.replication.BlockCompare;
import safekit.core.replication.Digests;
import safekit.core.replication.FileId;
import safekit.core.replication.Name;
import safekit.core.replication.Operation;
import safekit.core.replication.Path;
import safekit.replication.resync.ZoneDigests;
import safekit.replication.settings.Verification;
import safekit.replication.tree.DirectoryCursor;
import safekit.replication.tree.FailureMessages;
import safekit.replication.tree.HandleTree;
import safekit.replication.tree.TreeAccess;

/**
 * Compares the files here with what the primary says about its own, at the same point of the
 * stream. Changes nothing. A difference counts when it is found a second time. Used by the applier
 * thread.
 */
final class TreeComparison {
    private static final int NAMES_PER_PAGE = 16_384;

    private final TreeAccess tree;
    private final Applier applier;
    private final VerificationResults report;
    private final ZoneDigests zones = new ZoneDigests();

    TreeComparison(TreeAccess tree, Applier applier, VerificationResults report) {
        this.tree = tree;
        this.applier = applier;
        this.report = report;
    }

    /** Compares the names of a directory with the primary's. Bit 0 is set when they differ. */
    BitSet names(Operation.VerifyNames v) {
        return tryCompare(() -> compareNames(v), v.directory(), Optional.empty(), v.again());
    }

    /**
     * Compares a file. Bit 0 is set when something else than data differs, and each following bit
     * stands for a block.
     */
    BitSet file(Operation.VerifyFile v) {
        if (!v.again() && v.name().isPresent()) {
            report.compared(v.offset() == 0 ? 1 : 0, length(v));
        }
        return tryCompare(() -> compareFile(v), v.directory(), v.name(), v.again());
    }

    private interface Comparison {
        BitSet differing() throws IOException;
    }

    /**
     * Runs a comparison. If that fails, it counts as a difference, and the replication continues.
     */
    private BitSet tryCompare(
            Comparison comparison, FileId sendersDirectory, Optional<Name> name, boolean again) {
        try {
            return comparison.differing();
        } catch (IOException | RuntimeException | Error failed) {
            if (again) {
                String why = "cannot be compared: " + FailureMessages.reason(failed);
                report(sendersDirectory, name, why);
            }
            var differs = new BitSet();
            differs.set(0);
            return differs;
        }
    }

    private void report(FileId sendersDirectory, Optional<Name> name, String what) {
        try {
            reportDifference(applier.directory(sendersDirectory), name, what);
        } catch (IOException unknown) {
            int root = HandleTree.directory(sendersDirectory);
            String last = name.map(each -> "/.../" + each).orElse("");
            report.add(new Verification.Difference(root, last, what));
        }
    }

    private BitSet compareNames(Operation.VerifyNames v) throws IOException {
        FileId directory = applier.directory(v.directory());
        var missing = new TreeSet<Name>(v.names());
        var extra = new ArrayList<Name>();
        var ours = new DirectoryCursor(tree, directory, NAMES_PER_PAGE, v.from().orElse(null));
        Name to = v.to().orElse(null);
        for (Name name = ours.nextUpTo(to); name != null; name = ours.nextUpTo(to)) {
            if (!missing.remove(name)) {
                extra.add(name);
            }
        }
        if (v.again()) {
            for (Name name : missing) {
                reportDifference(directory, Optional.of(name), "is missing here");
            }
            for (Name name : extra) {
                reportDifference(directory, Optional.of(name), "is here only");
            }
        }
        var differs = new BitSet();
        differs.set(0, !missing.isEmpty() || !extra.isEmpty());
        return differs;
    }

    private BitSet compareFile(Operation.VerifyFile v) throws IOException {
        FileId directory = applier.directory(v.directory());
        Optional<TreeAccess.Node> node =
                v.name().isPresent()
                        ? tree.lookup(directory, v.name().get())
                        : Optional.of(tree.stat(directory));
        var differs = new BitSet();
        if (node.isEmpty()) {
            return differs; // The comparison of names reports it.
        }
        List<String> what = attributes(v, node.get());
        boolean regular = node.get().regular();
        if (v.digests().count() > 0 && regular) {
            BitSet blocks = blocks(v, node.get().id());
            for (int i = blocks.nextSetBit(0); i >= 0; i = blocks.nextSetBit(i + 1)) {
                differs.set(i + 1);
            }
            if (!blocks.isEmpty()) {
                long first = v.offset() + (long) blocks.nextSetBit(0) * v.blockSize();
                what.add("content from byte " + first + " on");
            }
        }
        differs.set(0, !what.isEmpty());
        if (v.again() && !what.isEmpty()) {
            reportDifference(directory, v.name(), String.join(", ", what));
        }
        return differs;
    }

    private List<String> attributes(Operation.VerifyFile v, TreeAccess.Node node)
            throws IOException {
        var what = new ArrayList<String>();
        var theirs = v.attributes();
        var ours = node.attributes();
        boolean type = Applier.type(theirs) == Applier.type(ours) && v.device() == node.device();
        differ(what, !type, "type");
        differ(what, theirs.mode() != ours.mode() && type && !node.symlink(), "mode");
        differ(what, theirs.uid() != ours.uid() || theirs.gid() != ours.gid(), "owner");
        differ(what, !theirs.hasSameModificationTime(ours), "modification time");
        differ(what, v.size() != node.size(), "size");
        differ(what, v.links() != 0 && v.links() != node.links(), "number of links");
        if (type && node.symlink()) {
            differ(what, !tree.target(node.id()).equals(v.target()), "target");
        } else if (type) {
            Set<Operation.ExtendedAttribute> extended = new HashSet<>(tree.extended(node.id()));
            differ(what, !extended.equals(new HashSet<>(v.extended())), "extended attributes");
        }
        return what;
    }

    private static void differ(List<String> what, boolean yes, String word) {
        if (yes) {
            what.add(word);
        }
    }

    /** The number of bytes that the digests cover. */
    private static int length(Operation.VerifyFile v) {
        return Math.clamp(v.size() - v.offset(), 0, v.digests().count() * v.blockSize());
    }

    private BitSet blocks(Operation.VerifyFile v, FileId file) throws IOException {

        try (TreeAccess.OpenFile open = tree.open(file, false)) {
            Digests mine = zones.digests(open, v.offset(), length(v), v.blockSize());
            return BlockCompare.differing(v.digests(), mine);
        }
    }

    private void reportDifference(FileId directory, Optional<Name> name, String what)
            throws IOException {
        Optional<Path> above = tree.path(directory);
        var relativePath = new StringBuilder();
        if (above.isPresent()) {
            above.get().names().forEach(each -> relativePath.append('/').append(each));
        }
        name.ifPresent(each -> relativePath.append('/').append(each));
        int root = HandleTree.directory(directory);
        report.add(new Verification.Difference(root, relativePath.toString(), what));
    }
}
