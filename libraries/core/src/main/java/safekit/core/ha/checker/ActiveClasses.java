package safekit.core.ha.checker;

import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Says which classes of monitored processes are active. A script can switch a class: {@code safekit
 * errd disable} suspends one whose {@link Windows window} is open, and classes with names of their
 * own are active between {@code errd enable} and {@code errd disable}. A stop of the module forgets
 * all of it. Immutable.
 */
public final class ActiveClasses {
    /** The module's scripts have not switched anything yet. */
    public static final ActiveClasses NONE = new ActiveClasses(new TreeMap<>(), Set.of(), 0);

    private static final Set<String> OF_SCRIPTS =
            Set.of(Windows.PRE, "prim", "both", "second", "sec");

    /**
     * The classes with names of their own that are enabled, each with the number of this
     * activation.
     */
    private final SortedMap<String, Long> enabled;

    private final Set<String> suspended;
    private final long last;

    private ActiveClasses(SortedMap<String, Long> enabled, Set<String> suspended, long last) {
        this.enabled = Collections.unmodifiableSortedMap(enabled);
        this.suspended = Set.copyOf(suspended);
        this.last = last;
    }

    /** Applies {@code errd enable}, which starts a new activation of a custom class. */
    public ActiveClasses enable(String name) {
        var rest = new TreeSet<>(suspended);
        rest.remove(name);
        var more = new TreeMap<>(enabled);
        if (!OF_SCRIPTS.contains(name)) {
            more.put(name, last + 1);
        }
        return new ActiveClasses(more, rest, last + 1);
    }

    /** Applies {@code errd disable}. */
    public ActiveClasses disable(String name) {
        var rest = new TreeMap<>(enabled);
        rest.remove(name);
        var more = new TreeSet<>(suspended);
        more.add(name);
        return new ActiveClasses(rest, more, last);
    }

    /**
     * A number that is different for each activation of the class; 0 while it is not active.
     * Process monitoring restarts when the number changes.
     */
    public long number(String name, Windows windows) {
        if (suspended.contains(name)) {
            return 0;
        }
        return OF_SCRIPTS.contains(name) ? windows.number(name) : enabled.getOrDefault(name, 0L);
    }
}
