package safekit.core.config.module;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.core.config.Finding;
import safekit.core.config.Findings;
import safekit.core.config.Position;
import safekit.core.config.xml.XmlAttribute;
import safekit.core.config.xml.XmlElement;
import safekit.core.config.xml.XmlPrinter;
import safekit.core.config.xml.XmlReader;

/**
 * Finds out what a configuration file may contain, by asking its reader with wrong files: which
 * words the reader does not call unknown, what it expects instead of an impossible value, and what
 * it misses.
 */
final class Vocabulary {
    private static final String NOWHERE_RIGHT = "?";
    private static final String STRANGER = "nobody_has_this";

    /** An element can have at most 128 attributes. */
    private static final int AT_A_TIME = 100;

    private static final Pattern WORD = Pattern.compile("\"([a-z][a-z0-9_]*)\"");
    private static final Pattern UNKNOWN = Pattern.compile("unknown attribute (\\S+) in .*");
    private static final Pattern MISSING = Pattern.compile("<.*> has no attribute (\\S+)");
    private static final Pattern WITHOUT_EFFECT =
            Pattern.compile("the attribute (\\S+) (of <.*> is ignored|has no effect)");
    private static final Pattern INVALID =
            Pattern.compile(
                    "invalid value '.*' for the attribute (\\w+)"
                            + "(?: of <.*>| \\(expected time unit: '(\\w+)'\\))");

    /** An element, identified by the names that lead to it. */
    record Element(List<String> path, Map<String, String> attributes, Set<String> required) {
        List<String> ignored() {
            return attributes.keySet().stream()
                    .filter(name -> IGNORED.equals(attributes.get(name)))
                    .toList();
        }
    }

    static final String IGNORED = "ignored";

    private final XmlElement sample;
    private final List<Function<String, List<Finding>>> readers;
    private final Set<String> words;

    /**
     * Asks about each element of a sample. The sample has all elements with their required
     * attributes.
     */
    Vocabulary(String sample, List<Function<String, List<Finding>>> readers) {
        this.sample = XmlReader.read(sample, new Findings("sample")).getFirst();
        this.readers = readers;
        this.words = literals();
    }

