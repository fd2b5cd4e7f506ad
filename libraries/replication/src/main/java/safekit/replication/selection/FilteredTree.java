package safekit.replication.selection;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Attributes;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Name;
import safekit.core.replication.Operation;
import safekit.core.replication.Path;
import safekit.replication.tree.FilePaths;
import safekit.replication.tree.ForwardingTree;
import safekit.replication.tree.HandleTree;
import safekit.replication.tree.TreeAccess;

/**
 * A view of the trees that hides excluded names, for both sending and receiving. The excluded files
 * stay on the disk. If their directory is removed, or moves to a path where they would be
 * replicated, they are moved to {@link Exclusions#KEPT}.
 */
final class FilteredTree extends ForwardingTree {
    private final List<Exclusions> exclusions;
    private final FilePaths paths = new FilePaths();
    private final Consumer<String> notes;

    /**
     * @param exclusions of each directory
     * @param notes receives a message for each file that is moved aside
     */
    FilteredTree(TreeAccess below, List<Exclusions> exclusions, Consumer<String> notes) {
        super(below);
        this.exclusions = List.copyOf(exclusions);
        this.notes = notes;
    }

    private Exclusions of(FileId file) {
        return exclusions.get(HandleTree.directory(file));
    }

    /** Whether an entry of this type is left out; false in a directory that has no name. */
    boolean excludes(Entry entry, boolean directory) throws IOException {
        Exclusions rules = of(entry.parent());
        if (rules.isEmpty()) {
            return false;
        }
        Optional<Path> parent = below.path(entry.parent());
        return parent.isPresent()
                && rules.excludes(
                        Exclusions.append(Exclusions.join(parent.get().names()), entry.name()),
                        directory);
    }

    @Override
    public boolean hidesNames() {
        return true;
    }

    @Override
    public Optional<Node> lookup(FileId parent, Name name) throws IOException {
        Optional<Node> node = below.lookup(parent, name);
        boolean there =
                node.isPresent() && !excludes(new Entry(parent, name), node.get().directory());
        return there ? node : Optional.empty();
    }

    @Override
    public Names list(FileId directory, @Nullable Name beyond, int limit) throws IOException {
        Exclusions rules = of(directory);
        Names all = below.list(directory, beyond, limit);
        Optional<Path> relativePath = rules.isEmpty() ? Optional.empty() : below.path(directory);
        if (relativePath.isEmpty()) {
            return all;
        }
        byte[] above = Exclusions.join(relativePath.get().names());
        if (rules.excludes(above, true)) {
            return new Names(List.of(), null);
        }
        var visible = new ArrayList<Name>();
        for (Name name : all.names()) {
            byte[] full = Exclusions.append(above, name);
            boolean there = !rules.excludesItself(full, false);
            if (!there && rules.dependOnType() && !rules.excludesItself(full, true)) {
                there = below.lookup(directory, name).filter(Node::directory).isPresent();
            }
            if (there) {
                visible.add(name);
            }
        }
        return new Names(visible, all.end());
    }

    /** Finds a path that has only replicated names. */
    @Override
    public Optional<Path> path(FileId file) throws IOException {
        Optional<Path> known = below.path(file);
        Exclusions rules = of(file);
        if (known.isEmpty() || rules.isEmpty() || file.isRoot()) {
            return known;
        }
        Node node = below.stat(file);
        if (!rules.excludes(Exclusions.join(known.get().names()), node.directory())) {
            return known;
        }
        return node.directory() || node.links() <= 1 ? Optional.empty() : paths.search(this, file);
    }

    // ---- changes of the receiver

    @Override
    public Node create(Entry at, Attributes attributes, long device, Bytes target)
            throws IOException {
        prepareName(at, (attributes.mode() & Modes.TYPE) == Modes.DIRECTORY);
        return below.create(at, attributes, device, target);
    }

    @Override
    public Node make(Entry at, int mode, long device, Bytes target) throws IOException {
        prepareName(at, (mode & Modes.TYPE) == Modes.DIRECTORY);
        return below.make(at, mode, device, target);
    }

    @Override
    public void link(FileId file, Entry at) throws IOException {
        prepareName(at, false);
        below.link(file, at);
    }

