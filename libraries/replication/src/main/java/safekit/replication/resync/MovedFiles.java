package safekit.replication.resync;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Operation;
import safekit.core.replication.ResyncPlan;
import safekit.replication.primary.ChangeLocks;
import safekit.replication.primary.Sender;
import safekit.replication.tree.TreeAccess;

/**
 * Lets the secondary rename files and directories that it has under an old name. Then their content
 * is only compared, and need not be sent. First the secondary is asked whether it has them there,
 * because it may know the new name already. Used by the thread that copies.
 */
record MovedFiles(
        Sender sender,
        TreeAccess tree,
        StepRunner steps,
        ReaderPool readers,
        PendingRequests requests) {
    /** Copying a smaller file takes no longer than renaming it. */
    private static final long MIN_BYTES = 1 << 20;

    /**
     * The most moved files to ask the secondary about, because it lists a whole directory for each.
     */
    private static final int MAX_FILES = 256;

    /** Renames what can be renamed, in this order. */
    void move(List<ResyncPlan.Moved> all) throws IOException, Cancelled {
        var foundOnPeer = new ArrayList<ResyncPlan.Moved>();
        int asked = 0;
        for (ResyncPlan.Moved moved : all) {
            if (asked < MAX_FILES && isWorthRenaming(moved)) {
                asked++;
                checkOldName(moved, foundOnPeer);
            }
        }
        readers.await(requests::allAnswered);
        for (ResyncPlan.Moved moved : all) {
            if (foundOnPeer.contains(moved)) {
                steps.runWithHold(ChangeLocks.Hold.names(), () -> moveNow(moved));
            }
        }
    }

    /**
     * Whether a rename is worthwhile. It never is for a hard-linked file, whose names are compared
     * together.
     */
    private boolean isWorthRenaming(ResyncPlan.Moved moved) throws IOException {
        Optional<TreeAccess.Node> node = tree.lookup(moved.to().parent(), moved.to().name());
        return node.isPresent()
                && node.get().id().equals(moved.file())
                && (node.get().directory()
                        || (node.get().regular()
                                && node.get().links() == 1
                                && node.get().size() >= MIN_BYTES));
    }

    /** Asks whether the secondary has something under the old name. */
    private void checkOldName(ResyncPlan.Moved moved, List<ResyncPlan.Moved> foundOnPeer)
            throws IOException, Cancelled {
        Entry from = moved.from();
        readers.await(requests::hasCapacity);
        steps.runWithHold(
                ChangeLocks.Hold.names(),
                () -> {
                    if (isDirectory(from.parent())) {
                        var names =
                                new Operation.VerifyNames(
                                        from.parent(),
                                        from.name().before(),
                                        Optional.of(from.name()),
                                        false,
                                        List.of(from.name()));
                        requests.register(
                                sender.sendInternal(names),
                                answer -> {
                                    if (isEqual(answer.differing().toArray())) {
                                        foundOnPeer.add(moved);
                                    }
                                });
                    }
                });
    }

    private static boolean isEqual(byte[] differing) {
        return BitSet.valueOf(differing).isEmpty();
    }

    /** Whether this is a directory here that the secondary knows. */
    private boolean isDirectory(FileId file) throws IOException {
        return sender.known.introduce(file) && tree.stat(file).directory();
    }

    /**
     * Lets the secondary rename one file. A file that it knows already is not touched, because the
     * old name may now be that of another file.
     */
    private void moveNow(ResyncPlan.Moved moved) throws IOException {
        Entry from = moved.from();
        Entry to = moved.to();
        if (!isWorthRenaming(moved) || !isDirectory(from.parent()) || !isDirectory(to.parent())) {
            return;
        }
        Optional<TreeAccess.Node> other = tree.lookup(from.parent(), from.name());
        boolean taken = other.isPresent() && sender.known.has(other.get().id());
        if (taken || sender.known.has(moved.file())) {
            return;
        }
        TreeAccess.Node node = tree.stat(moved.file());
        sender.known.ensure(from, node);
        var left = tree.stat(from.parent()).attributes().modified();
        var at = tree.stat(to.parent()).attributes().modified();
        var how = Operation.Rename.How.REPLACE;
        sender.sendInternal(new Operation.Rename(from, to, how, left, at));
    }
}
