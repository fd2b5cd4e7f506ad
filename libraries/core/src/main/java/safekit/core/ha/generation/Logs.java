package safekit.core.ha.generation;

import java.util.ArrayList;
import java.util.List;

/**
 * The numbers of the extent log files that a {@link GenerationRecord} names. The files contain the
 * extents.
 *
 * @param changes together these logs list each extent that changed since {@code base}
 * @param activity together these logs list each extent that may be on one disk only
 * @param point together these logs list each extent that changed since a backup was begun
 */
public record Logs(List<Integer> changes, List<Integer> activity, List<Integer> point) {
    public static final Logs NONE = new Logs(List.of(), List.of(), List.of());

    public Logs {
        changes = List.copyOf(changes);
        activity = List.copyOf(activity);
        point = List.copyOf(point);
    }

    /** The logs of a node that has no backup. */
    public Logs(List<Integer> changes, List<Integer> activity) {
        this(changes, activity, List.of());
    }

    /** All logs that are named, each once. */
    public List<Integer> all() {
        return union(union(changes, activity), point);
    }

    /** A number that is greater than those of all logs. */
    public int next() {
        int greatest = 0;
        for (int number : all()) {
            greatest = Math.max(greatest, number);
        }
        return greatest + 1;
    }

    /**
     * The log for the extents that change once a resync has begun. The log of an interrupted resync
     * is reused, so that a receiver that fails repeatedly does not cost a new log each time.
     */
    public int ofSending() {
        int newest = next() - 1;
        boolean goesOn = changes.contains(newest) && activity.equals(List.of(newest));
        return goesOn ? newest : newest + 1;
    }

    Logs withChanges(List<Integer> numbers) {
        return new Logs(numbers, activity, point);
    }

    Logs withActivity(List<Integer> numbers) {
        return new Logs(changes, numbers, point);
    }

    Logs withPoint(List<Integer> numbers) {
        return new Logs(changes, activity, numbers);
    }

    static List<Integer> union(List<Integer> a, List<Integer> b) {
        var all = new ArrayList<>(a);
        for (Integer number : b) {
            if (!all.contains(number)) {
                all.add(number);
            }
        }
        return all;
    }
}
