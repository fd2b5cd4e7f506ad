package safekit.replication.primary;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Attributes;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.FileSet;
import safekit.core.replication.Name;
import safekit.core.replication.Operation;
import safekit.core.replication.Path;
import safekit.replication.stream.Encoding;
import safekit.replication.tree.TreeAccess;

/**
 * Tracks which of the primary's file ids the secondary knows, because operations refer to files by
 * these ids. To <em>introduce</em> a file is to send its id together with its name. Normally a name
 * refers to the same file on both nodes. During a resync it may not, and then the secondary first
 * creates or replaces the file. Guarded by the sender's lock.
 */
public final class KnownFiles {
    /** The result of trying to introduce a file to the secondary. */
    enum Result {
        KNOWN,
        /** The file has no name any more. */
        NAMELESS,
        /** Too many operations are in flight. After waiting, the caller must repeat its lookups. */
        NO_SLOT
    }

    /**
     * The most operations that follow a listing for one of its names: a symbolic link itself, and
     * its extended attributes.
     */
    public static final int OPERATIONS_PER_LISTED_NAME = 2;

    /** The most operations needed to introduce one name, its listing included. */
    private static final int OPERATIONS_PER_NAME = 1 + OPERATIONS_PER_LISTED_NAME;

    private final Sender sender;
    private final TreeAccess tree;
    private final FileSet files = new FileSet();
    private final FileSet doubtfulDirectories = new FileSet();
    private boolean resyncing;
    private boolean everything;
    private Predicate<Entry> doubtful = _ -> true;
    private Consumer<FileId> onIntroduced = _ -> {};
    private Consumer<Entry> nameListener = _ -> {};

    KnownFiles(Sender sender, TreeAccess tree) {
        this.sender = sender;
        this.tree = tree;
    }

    /** Begins a session, in which the secondary knows no file yet. */
    void open(boolean resync, Consumer<FileId> newlyKnown) {
        resyncing = resync;
        everything = resync;
        onIntroduced = newlyKnown;
        doubtful = _ -> true;
        files.clear();
        doubtfulDirectories.clear();
    }

    /**
     * Sets the names that may refer to other files on the secondary, including everything below
     * them.
     */
    public void setDoubtfulNames(Predicate<Entry> names) {
        doubtful = names;
        everything = false;
    }

    /**
     * Whether any name may refer to another file on the secondary, so that every introduced file is
     * also copied. Only then may the secondary forget a file that still exists.
     */
    boolean everythingInDoubt() {
        return everything;
    }

    /** Ends the resync: all names now refer to the same files on both nodes. */
    public void endResync() {
        resyncing = false;
        everything = false;
        onIntroduced = _ -> {};
        nameListener = _ -> {};
        doubtfulDirectories.clear();
    }

    /** Whether a resync is under way, so that the secondary's tree mixes old and new data. */
    public boolean isResyncing() {
        return resyncing;
    }

    void close() {
        files.clear();
        doubtfulDirectories.clear();
        nameListener = _ -> {};
        onIntroduced = _ -> {};
    }

    public int size() {
        return files.size();
    }

    public boolean has(FileId file) {
        return file.isRoot() || files.contains(file);
    }

    /** Records that the operation just sent has made this file known to the secondary. */
    void add(FileId file) {
        files.add(file);
    }

    void forget(FileId file) {
        files.remove(file);
    }

    /**
     * Introduces a file and the directories on its path. Returns false when it has no name or the
     * session has ended. This may wait, so call it only while no name on the path can change.
     */
    public boolean introduce(FileId file) throws IOException {
        Result result = introduceNow(file);
        while (result == Result.NO_SLOT && sender.awaitSlots(OPERATIONS_PER_NAME)) {
            result = introduceNow(file);
        }
        return result == Result.KNOWN;
    }

