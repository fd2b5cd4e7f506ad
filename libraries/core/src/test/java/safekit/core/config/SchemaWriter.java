package safekit.core.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.core.config.ConfigVocabulary.Attribute;
import safekit.core.config.ConfigVocabulary.Element;

/**
 * Generates the XML Schema of a configuration file from its vocabulary. The schema must accept what
 * the reader accepts, so children may come in any order. XSD 1.0 cannot combine that with a count
 * for each child, which is therefore left to the reader.
 */
public final class SchemaWriter {
    private static final Pattern RANGE = Pattern.compile("(-?\\d+) (?:to (\\d+)|or more)");
    private static final Pattern LITERAL = Pattern.compile("[\\w/-]+|\\*");

    /** Required attributes that another attribute or a child can replace. */
    private static final Set<String> REPLACEABLE =
            Set.of(
                    "safe/service/heart/heartbeat@name",
                    "safe/service/heart/arbiter@node",
                    "safe/service/farm/lan@name");

    /** These depend on other settings. They are only described, or validators would insert them. */
    private static final Set<String> VARYING_DEFAULTS =
            Set.of(
                    "safe/service/rfs@packetsize",
                    "safe/service/rfs@reipacketsize",
                    "safe/service/rfs@ruzone_blocksize",
                    "safe/service/check/tcp@action",
                    "safe/service/check/ip@when",
                    "safe/service/check/module/to@port");

    /** Patterns of values that a reader accepts besides those that its error message names. */
    private static final Map<String, String> OTHER_VALUES =
            Map.of(
                    "safe/service/vip/loadbalancing_list/group/rule@port", "\\*?",
                    "safe/service/check/intf@when", " ?",
                    "safe/service/check/splitbrain@when", " ?");

    private static final String WITH_TEXT = "safe/service/failover";
    private static final String NESTABLE = "safe/service/check";

    private final List<Element> elements;
    private final Map<String, List<String>> ignored;
    private final Map<String, String> simpleTypes = new TreeMap<>();

    /**
     * Prepares the schema of one file.
     *
     * @param rows as in {@link VocabularyTables}
     * @param ignored the obsolete attributes, by the path of their element
     */
    public SchemaWriter(List<String> rows, Map<String, List<String>> ignored) {
        this.elements = ConfigVocabulary.elements(String.join("\n", rows));
        this.ignored = ignored;
    }

    public String text() {
        var body = new StringBuilder(declaration(elements.getFirst()));
        elements.forEach(each -> body.append('\n').append(complexType(each)));
        simpleTypes.forEach((name, type) ->
                body.append('\n').append(tag("simpleType", type, set("name", name))));
        return """
        <?xml version="1.0" encoding="UTF-8"?>
        <!-- Generated from SafeKit's settings and manual by ManualTest. Do not edit. -->
        """
                + tag(
                                "schema",
                                body.toString(),
                                set("xmlns:xs", "http://www.w3.org/2001/XMLSchema"))
                        .replaceAll("(?m)^ +$", "");
    }

    private static String declaration(Element element) {
        String name = element.path().substring(element.path().lastIndexOf('/') + 1);
        return tag(
                "element",
                documentation(element.description() + "."),
                set("name", name),
                set("type", typeName(element.path())));
    }

    private String complexType(Element element) {
        String path = element.path();
        var attributes = new StringBuilder();
        element.attributes().forEach(each -> attributes.append(attribute(path, each)));
        for (String name : ignored.getOrDefault(path, List.of())) {
            String note = documentation("ignored; accepted for compatibility with older files.");
            attributes.append(tag("attribute", note, set("name", name)));
        }
        String content;
        if (element.children().isEmpty()) {
            // An empty content model would reject a line break between the start and end tags.
            String base = path.equals(WITH_TEXT) ? "xs:string" : define("no-text", pattern(" ?"));
            content =
                    tag(
                            "simpleContent",
                            tag("extension", attributes.toString(), set("base", base)));
        } else {
            content = children(path) + attributes;
        }
        return tag("complexType", content, set("name", typeName(path)));
    }

