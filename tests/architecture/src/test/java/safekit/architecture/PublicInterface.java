package safekit.architecture;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What users' scripts can rely on. As text, each line is an item, such as a command, followed by a
 * colon and its features, such as options.
 *
 * <p>A later version may add items and features. A feature that begins with {@code needs:} is a
 * demand on the caller, so it may be dropped but not added. One that ends with {@code ?} is a JSON
 * member that can be absent.
 */
final class PublicInterface {
    private static final String NEEDS = "needs:";

    private final SortedMap<String, SortedSet<String>> items = new TreeMap<>();

    static PublicInterface parse(String text) {
        var parsed = new PublicInterface();
        for (String line : text.lines().toList()) {
            String[] parts = line.split(": ", 2);
            parsed.add(parts[0], parts.length == 1 ? List.of() : List.of(parts[1].split(" ", -1)));
        }
        return parsed;
    }

    void add(String item, Collection<String> features) {
        items.computeIfAbsent(item, _ -> new TreeSet<>()).addAll(features);
    }

    String text() {
        var text = new StringBuilder();
        items.forEach((item, features) ->
                text.append(item)
                        .append(features.isEmpty() ? "" : ": ")
                        .append(String.join(" ", features))
                        .append('\n'));
        return text.toString();
    }

    /** The ways in which a script that was written for the release can fail with this version. */
    List<String> breaks(PublicInterface release) {
        var breaks = new ArrayList<String>();
        release.items.forEach((item, released) -> {
            SortedSet<String> current = items.get(item);
            if (current == null) {
                breaks.add(item + " is gone");
                return;
            }
            released.stream()
                    .filter(each -> !each.startsWith(NEEDS) && !offers(current, each))
                    .forEach(each -> breaks.add(item + " has lost " + each));
            current.stream()
                    .filter(each -> each.startsWith(NEEDS) && !released.contains(each))
                    .forEach(each -> breaks.add(item + " now " + each));
        });
        return breaks;
    }

    /** A member may become mandatory, and a choice may become free text. */
    private static boolean offers(SortedSet<String> current, String feature) {
        return current.contains(feature)
                || current.contains(feature.replaceFirst("\\?$", ""))
                || current.contains(feature.replaceFirst("=.*", "="));
    }
}
