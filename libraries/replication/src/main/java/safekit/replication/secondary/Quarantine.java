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
import safekit.core.config.module.replication.Image;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Attributes;
import safekit.core.replication.Entry;
import safekit.core.replication.Extent;
import safekit.core.replication.Extents;
import safekit.core.replication.FileId;
import safekit.core.replication.Operation;
import safekit.core.replication.Path;
import safekit.core.replication.quarantine.Manifest;
import safekit.core.replication.quarantine.ManifestLine;
import safekit.replication.quarantine.QuarantineOrder;
import safekit.replication.quarantine.QuarantineWriter;
import safekit.replication.tree.Causes;
import safekit.replication.tree.TreeAccess;

/**
 * Saves what this node has changed by itself, before a resync overwrites it. Small files are saved
 * as a whole, of larger ones the extents that changed. If there is no room, or the disk fails, the
 * log says so and the resync goes on without saving (docs/decisions/017-quarantine.md). Used by the
 * applier thread.
 */
public final class Quarantine implements OverwriteListener {
    /** Files up to this size are saved whole, which delays the applier thread only briefly. */
    private static final long WHOLE = 64L << 20;

    private final QuarantineOrder order;
    private final TreeAccess tree;
    private final Extents own;
    private final int extentSize;
    private final Set<FileId> changed = new HashSet<>();

    /**
     * The current paths of the logged names. Files that were created below them are not in the
     * logs.
     */
    private final NamedPaths named = new NamedPaths();

    /** For each file: whether it was below a path in {@link #named} when that was first asked. */
    private final Map<FileId, Boolean> below = new HashMap<>();

    private final Set<FileId> made = new HashSet<>();
    private final Set<Entry> gone = new HashSet<>();
    private final Map<FileId, Attributes> before = new HashMap<>();
    private final Map<FileId, Integer> numbers = new HashMap<>();
    private final Extents kept = new Extents();
    private @Nullable QuarantineWriter writer;
    private boolean over;
    private boolean full;

    /**
     * Creates a quarantine; none when an earlier resync has already overwritten everything.
     *
     * @param own what this node's logs list, in its own ids
     */
    public static OverwriteListener of(
            QuarantineOrder order, TreeAccess tree, Extents own, int extentSize)
            throws IOException {
        return order.all().complete(order.heading().own())
                ? NONE
                : new Quarantine(order, tree, own, extentSize);
    }