    /**
     * Called before an entry of this type gets a name. If a hidden file has that name, it is moved
     * away.
     */
    private void prepareName(Entry at, boolean directory) throws IOException {
        if (excludes(at, directory)) {
            throw new IOException(
                    at.name() + " is not replicated here: the nodes are configured differently");
        }
        Optional<Node> there = below.lookup(at.parent(), at.name());
        if (there.isPresent() && excludes(at, there.get().directory())) {
            moveAside(at);
        }
    }

    @Override
    public void removeDirectory(Entry at) throws IOException {
        if (!moveAsideIfOnlyExcluded(at)) {
            below.removeDirectory(at);
        }
    }

    @Override
    public void rename(Entry from, Entry to, Operation.Rename.How how) throws IOException {
        boolean exchange = how == Operation.Rename.How.EXCHANGE;
        Optional<Node> moved = below.lookup(from.parent(), from.name());
        Optional<Node> target = below.lookup(to.parent(), to.name());
        if (moved.isPresent()) {
            prepareName(from, moved.get().directory());
            prepareName(to, moved.get().directory());
            moveExposedAside(moved.get(), from, to);
        }
        if (target.isPresent() && exchange) {
            moveExposedAside(target.get(), to, from);
        }
        if (target.isPresent() && target.get().directory() && !exchange) {
            boolean _ = moveAsideIfOnlyExcluded(to);
        }
        below.rename(from, to, how);
    }

    /**
     * Moves a directory away instead of removing it, when it still has files but none of them is
     * replicated. Returns whether it did.
     */
    private boolean moveAsideIfOnlyExcluded(Entry at) throws IOException {
        Optional<Node> node = below.lookup(at.parent(), at.name());
        boolean left =
                node.isPresent()
                        && node.get().directory()
                        && list(node.get().id()).isEmpty()
                        && !below.list(node.get().id()).isEmpty();
        if (left) {
            moveAside(at);
        }
        return left;
    }

    /**
     * Before a directory is renamed, moves aside the excluded files that would become replicated.
     */
    private void moveExposedAside(Node moved, Entry from, Entry to) throws IOException {
        if (!moved.directory() || of(from.parent()).isEmpty()) {
            return;
        }
        byte[] before = relativePath(from);
        byte[] after = relativePath(to);
        var differing = new ArrayList<Entry>();
        var walk = new MovedNames(below, of(from.parent()), entry -> differing.add(entry));
        walk.visit(moved.id(), before, after);
        for (Entry entry : differing) {
            moveAside(entry);
        }
    }

    /**
     * The path of an entry from the root. Its directory has a name, because it was found by one.
     */
    byte[] relativePath(Entry entry) throws IOException {
        Path parent =
                below.path(entry.parent())
                        .orElseThrow(() -> new IOException(entry.name() + " is nowhere"));
        return Exclusions.append(Exclusions.join(parent.names()), entry.name());
    }

    /** Moves an entry to a new directory of its own in {@link Exclusions#KEPT}. */
    private void moveAside(Entry entry) throws IOException {
        FileId root = FileId.root(HandleTree.directory(entry.parent()));
        Attributes parent = below.stat(entry.parent()).attributes();
        FileId kept = directory(new Entry(root, Exclusions.KEPT));
        int number = 1;
        while (below.lookup(kept, Name.of("" + number)).isPresent()) {
            number++;
        }
        FileId own = directory(new Entry(kept, Name.of("" + number)));
        below.rename(entry, new Entry(own, entry.name()), Operation.Rename.How.NO_REPLACE);
        restoreTime(entry.parent(), parent);
        notes.accept(
                "%s holds what is not replicated and is kept as %s/%d/%s"
                        .formatted(entry.name(), Exclusions.KEPT, number, entry.name()));
    }

    /** Finds this directory. When it is missing, it is made, for root only. */
    private FileId directory(Entry at) throws IOException {
        Optional<Node> there = below.lookup(at.parent(), at.name());
        if (there.isPresent()) {
            return there.get().id();
        }
        Attributes parent = below.stat(at.parent()).attributes();
        Moment now = parent.modified();
        var attributes = new Attributes(Modes.DIRECTORY | 0700, 0, 0, now, now);
        FileId made = below.create(at, attributes, 0, Bytes.NONE).id();
        restoreTime(at.parent(), parent);
        return made;
    }

    /**
     * Restores a directory's times, because the peer does not know that a file was moved aside
     * here.
     */
    private void restoreTime(FileId directory, Attributes before) throws IOException {
        below.setAttributes(directory, Operation.Mask.MODIFIED, before, before.modified());
    }
}
