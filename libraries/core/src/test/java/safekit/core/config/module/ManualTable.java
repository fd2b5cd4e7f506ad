package safekit.core.config.module;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.core.config.cluster.Names;
import safekit.core.config.module.Vocabulary.Element;

/**
 * Writes the tables of elements and attributes in the manual. People write the last column and
 * choose the order of the attributes; everything else comes from the code.
 */
final class ManualTable {
    private static final String ELEMENT = "**`";
    private static final Pattern TABLE =
            Pattern.compile("(?m)^\\| \\| value \\|.*\\n(?:\\|.*\\n)*+");
    private static final Pattern RANGE =
            Pattern.compile("a whole number of at least (-?\\d+)(?: and at most (\\d+))?");

    /** A column that the code fills. */
    record Column(String title, Cell cell) {}

    /** Computes the content of a column. */
    interface Cell {
        String of(Element element, String attribute);
    }

    private final List<Element> elements;
    private final Function<Element, String> section;
    private final List<Column> columns;

    /** The tables of these elements. */
    ManualTable(List<Element> elements, Function<Element, String> section, List<Column> columns) {
        this.elements = elements;
        this.section = section;
        this.columns = columns;
    }

    /** The page with its tables as the code wants them. A table begins with its first element. */
    String corrected(String page) {
        var wanted = new ArrayList<>(elements.stream().map(section).distinct().toList());
        Matcher tables = TABLE.matcher(page);
        var result = new StringBuilder();
        while (tables.find()) {
            Map<String, String> written = written(tables.group());
            String first = written.keySet().iterator().next();
            String name = first.replaceAll("[*`<>]", "");
            List<Element> rows =
                    elements.stream().filter(e -> section.apply(e).equals(name)).toList();
            if (!wanted.remove(name) || rows.isEmpty()) {
                throw new AssertionError("this table is there twice, or of nothing: " + first);
            }
            tables.appendReplacement(result, Matcher.quoteReplacement(table(rows, written)));
        }
        tables.appendTail(result);
        if (!wanted.isEmpty()) {
            throw new AssertionError("no table begins with the element " + wanted);
        }
        return result.toString();
    }

    /** The rows of {@code VocabularyTables}, with the descriptions from this page. */
    List<String> vocabulary(String page) {
        var vocabulary = new ArrayList<String>();
        Matcher tables = TABLE.matcher(page);
        while (tables.find()) {
            Map<String, String> written = written(tables.group());
            String name = written.keySet().iterator().next().replaceAll("[*`<>]", "");
            List<Element> rows =
                    elements.stream().filter(e -> section.apply(e).equals(name)).toList();
            for (Element element : rows) {
                String label = ELEMENT + label(element, rows) + "`**";
                vocabulary.add(entry(element, "", written.getOrDefault(label, "")));
                element.attributes()
                        .forEach((attribute, value) -> {
                            if (!value.equals(Vocabulary.IGNORED)) {
                                String meaning =
                                        written.getOrDefault(label + "`" + attribute + "`", "");
                                vocabulary.add(entry(element, attribute, meaning));
                            }
                        });
            }
        }
        return vocabulary;
    }

    private String entry(Element element, String attribute, String meaning) {
        return String.join(
                "|",
                String.join("/", element.path()) + (attribute.isEmpty() ? "" : "@" + attribute),
                value(element.attributes().getOrDefault(attribute, "")),
                columns.getFirst().cell().of(element, attribute),
                columns.size() > 1 ? columns.get(1).cell().of(element, attribute) : "",
                meaning.replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1"));
    }

    /** What people have written about each element and attribute, in their order. */
    private static Map<String, String> written(String table) {
        Map<String, String> written = new LinkedHashMap<>();
        String element = "";
        for (String line : table.lines().skip(2).toList()) {
            List<String> cells = List.of(line.substring(1, line.length() - 1).split(" \\|", -1));
            String first = cells.getFirst().strip();
            element = first.startsWith(ELEMENT) ? first : element;
            String key = first.equals(element) ? element : element + first;
            written.put(key, cells.getLast().strip());
        }
        return written;
    }

    private String table(List<Element> rows, Map<String, String> written) {
        var table = new StringBuilder("| | value |");
        columns.forEach(column -> table.append(' ').append(column.title()).append(" |"));
        table.append(" |\n|---|---|").append("---|".repeat(columns.size() + 1)).append('\n');
        var order = new ArrayList<>(written.keySet());
        for (Element element : rows) {
            String label = ELEMENT + label(element, rows) + "`**";
            row(table, label, "", element, "", written.getOrDefault(label, ""));
            var attributes = new ArrayList<>(element.attributes().keySet());
            attributes.sort((one, other) -> place(order, label, one) - place(order, label, other));
            for (String attribute : attributes) {
                String name = "`" + attribute + "`";
                String value = value(element.attributes().getOrDefault(attribute, ""));
                String meaning = written.getOrDefault(label + name, "");
                row(table, name, value, element, attribute, meaning);
            }
        }
        return table.toString();
    }

    private static int place(List<String> order, String label, String attribute) {
        int place = order.indexOf(label + "`" + attribute + "`");
        return place < 0 ? Integer.MAX_VALUE : place;
    }

    private void row(
            StringBuilder table,
            String first,
            String value,
            Element element,
            String attribute,
            String meaning) {
        table.append("| ").append(first).append(" | ").append(value);
        for (Column column : columns) {
            table.append(" | ").append(column.cell().of(element, attribute));
        }
        table.append(" | ").append(meaning).append(" |\n");
    }

    /**
     * The name of an element, with that of the element around it where the name alone is not clear.
     */
    private static String label(Element element, List<Element> rows) {
        String name = element.path().getLast();
        long same = rows.stream().filter(each -> each.path().getLast().equals(name)).count();
        String parent = element.path().get(Math.max(0, element.path().size() - 2));
        return same == 1 ? "<" + name + ">" : "<" + parent + "><" + name + ">";
    }

    private static String value(String expected) {
        Matcher range = RANGE.matcher(expected);
        if (range.matches()) {
            String most = range.group(2);
            return most == null ? range.group(1) + " or more" : range.group(1) + " to " + most;
        }
        if (expected.equals(Names.EXPECTED)) {
            return "name";
        }
        return expected.matches("[a-z_]+((, | or )[a-z_]+)+") || expected.matches("pre|ping")
                ? "`" + expected.replaceAll(", | or ", "`, `") + "`"
                : expected;
    }

    /** The elements and attributes that people have not described yet. */
    static List<String> withoutMeaning(String page) {
        var missing = new ArrayList<String>();
        Matcher tables = TABLE.matcher(page);
        while (tables.find()) {
            Map<String, String> written = written(tables.group());
            written.values().removeIf(meaning -> !meaning.isEmpty());
            missing.addAll(written.keySet());
        }
        return missing;
    }
}