    /** All words in the readers that could be the name of an attribute. */
    private static Set<String> literals() {
        Path source =
                Path.of(
                        System.getProperty("repository.root"),
                        "libraries/core/src/main/java/safekit/core/config");
        Set<String> words = new TreeSet<>();
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                WORD.matcher(Files.readString(file)).results().forEach(r -> words.add(r.group(1)));
            }
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
        return words;
    }

    /** All elements in the order of the sample. */
    List<Element> elements() {
        Map<List<String>, Element> found = new LinkedHashMap<>();
        walk(sample, List.of(), List.of(), found);
        return List.copyOf(found.values());
    }

    private void walk(
            XmlElement element,
            List<Integer> place,
            List<String> above,
            Map<List<String>, Element> found) {
        if (!above.isEmpty() && above.getLast().equals(element.name())) {
            return; // <check> may stand in <check>, for ever.
        }
        List<String> path = append(above, element.name());
        found.computeIfAbsent(path, _ -> ask(place, path));
        for (int index = 0; index < element.children().size(); index++) {
            walk(element.children().get(index), append(place, index), path, found);
        }
    }

    /** The elements that an element may contain, as the reader names them. */
    static Set<String> childrenTold(List<Finding> findings) {
        Set<String> names = new TreeSet<>();
        for (Finding each : findings) {
            if (each.what().startsWith("unknown element <" + STRANGER + ">")) {
                Pattern.compile("<(\\w+)>")
                        .matcher(each.why().startsWith("expected") ? each.why() : "")
                        .results()
                        .forEach(result -> names.add(result.group(1)));
            }
        }
        return names;
    }

    /** What the reader says when each element of a path has a child that nobody knows. */
    List<Finding> withUnknownChild(List<String> path) {
        return readers.getFirst().apply(XmlPrinter.print(stranger(sample, path)));
    }

    private static XmlElement stranger(XmlElement element, List<String> path) {
        if (!element.name().equals(path.getFirst())) {
            return element;
        }
        List<XmlElement> children = new ArrayList<>();
        if (path.size() == 1) {
            children.addAll(element.children());
            children.add(new XmlElement(STRANGER, List.of(), List.of(), List.of(), Position.NONE));
        } else {
            List<String> below = path.subList(1, path.size());
            element.children().forEach(child -> children.add(stranger(child, below)));
        }
        return element.withChildren(children);
    }

    private Element ask(List<Integer> place, List<String> path) {
        Set<String> known = new LinkedHashSet<>(words);
        Map<String, String> expected = new LinkedHashMap<>();
        for (var reader : readers) {
            List<Finding> findings = aboutWords(reader, place);
            known.removeAll(named(UNKNOWN, findings));
            findings.forEach(each -> expectation(each, expected));
        }
        Map<String, String> attributes = new LinkedHashMap<>();
        for (String name : known) {
            String value = expected.getOrDefault(name, "text");
            attributes.put(name, isIgnored(place, name) ? IGNORED : exact(place, name, value));
        }
        Set<String> required =
                named(MISSING, readers.getFirst().apply(changed(place, _ -> List.of())));
        return new Element(path, attributes, required);
    }

    private boolean isIgnored(List<Integer> place, String attribute) {
        String text = changed(place, given -> with(given, attribute, NOWHERE_RIGHT));
        return readers.stream()
                .allMatch(reader -> named(WITHOUT_EFFECT, reader.apply(text)).contains(attribute));
    }

    /**
     * What the reader says when the element has each word as an attribute, some of them at a time.
     */
    private List<Finding> aboutWords(Function<String, List<Finding>> reader, List<Integer> place) {
        List<Finding> findings = new ArrayList<>();
        List<String> all = List.copyOf(words);
        for (int from = 0; from < all.size(); from += AT_A_TIME) {
            List<XmlAttribute> some = new ArrayList<>();
            some.add(attribute(STRANGER, NOWHERE_RIGHT));
            all.subList(from, Math.min(all.size(), from + AT_A_TIME))
                    .forEach(name -> some.add(attribute(name, NOWHERE_RIGHT)));
            List<Finding> answer = reader.apply(changed(place, _ -> some));
            if (!named(UNKNOWN, answer).contains(STRANGER)) {
                throw new AssertionError("nobody reads the element at " + place + ": " + answer);
            }
            findings.addAll(answer);
        }
        return findings;
    }

    private static void expectation(Finding finding, Map<String, String> expected) {
        Matcher invalid = INVALID.matcher(finding.what());
        if (invalid.matches()) {
            String unit = invalid.group(2);
            String why = finding.why().replaceFirst("^expected: ", "");
            expected.putIfAbsent(invalid.group(1), unit == null ? why : "time in " + unit);
        }
    }

    /**
     * What the attribute accepts, without words that are refused for this element, and with 0 for
     * times that may be zero.
     */
    private String exact(List<Integer> place, String attribute, String value) {
        if (value.startsWith("time in ")) {
            return accepts(place, attribute, "0") ? value + " or 0" : value;
        }
        if (!value.matches("[a-z_]+(, [a-z_]+)+")) {
            return value;
        }
        List<String> accepted =
                Stream.of(value.split(", ", -1))
                        .filter(word -> accepts(place, attribute, word))
                        .toList();
        return String.join(", ", accepted);
    }

    private boolean accepts(List<Integer> place, String attribute, String value) {
        String text = changed(place, given -> with(given, attribute, value));
        return readers.stream()
                .anyMatch(reader -> !named(INVALID, reader.apply(text)).contains(attribute));
    }

    private static Set<String> named(Pattern pattern, List<Finding> findings) {
        Set<String> names = new LinkedHashSet<>();
        for (Finding each : findings) {
            Matcher matcher = pattern.matcher(each.what());
            if (matcher.matches()) {
                names.add(matcher.group(1));
            }
        }
        return names;
    }

    // ---- the sample with other attributes of one element

    private String changed(List<Integer> place, UnaryOperator<List<XmlAttribute>> attributes) {
        return XmlPrinter.print(changed(sample, place, attributes));
    }

    private static XmlElement changed(
            XmlElement element, List<Integer> place, UnaryOperator<List<XmlAttribute>> attributes) {
        if (place.isEmpty()) {
            return element.withAttributes(attributes.apply(element.attributes()));
        }
        List<XmlElement> children = new ArrayList<>(element.children());
        int index = place.getFirst();
        List<Integer> below = place.subList(1, place.size());
        children.set(index, changed(children.get(index), below, attributes));
        return element.withChildren(children);
    }

    static List<XmlAttribute> with(List<XmlAttribute> given, String name, String value) {
        List<XmlAttribute> attributes = new ArrayList<>(given);
        attributes.removeIf(each -> each.name().equals(name));
        attributes.add(attribute(name, value));
        return attributes;
    }

    private static XmlAttribute attribute(String name, String value) {
        return new XmlAttribute(name, value, Position.NONE, Position.NONE);
    }

    private static <T> List<T> append(List<T> list, T last) {
        List<T> longer = new ArrayList<>(list);
        longer.add(last);
        return List.copyOf(longer);
    }
}
