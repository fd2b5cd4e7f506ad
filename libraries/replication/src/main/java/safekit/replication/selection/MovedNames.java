package safekit.replication.selection;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Consumer;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Name;
import safekit.replication.tree.TreeAccess;

/**
 * Finds the entries below a directory that would start or stop being replicated if the directory
 * moved, because {@code <notreplicated>} matches paths. One object serves for one walk.
 *
 * @param differing receives each entry that is found, but nothing below it
 */
public record MovedNames(TreeAccess tree, Exclusions rules, Consumer<Entry> differing) {
    /**
     * Walks a directory that is replicated both at its path {@code before} the move and at its path
     * {@code after}. This is not recursive, because a tree may be very deep.
     */
    public void visit(FileId directory, byte[] before, byte[] after) throws IOException {
        var directories = new ArrayDeque<Place>();
        directories.push(new Place(directory, before, after));
        while (!directories.isEmpty()) {
            Place place = directories.pop();
            for (Name name : tree.list(place.directory)) {
                visit(place, name, directories);
            }
        }
    }

    private void visit(Place place, Name name, ArrayDeque<Place> directories) throws IOException {
        Optional<TreeAccess.Node> node = tree.lookup(place.directory, name);
        if (node.isEmpty()) {
            return;
        }
        boolean isDirectory = node.get().directory();
        byte[] was = Exclusions.append(place.before, name);
        byte[] willBe = Exclusions.append(place.after, name);
        boolean out = rules.excludesItself(was, isDirectory);
        if (out != rules.excludesItself(willBe, isDirectory)) {
            differing.accept(new Entry(place.directory, name));
        } else if (isDirectory && !out) {
            directories.push(new Place(node.get().id(), was, willBe));
        }
    }

    /** A directory, with its paths from the root before and after the move. */
    @SuppressWarnings("ArrayRecordComponent") // Two of them are never compared.
    private record Place(FileId directory, byte[] before, byte[] after) {}
}