    /**
     * Introduces a file and the directories on its path without ever waiting, so that what it has
     * looked up is still true when it is sent.
     */
    Result introduceNow(FileId file) throws IOException {
        if (has(file)) {
            return Result.KNOWN;
        }
        Optional<Path> path = tree.path(file);
        if (path.isEmpty()) {
            return Result.NAMELESS;
        }
        FileId at = path.get().root();
        for (Name name : path.get().names()) {
            Optional<TreeAccess.Node> node = tree.lookup(at, name);
            if (node.isEmpty()) {
                return Result.NAMELESS;
            }
            if (!has(node.get().id())) {
                if (!sender.hasSlots(OPERATIONS_PER_NAME)) {
                    return Result.NO_SLOT;
                }
                introduce(new Entry(at, name), node.get());
            }
            at = node.get().id();
        }
        return at.equals(file) ? Result.KNOWN : Result.NAMELESS;
    }

    /**
     * Introduces the file with this name before the name is moved. During a resync this is needed
     * even if the secondary knows the file by another of its names.
     */
    Result introduceNow(Entry entry) throws IOException {
        Result parent = introduceNow(entry.parent());
        if (parent != Result.KNOWN) {
            return parent;
        }
        Optional<TreeAccess.Node> node = tree.lookup(entry.parent(), entry.name());
        boolean other = node.isPresent() && !node.get().directory() && node.get().links() > 1;
        if (node.isEmpty() || (has(node.get().id()) && !other)) {
            return Result.KNOWN;
        }
        if (!sender.hasSlots(OPERATIONS_PER_NAME)) {
            return Result.NO_SLOT;
        }
        introduce(entry, node.get());
        return Result.KNOWN;
    }

    /**
     * Introduces the file with this name as {@link #introduceNow(Entry)} does, but waits while too
     * many operations are in flight. Call it only while no name can change.
     */
    public void introduce(Entry entry) throws IOException {
        Result result = introduceNow(entry);
        while (result == Result.NO_SLOT && sender.awaitSlots(OPERATIONS_PER_NAME)) {
            result = introduceNow(entry);
        }
    }

    private void introduce(Entry entry, TreeAccess.Node node) throws IOException {
        if (resyncing && (doubtful.test(entry) || doubtfulDirectories.contains(entry.parent()))) {
            ensure(entry, node);
        } else {
            sender.sendInternal(new Operation.Introduce(node.id(), entry));
            add(node.id());
        }
    }

    /**
     * During a resync, makes this name refer to this file on the secondary. Its content there may
     * still differ.
     */
    public void ensure(Entry entry, TreeAccess.Node node) throws IOException {
        int single = Operation.Listing.SINGLE;
        sender.sendInternal(
                new Operation.Listing(
                        entry.parent(), single, false, List.of(Encoding.listed(entry, node))));
        if (listed(entry, node) && !node.symlink()) {
            onIntroduced.accept(node.id());
        }
    }

    /**
     * Records that a listing has introduced this file, and sends the target and extended attributes
     * of a symbolic link. Returns whether the secondary did not know the file before.
     */
    public boolean listed(Entry entry, TreeAccess.Node node) throws IOException {
        if (node.symlink()) {
            sender.sendInternal(createOperation(entry, node));
            List<Operation.ExtendedAttribute> extended = tree.extended(node.id());
            if (!extended.isEmpty()) {
                // The secondary has cleared the attributes of a link that it already had.
                sender.sendInternal(new Operation.Extended(node.id(), extended));
            }
        }
        if (node.directory()) {
            doubtfulDirectories.add(node.id());
        }
        return files.add(node.id());
    }

    /** Sets the listener for new names, which is the directory listing in progress. */
    public void setNameListener(Consumer<Entry> now) {
        nameListener = now;
    }

    /**
     * Notifies the listing in progress of a new name, which the secondary learns from the stream.
     */
    void nameCreated(Entry entry) {
        nameListener.accept(entry);
    }

    /** The operation that creates a file of this kind. */
    Operation.Create createOperation(Entry entry, TreeAccess.Node node) throws IOException {
        Attributes parent = tree.stat(entry.parent()).attributes();
        return new Operation.Create(
                entry.parent(),
                entry.name(),
                parent.modified(),
                node.id(),
                node.attributes(),
                node.device(),
                node.symlink() ? tree.target(node.id()) : Bytes.NONE);
    }
}
