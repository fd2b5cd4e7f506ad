package safekit.api;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings that a command would change. Both maps have the same keys, and are empty if it would
 * change nothing.
 */
public record Comparison(Map<String, String> before, Map<String, String> after) implements Result {
    /**
     * A missing setting counts as empty, and nested maps give names such as {@code mail.host}.
     *
     * @param secrets the names of the settings whose values are hidden
     */
    public static Comparison of(Map<String, ?> stored, Map<String, ?> wanted, Set<String> secrets) {
        Map<String, String> old = flatten("", stored);
        Map<String, String> next = flatten("", wanted);
        var names = new TreeSet<>(old.keySet());
        names.addAll(next.keySet());
        var before = new TreeMap<String, String>();
        var after = new TreeMap<String, String>();
        for (String name : names) {
            String from = old.getOrDefault(name, "");
            String to = next.getOrDefault(name, "");
            if (!from.equals(to)) {
                before.put(name, secrets.contains(name) && !from.isEmpty() ? "(secret)" : from);
                after.put(name, secrets.contains(name) && !to.isEmpty() ? "(new secret)" : to);
            }
        }
        return new Comparison(before, after);
    }

    private static Map<String, String> flatten(String prefix, Map<?, ?> settings) {
        var flat = new TreeMap<String, String>();
        for (Map.Entry<?, ?> each : settings.entrySet()) {
            if (each.getValue() instanceof Map<?, ?> nested) {
                flat.putAll(flatten(prefix + each.getKey() + ".", nested));
            } else if (each.getValue() != null) {
                flat.put(prefix + each.getKey(), each.getValue().toString());
            }
        }
        return flat;
    }

    @Override
    public void print(Printer out) {
        after.forEach(
                (name, to) -> out.line("%s: '%s' -> '%s'".formatted(name, before.get(name), to)));
    }
}