    private Quarantine(QuarantineOrder order, TreeAccess tree, Extents own, int extentSize)
            throws IOException {
        this.order = order;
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
    public void changes(TreeAccess.Node node, int mask, Attributes wanted) {
        if (over || !node.regular() || made.contains(node.id())) {
            return;
        }
        if (differ(node.attributes(), mask, wanted)) {
            if (mine(node.id())) {
                before.putIfAbsent(node.id(), node.attributes());
            } else if (own.containsAttributes(node.id())) {
                attempt(() -> keepAttributes(node));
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
    public void replacesExtended(TreeAccess.Node node) {
        boolean ours = mine(node.id()) || own.containsAttributes(node.id());
        if (ours && !made.contains(node.id())) {
            attempt(() -> keepAttributes(node));
            attempt(() -> keep(node.id(), 0, 0));
        }
    }

    /** Notes a name that this node had removed and that comes back now. */
    @Override
    public void comes(Entry at) {
        if (!own.everything() && own.contains(at) && !gone.contains(at)) {
            attempt(() -> open().append(path(at).stream().map(ManifestNames::removed).toList()));
        }
    }

    @Override
    public void moves(Entry from, Entry to, boolean exchanged) {
        attempt(
                () -> {
                    Optional<Path> left = path(from);
                    Optional<Path> reached = path(to);
                    if (left.isPresent() && reached.isPresent()) {
                        named.move(left.get(), reached.get(), exchanged);
                    }
                });
    }

    @Override
    public void made(FileId file) {
        made.add(file);
    }

    @Override
    public void overwrites(FileId file, long offset, long length) {
        if (mine(file)) {
            attempt(() -> keep(file, offset, length));
        }
    }

    @Override
    public void cuts(FileId file, long size) {
        if (mine(file)) {
            attempt(() -> keep(file, size, Long.MAX_VALUE - size));
        }
    }

    @Override
    public void removes(Entry at, TreeAccess.Node node) {
        gone.add(at);
        boolean last = node.directory() || node.links() == 1;
        if (last && !made.contains(node.id())) {
            attempt(() -> keepRemoved(at, node));
        }
    }

    @Override
    public void ends() {
        attempt(this::complete);
    }

    /** Whether this node may have changed the content of the file by itself. */
    private boolean mine(FileId file) {
        if (over || made.contains(file)) {
            return false;
        }
        return own.everything() || changed.contains(file) || below(file);
    }

    private boolean below(FileId file) {
        Boolean known = below.get(file);
        if (known == null) {
            attempt(() -> below.put(file, tree.path(file).filter(named::contains).isPresent()));
            known = below.getOrDefault(file, false);
        }
        return known;
    }

    private interface Act {
        void run() throws IOException;
    }

    private void attempt(Act act) {
        if (over) {
            return;
        }
        try {
            act.run();
        } catch (IOException broken) {
            over = true;
            tell(Message.QUARANTINE_FAILED.line(name(), Causes.reason(broken)));
        }
    }

    private void tell(LogLine line) {
        order.tell().accept(line);
    }

    private String name() {
        return writer == null ? order.all().directory().toString() : writer.id();
    }

    private void complete() throws IOException {
        over = true;
        QuarantineWriter to = writer;
        if (to != null) {
            to.append(List.of(new ManifestLine.Complete()));
            Manifest all = to.manifest();
            tell(Message.QUARANTINE_ENDED.line(to.id(), all.bytes(), all.kept().size(), to.id()));
        }
    }

    // ---- what is kept

    private void keep(FileId file, long offset, long length) throws IOException {
        Optional<TreeAccess.Node> node = tree.find(file);
        if (node.isPresent() && node.get().regular()) {
            Optional<Path> path = tree.path(file);
            if (path.isPresent() && ManifestNames.text(path.get()).equals(Image.FILE)) {
                keepImage(new Version(node.get(), path.get()));
            } else if (path.isPresent()) {
                boolean all = node.get().size() <= WHOLE;
                long from = all ? 0 : offset;
                long size = node.get().size();
                long to = all ? size : Math.min(size, offset + length);
                extents(new Version(node.get(), path.get()), from, to, all);
            }
        }
    }

    /**
     * Parts of an image cannot be mounted, so all of it is saved, except for holes. The last extent
     * is always saved, and so marks the end for a resync that was interrupted.
     */
    private void keepImage(Version of) throws IOException {
        FileId file = of.node.id();
        int number = number(of);
        long last =
                Math.ceilDiv(
                                Objects.requireNonNull(open().manifest().kept().get(number)).size(),
                                extentSize)
                        - 1;
        if (last < 0 || kept.contains(file.number(), file.generation(), last)) {
            return;
        }
        try (TreeAccess.OpenFile image = tree.open(file, false)) {
            for (long next = image.data(0) / extentSize;
                    next < last;
                    next = image.data((next + 1) * extentSize) / extentSize) {
                extent(of, next);
            }
        }
        extent(of, last);
    }

    private void keepAttributes(TreeAccess.Node node) throws IOException {
        Optional<Path> path = tree.path(node.id());
        if (path.isPresent()) {
            int _ = number(new Version(node, path.get()));
        }
    }

    private void keepRemoved(Entry at, TreeAccess.Node node) throws IOException {
        Optional<Path> path = path(at);
        if (path.isPresent() && (named.contains(path.get()) || mine(node.id()))) {
            var version = new Version(node, path.get());
            boolean all = named.contains(path.get()) || node.size() <= WHOLE;
            if (node.size() == 0) {
                int _ = number(version);
            }
            extents(version, 0, node.size(), all);
        }
    }

    /** A file as it is now, and its path. */
    private record Version(TreeAccess.Node node, Path path) {}

    private void extents(Version of, long from, long to, boolean all) throws IOException {
        FileId file = of.node.id();
        for (long extent = from / extentSize; extent * extentSize < to; extent++) {
            boolean wanted =
                    all || below(file) || own.contains(file.number(), file.generation(), extent);
            if (wanted && !kept.contains(file.number(), file.generation(), extent)) {
                extent(of, extent);
            }
        }
    }

    private void extent(Version of, long extent) throws IOException {
        FileId file = of.node.id();
        long offset = extent * extentSize;
        int length = (int) Math.min(extentSize, of.node.size() - offset);
        int number = number(of);
        if (kept.contains(file.number(), file.generation(), extent)) {
            return; // An interrupted resync has begun this quarantine, and kept it.
        }
        QuarantineWriter to = open();
        ByteBuffer bytes = content(of, number, offset, length);
        if (bytes == null) {
            to.append(List.of(new ManifestLine.Lost(number, offset, length)));
        } else {
            to.keep(bytes, List.of(new ManifestLine.Zone(number, offset, length, to.at())));
        }
        kept.add(file.number(), file.generation(), extent);
    }

    /**
     * Reads a part of a file. Returns null when there is no room for it or it cannot be read, and
     * says so in the log.
     */
    private @Nullable ByteBuffer content(Version of, int number, long offset, int length)
            throws IOException {
        QuarantineWriter to = open();
        if (!to.hasRoomFor(length)) {
            if (!full) {
                full = true;
                tell(Message.QUARANTINE_FULL.line(to.id(), to.size(), ManifestNames.text(of.path)));
            }
            return null;
        }
        ByteBuffer bytes = ByteBuffer.allocate(length);
        try {
            tree.read(of.node.id(), offset, bytes);
            return bytes.position(0).limit(length);
        } catch (IOException broken) { // Only this file is lost; the others are still saved.
            if (to.manifest().lost(number).isEmpty()) {
                String why = Causes.reason(broken);
                tell(Message.QUARANTINE_UNREADABLE.line(to.id(), ManifestNames.text(of.path), why));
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
        Bytes target = node.symlink() ? tree.target(node.id()) : Bytes.NONE;
        var facts = new ArrayList<ManifestLine>();
        facts.add(ManifestNames.kept(number, node, attributes, of.path, target));
        for (Operation.ExtendedAttribute one : tree.extended(node.id())) {
            facts.add(new ManifestLine.Extended(number, one.name(), one.value()));
        }
        to.append(facts);
        numbers.put(node.id(), number);
        return number;
    }

    // ---- the quarantine itself: only made when something is to be kept

    private QuarantineWriter open() throws IOException {
        QuarantineWriter to = writer;
        if (to == null) {
            to = QuarantineWriter.open(order.all(), order.heading(), order.roots());
            writer = to;
            for (ManifestLine.Kept one : to.manifest().kept().values()) {
                numbers.put(one.file(), one.number());
                to.manifest().zones(one.number()).forEach(zone -> known(one, zone.offset()));
                to.manifest().lost(one.number()).forEach(lost -> known(one, lost.offset()));
            }
            tell(Message.QUARANTINE_BEGUN.line(to.id()));
        }
        return to;
    }

    private void known(ManifestLine.Kept one, long offset) {
        kept.add(one.file().number(), one.file().generation(), offset / extentSize);
    }
}
