package safekit.replication.secondary;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import safekit.core.replication.Name;
import safekit.core.replication.Path;

/**
 * A set of paths, each with everything below it. The set follows when files are moved. Not
 * thread-safe.
 */
final class SubtreeSet {
    private final TreeSet<Path> paths = new TreeSet<>();

    void add(Path path) {
        paths.add(path);
    }

    /** Whether this path is in the set, or below one that is. */
    boolean contains(Path path) {
        for (int names = 1; names <= path.names().size(); names++) {
            if (paths.contains(new Path(path.root(), path.names().subList(0, names)))) {
                return true;
            }
        }
        return false;
    }

    /** Called when a file or directory gets another path, or two exchange their paths. */
    void move(Path from, Path to, boolean exchanged) {
        List<Path> moved = takeMoved(from, to);
        List<Path> back = takeMoved(to, from);
        paths.addAll(moved);
        paths.addAll(exchanged ? back : List.of());
    }

    /**
     * Takes out the paths at or below {@code from}. Returns what they are called after the move.
     */
    private List<Path> takeMoved(Path from, Path to) {
        int depth = from.names().size();
        var old = new ArrayList<Path>();
        for (Path path : paths.tailSet(from)) {
            if (!below(path, from)) {
                break;
            }
            old.add(path);
        }
        var there = new ArrayList<Path>();
        if (contains(from)) {
            there.add(to);
        }
        for (Path path : old) {
            var names = new ArrayList<Name>(to.names());
            names.addAll(path.names().subList(depth, path.names().size()));
            there.add(new Path(to.root(), names));
        }
        old.forEach(paths::remove);
        return there;
    }

    private static boolean below(Path path, Path top) {
        int depth = top.names().size();
        return path.root().equals(top.root())
                && path.names().size() >= depth
                && path.names().subList(0, depth).equals(top.names());
    }
}
