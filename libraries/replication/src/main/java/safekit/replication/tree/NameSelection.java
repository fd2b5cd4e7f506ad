package safekit.replication.tree;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.Name;

/**
 * Picks the next page of a sorted directory listing from names that come in any order: the smallest
 * ones after a given name. It never holds more than twice as many as are wanted, so a large
 * directory need not fit into memory.
 */
final class NameSelection {
    private final @Nullable Name after;
    private final int limit;
    private final List<Name> names = new ArrayList<>();
    private @Nullable Name bound;

    /**
     * Prepares to select at most {@code limit} names.
     *
     * @param after names up to this one are not wanted; null = all are
     */
    NameSelection(@Nullable Name after, int limit) {
        this.after = after;
        this.limit = limit;
    }

    void add(Name name) {
        boolean wanted =
                (after == null || name.compareTo(after) > 0)
                        && (bound == null || name.compareTo(bound) < 0);
        if (wanted) {
            names.add(name);
            if (names.size() >= 2L * limit) {
                cut();
            }
        }
    }

    private void cut() {
        names.sort(null);
        if (names.size() > limit) {
            names.subList(limit, names.size()).clear();
            bound = names.getLast();
        }
    }

    /** The selected names, in order. After this call no name may be added. */
    TreeAccess.Names selected() {
        cut();
        return new TreeAccess.Names(names, bound);
    }
}
