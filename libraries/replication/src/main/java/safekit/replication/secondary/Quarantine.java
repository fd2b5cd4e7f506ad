package safekit.replication.secondary;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.replication.Attributes;
import safekit.core.replication.Entry;
import safekit.core.replication.Extent;
import safekit.core.replication.Extents;
import safekit.core.replication.FileId;
import safekit.core.replication.Operation;
import safekit.core.replication.Path;
import safekit.core.replication.quarantine.Manifest;
import safekit.core.replication.quarantine.ManifestLine;
import safekit.replication.quarantine.QuarantineRequest;
import safekit.replication.quarantine.QuarantineWriter;
import safekit.replication.tree.FailureMessages;
import safekit.replication.tree.HandleTree;
import safekit.replication.tree.TreeAccess;

/**
 * Saves what this node has changed by itself, before a resync overwrites it. Each file is saved as
 * a whole. If there is no room, or the disk fails, the resync fails, unless an administrator has
 * given the data up (docs/decisions/017-quarantine.md). Used by the applier thread.
 */
public final class Quarantine implements OverwriteListener {
    private final QuarantineRequest request;
    private final TreeAccess tree;
    private final Extents own;
    private final int extentSize;
    private final Set<FileId> changed = new HashSet<>();

    /**
     * The current paths of the logged names. Files that were created below them are not in the
     * logs.
     */
    private final SubtreeSet named = new SubtreeSet();

    /** For each file: whether it was below a path in {@link #named} when that was first asked. */
    private final Map<FileId, Boolean> below = new HashMap<>();

    private final Set<FileId> made = new HashSet<>();
    private final Set<Entry> removed = new HashSet<>();
    private final Map<FileId, Attributes> before = new HashMap<>();
    private final Map<FileId, Integer> numbers = new HashMap<>();
    private final Set<FileId> saved = new HashSet<>();
    private final Extents kept = new Extents();
    private @Nullable QuarantineWriter writer;
    private boolean finished;
    private boolean full;

    /**
     * Creates a quarantine; none when an earlier resync has already overwritten everything.
     *
     * @param own what this node's logs list, in its own ids
     */
    public static OverwriteListener of(
            QuarantineRequest request, TreeAccess tree, Extents own, int extentSize)
            throws IOException {
        return request.all().complete(request.heading().own())
                ? NONE
                : new Quarantine(request, tree, own, extentSize);
    }

    private Quarantine(QuarantineRequest request, TreeAccess tree, Extents own, int extentSize)
            throws IOException {
        this.request = request;
        this.tree = tree;
        this.own = own;
        this.extentSize = extentSize;
        own.data().stream().map(Extent::file).forEach(changed::add);
        changed.addAll(own.tails().keySet());
        for (Entry entry : own.names()) {
            path(entry).ifPresent(named::add);
        }
    }

    /** The path of this name; empty when its directory is gone. */
    private Optional<Path> path(Entry entry) throws IOException {
        Optional<Path> above =
                entry.parent().isRoot()
                        ? Optional.of(new Path(entry.parent(), List.of()))
                        : tree.path(entry.parent());
        return above.map(path -> path.resolve(entry.name()));
    }

    @Override
    public void beforeSetAttributes(TreeAccess.Node node, int mask, Attributes wanted)
            throws IOException {
        if (finished || !node.regular() || !mayBeOwn(node.id())) {
            return;
        }
        if (differ(node.attributes(), mask, wanted)) {
            if (isLocallyChanged(node.id())) {
                before.putIfAbsent(node.id(), node.attributes());
            } else if (own.containsAttributes(node.id())) {
                attempt(() -> saveAttributes(node));
            }
        }
    }

    private static boolean differ(Attributes now, int mask, Attributes wanted) {
        boolean mode = (mask & Operation.Mask.MODE) != 0 && now.mode() != wanted.mode();
        boolean user = (mask & Operation.Mask.UID) != 0 && now.uid() != wanted.uid();
        boolean group = (mask & Operation.Mask.GID) != 0 && now.gid() != wanted.gid();
        boolean time =
                (mask & Operation.Mask.MODIFIED) != 0 && !now.hasSameModificationTime(wanted);
        return mode || user || group || time;
    }

    @Override
    public void beforeReplaceExtended(TreeAccess.Node node) throws IOException {
        boolean ours = isLocallyChanged(node.id()) || own.containsAttributes(node.id());
        if (ours && mayBeOwn(node.id())) {
            attempt(() -> saveAttributes(node));
            attempt(() -> save(node.id()));
        }
    }