    private String children(String parent) {
        String paths = parent + (parent.equals(NESTABLE) ? "(/\\w+)?" : "/\\w+");
        String declarations =
                elements.stream()
                        .filter(each -> each.path().matches(paths))
                        .map(SchemaWriter::declaration)
                        .collect(Collectors.joining());
        return tag("choice", declarations, set("minOccurs", "0"), set("maxOccurs", "unbounded"));
    }

    private String attribute(String element, Attribute attribute) {
        String path = element + "@" + attribute.name();
        String text = attribute.description() + ". Value: " + attribute.expected() + ".";
        String use =
                attribute.required() && !REPLACEABLE.contains(path) ? set("use", "required") : "";
        String byDefault = attribute.defaultValue();
        if (byDefault != null) {
            text += " Default: " + byDefault.replace("*n*", "(module id)") + ".";
            if (!VARYING_DEFAULTS.contains(path) && LITERAL.matcher(byDefault).matches()) {
                use = set("default", byDefault);
            }
        }
        Boolean live = attribute.live();
        if (live != null) {
            text +=
                    live
                            ? " Can be changed while the module runs."
                            : " Stop the module to change it.";
        }
        return tag(
                "attribute",
                documentation(text),
                set("name", attribute.name()),
                set("type", type(path, attribute)),
                use);
    }

    /** A type is named after its values, because xmllint reports only the name of a union. */
    private String type(String path, Attribute attribute) {
        Matcher range = RANGE.matcher(attribute.expected());
        if (!attribute.values().isEmpty()) {
            String facets =
                    attribute.values().stream()
                            .map(value -> facet("enumeration", value))
                            .collect(Collectors.joining());
            return union(
                    path, String.join("-or-", attribute.values()), restriction("token", facets));
        } else if (range.matches()) {
            String max = range.group(2) == null ? "" : facet("maxInclusive", range.group(2));
            String name = "number-" + range.group().replace("-", "minus-").replace(' ', '-');
            return union(
                    path,
                    name,
                    restriction("integer", facet("minInclusive", range.group(1)) + max));
        } else if (attribute.expected().startsWith("time in ")) {
            List<String> units =
                    Stream.of(DurationUnit.values()).map(DurationUnit::symbol).toList();
            String name = "time-in-" + String.join("-", units);
            return union(path, name, pattern("[0-9]+(" + String.join("|", units) + ")?"));
        }
        return "xs:string";
    }

    /** Defines a type that also accepts macros, if the file has them, and the other values. */
    private String union(String path, String name, String restriction) {
        var members = new ArrayList<String>();
        if (elements.getFirst().children().contains("macro")) {
            members.add(define("with-macro", pattern("[^%]*%[^%]*%.*")));
        }
        String others = OTHER_VALUES.get(path);
        if (others != null) {
            members.add(define(typeName(path) + ".other", pattern(others)));
        }
        if (members.isEmpty()) {
            return define(name, restriction);
        }
        return define(
                others == null ? name : typeName(path),
                tag(
                        "union",
                        tag("simpleType", restriction),
                        set("memberTypes", String.join(" ", members))));
    }

    private String define(String name, String simpleType) {
        simpleTypes.put(name, simpleType);
        return name;
    }

    private static String typeName(String path) {
        return path.replaceAll("[/@]", ".");
    }

    private static String pattern(String expression) {
        return restriction("token", facet("pattern", expression));
    }

    private static String restriction(String base, String facets) {
        return tag("restriction", facets, set("base", "xs:" + base));
    }

    private static String facet(String name, String value) {
        return tag(name, "", set("value", value));
    }

    /** Plain text without angle brackets, which editors would render as HTML. */
    private static String documentation(String markdown) {
        String text =
                markdown.replaceAll("`<([^`]+?)/?>`", "`$1`")
                        .replaceAll("\\*(\\w+)\\*", "$1")
                        .replace('`', '\'')
                        .replace('<', '{')
                        .replace('>', '}')
                        .replace("&", "&amp;");
        return "<xs:annotation><xs:documentation>" + text + "</xs:documentation></xs:annotation>\n";
    }

    private static String set(String attribute, String value) {
        return " " + attribute + "=\"" + value + "\"";
    }

    private static String tag(String name, String content, String... attributes) {
        String start = "<xs:" + name + String.join("", attributes);
        return start
                + (content.isEmpty() ? "/>\n" : ">\n" + content.indent(2) + "</xs:" + name + ">\n");
    }
}
