package safekit.core.ha.checker;

import java.util.ArrayList;
import java.util.List;

/**
 * What a running module must stop and start when its list of checkers or monitored processes
 * changes. An entry that is in both lists keeps running, whatever its position.
 *
 * @param ended the entries that only the old list has
 * @param begun the entries that only the new list has
 */
public record Replacement<T>(List<T> ended, List<T> begun) {
    public Replacement {
        ended = List.copyOf(ended);
        begun = List.copyOf(begun);
    }

    /** Compares two lists. An entry that stands twice in a list counts twice. */
    public static <T> Replacement<T> of(List<T> before, List<T> after) {
        var ended = new ArrayList<T>(before);
        var begun = new ArrayList<T>();
        for (T each : after) {
            if (!ended.remove(each)) {
                begun.add(each);
            }
        }
        return new Replacement<>(ended, begun);
    }
}