    /** Notes a name that this node had removed and that comes back now. */
    @Override
    public void beforeCreate(Entry at) throws IOException {
        if (!own.everything() && own.contains(at) && !removed.contains(at)) {
            attempt(() -> open().append(path(at).stream().map(ManifestNames::removed).toList()));
        }
    }

    @Override
    public void beforeRename(Entry from, Entry to, boolean exchanged) throws IOException {
        attempt(() -> {
            Optional<Path> left = path(from);
            Optional<Path> reached = path(to);
            if (left.isPresent() && reached.isPresent()) {
                named.move(left.get(), reached.get(), exchanged);
            }
        });
    }

    @Override
    public void created(FileId file) {
        made.add(file);
    }

    @Override
    public void beforeWrite(FileId file, long offset, long length) throws IOException {
        if (isLocallyChanged(file)) {
            attempt(() -> save(file));
        }
    }

    @Override
    public void beforeTruncate(FileId file, long size) throws IOException {
        if (isLocallyChanged(file)) {
            attempt(() -> save(file));
        }
    }

    @Override
    public void beforeRemove(Entry at, TreeAccess.Node node) throws IOException {
        removed.add(at);
        boolean last = node.directory() || node.links() == 1;
        if (last && mayBeOwn(node.id())) {
            attempt(() -> saveRemoved(at, node));
        }
    }

    @Override
    public void resyncEnded() throws IOException {
        attempt(this::complete);
    }

    private boolean mayBeOwn(FileId file) {
        return !made.contains(file) && request.covers().test(HandleTree.directory(file));
    }

    /** Whether this node may have changed the content of the file by itself. */
    private boolean isLocallyChanged(FileId file) throws IOException {
        if (finished || !mayBeOwn(file)) {
            return false;
        }
        return own.everything() || changed.contains(file) || isBelowLoggedName(file);
    }

    private boolean isBelowLoggedName(FileId file) throws IOException {
        Boolean known = below.get(file);
        if (known == null) {
            attempt(() -> below.put(file, tree.path(file).filter(named::contains).isPresent()));
            known = below.getOrDefault(file, false);
        }
        return known;
    }

    private interface Action {
        void run() throws IOException;
    }

    private void attempt(Action action) throws IOException {
        if (finished) {
            return;
        }
        try {
            action.run();
        } catch (NotSaved refused) {
            throw refused;
        } catch (IOException broken) {
            requireConsent(
                    "%s cannot be written: %s"
                            .formatted(request.all().directory(), FailureMessages.reason(broken)));
            finished = true;
            log(Message.QUARANTINE_FAILED.line(name(), FailureMessages.reason(broken)));
        }
    }

    private static final class NotSaved extends IOException {
        private static final long serialVersionUID = 1;

        NotSaved(String why) {
            super("the quarantine cannot take this node's own changes: " + why);
        }
    }

    private void requireConsent(String why) throws NotSaved {
        if (!request.mayOverwrite().test(why)) {
            throw new NotSaved(why);
        }
    }

    private void log(LogLine line) {
        request.log().accept(line);
    }

    private String name() {
        return writer == null ? request.all().directory().toString() : writer.id();
    }

    private void complete() throws IOException {
        finished = true;
        QuarantineWriter to = writer;
        if (to != null) {
            to.append(List.of(new ManifestLine.Complete()));
            Manifest all = to.manifest();
            log(Message.QUARANTINE_ENDED.line(to.id(), all.bytes(), all.kept().size(), to.id()));
        }
    }

    // ---- what is kept

    private void save(FileId file) throws IOException {
        if (saved.contains(file)) {
            return;
        }
        Optional<TreeAccess.Node> node = tree.find(file);
        if (node.isPresent() && node.get().regular()) {
            Optional<Path> path = tree.path(file);
            if (path.isPresent()) {
                save(new Version(node.get(), path.get()));
            }
        }
    }

    /** Parts of a file are of no use, so all of it is saved, except for holes. */
    private void save(Version of) throws IOException {
        FileId file = of.node.id();
        int number = number(of);
        QuarantineWriter to = open();
        // An interrupted resync may have saved the file, and changed it since.
        if (of.node.regular() && !to.manifest().isFinished(number)) {
            long size = Objects.requireNonNull(to.manifest().kept().get(number)).size();
            List<Long> offsets = unsavedData(of);
            if (to.hasRoomFor(offsets.stream().mapToLong(each -> lengthAt(of, each)).sum())) {
                for (long offset : offsets) {
                    saveExtent(of, number, offset);
                }
            } else {
                giveUp(of); // A part of it would take the room of other files.
                to.append(List.of(new ManifestLine.Lost(number, 0, size)));
            }
            if (!to.manifest().isFinished(number)) {
                to.append(List.of(new ManifestLine.Zone(number, size, 0, to.contentPosition())));
            }
        }
        saved.add(file);
    }

