package safekit.replication.log;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.replication.tree.TreeAccess;

/**
 * Finds all hard links of a file when one of them is <em>doubtful</em>, which means that it may
 * refer to another file on the peer. The logs record that this name has changed, but not where the
 * other links are, and all of them are needed to identify the file on the secondary. The link count
 * proves that none is missing.
 *
 * <p>Each object runs one search. It examines the doubtful names first, and the rest of the tree
 * only if links are still missing.
 */
public final class HardLinks {
    /** The most names to examine while the application's changes are blocked. */
    public static final long MAX_WHILE_BLOCKED = 10_000;

    /** With more names than this, everything is compared instead. */
    private static final int MAX_STORED_NAMES = 100_000;

    private final TreeAccess tree;
    private final Set<Entry> doubtful;
    private final long limit;
    private final Map<FileId, Names> files = new TreeMap<>();
    private final ArrayDeque<FileId> directories = new ArrayDeque<>();
    private long examined;
    private int stored;
    private int missing;

    /** The names of one file: those that are not in doubt, and those that are. */
    public record Names(List<Entry> certain, List<Entry> doubtful) {}

    private HardLinks(TreeAccess tree, Set<Entry> doubtful, long limit) {
        this.tree = tree;
        this.doubtful = doubtful;
        this.limit = limit;
    }

    /**
     * Finds all names of each hard-linked file that is in {@code changed}, or has a name at or
     * below one in {@code doubtful}.
     *
     * @param limit the maximum number of names to examine
     * @return empty if some names were not found, because they are excluded or the limit was
     *     reached
     */
    public static Optional<Collection<Names>> of(
            TreeAccess tree, Set<Entry> doubtful, Collection<FileId> changed, long limit)
            throws IOException {
        var search = new HardLinks(tree, doubtful, limit);
        for (FileId file : changed) {
            search.tree.find(file).ifPresent(search::trackIfHardLinked);
        }
        search.scanDoubtful();
        if (search.missing > 0) {
            search.scanRest();
        }
        return search.missing == 0 && !search.limitExceeded()
                ? Optional.of(search.files.values())
                : Optional.empty();
    }

    private boolean limitExceeded() {
        return examined > limit || stored > MAX_STORED_NAMES;
    }

    /** Notes a file if it has several names. */
    private void trackIfHardLinked(TreeAccess.Node node) {
        if (!node.directory() && node.links() > 1 && !files.containsKey(node.id())) {
            files.put(node.id(), new Names(new ArrayList<>(), new ArrayList<>()));
            missing += node.links();
        }
    }

    private void scanDoubtful() throws IOException {
        for (Entry entry : doubtful) {
            scanDoubtful(entry);
        }
        while (!directories.isEmpty() && !limitExceeded()) {
            FileId directory = directories.remove();
            tree.visit(
                    directory,
                    _ -> true,
                    name -> {
                        var entry = new Entry(directory, name);
                        if (!doubtful.contains(entry)) { // Each name is examined once.
                            scanDoubtful(entry);
                        }
                        return !limitExceeded();
                    });
        }
    }

    private void scanDoubtful(Entry entry) throws IOException {
        examined++;
        Optional<TreeAccess.Node> node = tree.lookup(entry.parent(), entry.name());
        if (node.isPresent() && node.get().directory()) {
            directories.add(node.get().id());
        } else if (node.isPresent() && node.get().links() > 1) {
            trackIfHardLinked(node.get());
            found(node.get().id(), entry, true);
        }
    }

    private void found(FileId file, Entry entry, boolean doubt) {
        Names names = files.get(file);
        if (names != null) {
            (doubt ? names.doubtful : names.certain).add(entry);
            stored++;
            missing--;
        }
    }

    /** Examines all names that were not examined yet. */
    private void scanRest() throws IOException {
        var numbers = new java.util.HashSet<Long>();
        files.keySet().forEach(file -> numbers.add(file.number()));
        for (int root = 0; root < tree.directories(); root++) {
            directories.add(FileId.root(root));
        }
        while (missing > 0 && !directories.isEmpty() && !limitExceeded()) {
            FileId directory = directories.remove();
            tree.visit(
                    directory,
                    file -> {
                        examined++;
                        return numbers.contains(file);
                    },
                    name -> scanRest(new Entry(directory, name)));
        }
        directories.clear();
    }

    private boolean scanRest(Entry entry) throws IOException {
        Optional<TreeAccess.Node> node =
                doubtful.contains(entry)
                        ? Optional.empty()
                        : tree.lookup(entry.parent(), entry.name());
        if (node.isPresent() && node.get().directory()) {
            directories.add(node.get().id());
        } else if (node.isPresent()) {
            found(node.get().id(), entry, false);
        }
        return missing > 0 && !limitExceeded();
    }
}
