package safekit.core.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What userconfig.xml and cluster.xml may contain, for completion in editors. */
public final class ConfigVocabulary {
    private ConfigVocabulary() {}

    /**
     * An element at one place in the file.
     *
     * @param path the names that lead to it, such as {@code safe/service/heart}
     * @param description in Markdown
     */
    public record Element(
            String path, List<String> children, List<Attribute> attributes, String description) {}

    /**
     * An attribute. Obsolete ones, which the reader ignores, are left out.
     *
     * @param expected the accepted values in words, such as {@code time in s}
     * @param values all accepted values; empty unless it is a choice
     * @param defaultValue a value, or Markdown if it depends on something else; null without one
     * @param live whether a running module applies a change; null in cluster.xml
     * @param description in Markdown
     */
    public record Attribute(
            String name,
            String expected,
            List<String> values,
            boolean required,
            @Nullable String defaultValue,
            @Nullable Boolean live,
            String description) {}

    public static List<Element> userconfig() {
        return elements(VocabularyTables.USERCONFIG);
    }

    public static List<Element> cluster() {
        return elements(VocabularyTables.CLUSTER);
    }

    static List<Element> elements(String table) {
        var rows = new LinkedHashMap<String, List<String[]>>();
        for (String line : table.lines().toList()) {
            String[] cells = line.split("\\|", 5);
            rows.computeIfAbsent(cells[0].split("@", 2)[0], _ -> new ArrayList<>()).add(cells);
        }
        var elements = new ArrayList<Element>();
        rows.forEach((path, own) -> {
            var attributes = own.stream().skip(1).map(ConfigVocabulary::attribute).toList();
            var children = children(path, rows.keySet());
            elements.add(new Element(path, children, attributes, own.getFirst()[4]));
        });
        return elements;
    }

    private static List<String> children(String parent, Set<String> paths) {
        return paths.stream()
                .filter(path -> path.startsWith(parent + "/"))
                .map(path -> path.substring(parent.length() + 1))
                .filter(name -> !name.contains("/"))
                .toList();
    }

    private static Attribute attribute(String[] cells) {
        String expected = cells[1].replace("`", "");
        boolean required = cells[2].equals("required");
        return new Attribute(
                cells[0].split("@", 2)[1],
                expected,
                cells[1].startsWith("`") ? List.of(expected.split(", ", -1)) : List.of(),
                required,
                required || cells[2].isEmpty() ? null : cells[2],
                cells[3].isEmpty() ? null : cells[3].equals("yes"),
                cells[4]);
    }
}