    private void saveAttributes(TreeAccess.Node node) throws IOException {
        Optional<Path> path = tree.path(node.id());
        if (path.isPresent()) {
            int _ = number(new Version(node, path.get()));
        }
    }

    private void saveRemoved(Entry at, TreeAccess.Node node) throws IOException {
        Optional<Path> path = path(at);
        if (path.isPresent() && (named.contains(path.get()) || isLocallyChanged(node.id()))) {
            save(new Version(node, path.get()));
        }
    }

    /** A file as it is now, and its path. */
    private record Version(TreeAccess.Node node, Path path) {}

    /** The offsets of the extents that have data, unless an interrupted resync has saved them. */
    private List<Long> unsavedData(Version of) throws IOException {
        FileId file = of.node.id();
        var offsets = new ArrayList<Long>();
        try (TreeAccess.OpenFile open = tree.open(file, false)) {
            long at = open.data(0);
            while (at < of.node.size()) {
                long extent = at / extentSize;
                if (!kept.contains(file.number(), file.generation(), extent)) {
                    offsets.add(extent * extentSize);
                }
                at = open.data((extent + 1) * extentSize);
            }
        }
        return offsets;
    }

    private int lengthAt(Version of, long offset) {
        return (int) Math.min(extentSize, of.node.size() - offset);
    }

    private void giveUp(Version of) throws IOException {
        if (!full) {
            String path = ManifestNames.text(of.path);
            requireConsent(
                    "%s would take it beyond half of the free space in %s"
                            .formatted(path, request.all().directory()));
            full = true;
            log(Message.QUARANTINE_FULL.line(open().id(), open().size(), path));
        }
    }

    private void saveExtent(Version of, int number, long offset) throws IOException {
        int length = lengthAt(of, offset);
        QuarantineWriter to = open();
        ByteBuffer bytes = content(of, number, offset, length);
        if (bytes == null) {
            to.append(List.of(new ManifestLine.Lost(number, offset, length)));
        } else {
            to.save(
                    bytes,
                    List.of(new ManifestLine.Zone(number, offset, length, to.contentPosition())));
        }
    }

    /** Reads a part of a file. Returns null when it cannot be read, and says so in the log. */
    private @Nullable ByteBuffer content(Version of, int number, long offset, int length)
            throws IOException {
        QuarantineWriter to = open();
        ByteBuffer bytes = ByteBuffer.allocate(length);
        try {
            tree.read(of.node.id(), offset, bytes);
            return bytes.position(0).limit(length);
        } catch (IOException broken) { // Only this file is lost; the others are still saved.
            if (to.manifest().lost(number).isEmpty()) {
                String why = FailureMessages.reason(broken);
                log(Message.QUARANTINE_UNREADABLE.line(to.id(), ManifestNames.text(of.path), why));
            }
            return null;
        }
    }

    /** The number of this file in the quarantine. A file without one is entered first. */
    private int number(Version of) throws IOException {
        QuarantineWriter to = open();
        Integer known = numbers.get(of.node.id());
        if (known != null) {
            return known;
        }
        int number = numbers.size() + 1;
        TreeAccess.Node node = of.node;
        Attributes attributes = before.getOrDefault(node.id(), node.attributes());
        to.append(ManifestNames.describe(tree, number, node, attributes, of.path));
        numbers.put(node.id(), number);
        return number;
    }

    // ---- the quarantine itself: only made when something is to be kept

    private QuarantineWriter open() throws IOException {
        QuarantineWriter to = writer;
        if (to == null) {
            to = QuarantineWriter.open(request.all(), request.heading(), request.roots());
            writer = to;
            for (ManifestLine.Kept one : to.manifest().kept().values()) {
                numbers.put(one.file(), one.number());
                to.manifest().zones(one.number()).forEach(zone -> markSaved(one, zone.offset()));
                to.manifest().lost(one.number()).forEach(lost -> markSaved(one, lost.offset()));
            }
            log(Message.QUARANTINE_BEGUN.line(to.id()));
        }
        return to;
    }

    private void markSaved(ManifestLine.Kept one, long offset) {
        kept.add(one.file().number(), one.file().generation(), offset / extentSize);
    }
}
