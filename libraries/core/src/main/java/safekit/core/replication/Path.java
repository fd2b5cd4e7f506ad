package safekit.core.replication;

import java.util.ArrayList;
import java.util.List;

/**
 * The path from the root of a replicated directory to a file. Paths are sorted depth first, a
 * directory before its contents.
 *
 * @param root the root of the replicated directory
 * @param names the names below it; none for the root itself
 */
public record Path(FileId root, List<Name> names) implements Comparable<Path> {
    public Path {
        names = List.copyOf(names);
    }

    @Override
    public int compareTo(Path other) {
        int order = root.compareTo(other.root);
        int common = Math.min(names.size(), other.names.size());
        for (int i = 0; order == 0 && i < common; i++) {
            order = names.get(i).compareTo(other.names.get(i));
        }
        return order != 0 ? order : Integer.compare(names.size(), other.names.size());
    }

    /** The path of a name in this directory. */
    public Path resolve(Name name) {
        var all = new ArrayList<>(names);
        all.add(name);
        return new Path(root, all);
    }
}
