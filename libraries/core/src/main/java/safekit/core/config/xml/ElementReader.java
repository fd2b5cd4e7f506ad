package safekit.core.config.xml;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.config.DurationUnit;
import safekit.core.config.Finding;
import safekit.core.config.Findings;
import safekit.core.config.HostAddress;
import safekit.core.config.Position;
import safekit.core.config.Severity;
import safekit.core.config.Spelling;

/**
 * Reads the attributes and children of one element with their types. A bad value becomes a finding,
 * and the default takes its place. The reader knows the attributes and children that its caller has
 * asked for; {@link #finish()} reports all others, an unknown element as an error and an unknown
 * attribute as a warning. Blanks around values are removed.
 */
public final class ElementReader {
    private final XmlElement element;
    private final Findings findings;
    private final Set<String> knownAttributes = new LinkedHashSet<>();
    private final Set<String> knownChildren = new LinkedHashSet<>();
    private final Map<String, ElementReader> sections = new HashMap<>();
    private final List<ElementReader> childReaders = new ArrayList<>();
    private boolean expectsText;

    /** Reads this element and adds findings to the collector. */
    public ElementReader(XmlElement element, Findings findings) {
        this.element = element;
        this.findings = findings;
    }

    /** A reader of an empty element, which yields all defaults and reports nothing. */
    public static ElementReader empty() {
        return new ElementReader(new XmlBuilder("", Source.NOWHERE).build(), new Findings(""));
    }

    /** Reads the element as a record that its declarations describe completely. */
    public <T> T read(Class<T> type) {
        return as(type).read();
    }

    /** Begins to read the element as a record that needs more than its declarations. */
    public <T> RecordReader<T> as(Class<T> type) {
        return new RecordReader<>(this, type);
    }

    public Findings findings() {
        return findings;
    }

    /** The place of the element, for the record that is made from it. */
    public Source source() {
        return Source.of(element);
    }

    /** The place of the attribute, or of the element when it has no such attribute. */
    public Position placeOf(String attribute) {
        return element.placeOf(attribute);
    }

    /** Whether the element has the attribute. */
    public boolean has(String attribute) {
        knownAttributes.add(attribute);
        return element.attribute(attribute) != null;
    }

    /** The value, or the fallback when the attribute is missing or empty. */
    public String text(String attribute, String fallback) {
        String value = raw(attribute);
        return value == null || value.isEmpty() ? fallback : value;
    }

    /**
     * Reads an attribute that must have a value. A missing attribute is an error, and an empty text
     * takes its place.
     */
    public String required(String attribute) {
        String value = text(attribute, "");
        if (value.isEmpty()) {
            findings.error(
                    placeOf(attribute),
                    has(attribute)
                            ? "the attribute %s of <%s> is empty"
                                    .formatted(attribute, element.name())
                            : "<%s> has no attribute %s".formatted(element.name(), attribute),
                    "it is required",
                    "add %s=\"...\"".formatted(attribute));
        }
        return value;
    }

    /** A whole number from {@code least} to {@code most}. */
    public int integer(String attribute, int fallback, int least, int most) {
        String value = raw(attribute);
        if (value == null) {
            return fallback;
        }
        if (value.matches("-?[0-9]{1,10}")) {
            long number = Long.parseLong(value);
            if (number >= least && number <= most) {
                return (int) number;
            }
        }
        String upper = most == Integer.MAX_VALUE ? "" : " and at most " + most;
        invalid(attribute, value, "a whole number of at least %d%s".formatted(least, upper), "");
        return fallback;
    }

    /** Returns null if the attribute is missing or invalid. */
    public @Nullable Duration duration(String attribute, DurationUnit unit, boolean mayBeZero) {
        String value = raw(attribute);
        if (value == null) {
            return null;
        }
        DurationUnit.Amount amount = unit.parse(value);
        if (amount == null) {
            findings.error(placeOf(attribute), unit.refusal(value, attribute));
            return null;
        }
        if (amount.truncated()) {
            findings.warning(
                    placeOf(attribute),
                    "value '%s' of the attribute %s is truncated to '%s'"
                            .formatted(value, attribute, unit.format(amount.duration())),
                    "the attribute counts whole units of '" + unit.symbol() + "'",
                    "");
        }
        if (amount.duration().isZero() && !mayBeZero) {
            invalid(attribute, value, "more than 0", "");
            return null;
        }
        return amount.duration();
    }

    /** The index of the value among these words. */
    int choice(String attribute, List<String> words, int fallback) {
        String value = raw(attribute);
        if (value != null && !words.contains(value)) {
            invalid(attribute, value, String.join(", ", words), Spelling.hint(value, words));
            return fallback;
        }
        return value == null ? fallback : words.indexOf(value);
    }

    HostAddress address(String attribute, String text) {
        HostAddress address = HostAddress.parse(text);
        expect(attribute, address != null, "an IP address or a name");
        return address == null ? HostAddress.UNREADABLE : address;
    }

    /** Reports the attribute's value unless it is valid, empty or missing. */
    public void expect(String attribute, boolean valid, String expected) {
        String value = text(attribute, "");
        if (!valid && !value.isEmpty()) {
            invalid(attribute, value, expected, "");
        }
    }

    /** Accepts these attributes with a warning that they are ignored. */
    public void ignore(String why, String... attributes) {
        for (String attribute : attributes) {
            if (has(attribute)) {
                findings.warning(
                        placeOf(attribute),
                        "the attribute %s of <%s> is ignored".formatted(attribute, element.name()),
                        why,
                        "remove it");
            }
        }
    }

    /** Accepts the attributes with which a root element names its XML Schema for editors. */
    public void allowSchemaReference() {
        knownAttributes.add("xmlns:xsi");
        knownAttributes.add("xsi:noNamespaceSchemaLocation");
    }

    /** Adds a notice if the element has this attribute. */
    public void withoutEffect(String attribute, String why) {
        if (has(attribute)) {
            findings.notice(
                    placeOf(attribute), "the attribute " + attribute + " has no effect", why);
        }
    }

    public void error(String what, String why, String howToCorrect) {
        findings.error(element.at(), what, why, howToCorrect);
    }

    public void errorAt(String attribute, String what, String why, String howToCorrect) {
        findings.error(placeOf(attribute), what, why, howToCorrect);
    }

    public void warningAt(String attribute, String what, String why, String howToCorrect) {
        findings.warning(placeOf(attribute), what, why, howToCorrect);
    }

    /** Reports a bad value in the common form. */
    public void invalid(String attribute, String value, String expected, String hint) {
        findings.add(
                new Finding(
                        Severity.ERROR,
                        findings.file(),
                        placeOf(attribute),
                        "invalid value '%s' for the attribute %s of <%s>"
                                .formatted(value, attribute, element.name()),
                        "expected: " + expected,
                        hint,
                        Finding.Code.INVALID_VALUE,
                        value));
    }

    /** All children with this name. */
    public List<XmlElement> children(String name) {
        knownChildren.add(name);
        return element.children(name);
    }

    /** The child with this name, or null. A second one is an error. */
    public @Nullable XmlElement child(String name) {
        List<XmlElement> found = children(name);
        for (XmlElement second : found.subList(Math.min(1, found.size()), found.size())) {
            findings.error(
                    second.at(),
                    "<%s> appears twice in <%s>".formatted(name, element.name()),
                    "there is already one at " + found.getFirst().at(),
                    "merge them");
        }
        return found.isEmpty() ? null : found.getFirst();
    }

    public boolean hasChild(String name) {
        return !children(name).isEmpty();
    }

    /** New readers for all children with this name. */
    public List<ElementReader> each(String name) {
        return children(name).stream().map(this::open).toList();
    }

    /** The reader of the only child with this name; {@link #empty} if there is none. */
    public ElementReader section(String name) {
        return sections.computeIfAbsent(
                name,
                _ -> {
                    XmlElement only = child(name);
                    return only == null ? empty() : open(only);
                });
    }

    /** A reader for a child, which is finished together with this one. */
    public ElementReader open(XmlElement child) {
        childReaders.add(new ElementReader(child, findings));
        return childReaders.getLast();
    }

    /** All texts that are not blank. Only for elements whose text has a meaning. */
    public List<XmlText> texts() {
        expectsText = true;
        return element.texts().stream().filter(text -> !text.isBlank()).toList();
    }

    /**
     * Reports all attributes, children and texts that nobody asked for, here and in the children.
     */
    public void finish() {
        childReaders.forEach(ElementReader::finish);
        for (XmlAttribute attribute : element.attributes()) {
            if (!knownAttributes.contains(attribute.name())) {
                findings.warning(
                        attribute.at(),
                        "unknown attribute %s in <%s> is ignored"
                                .formatted(attribute.name(), element.name()),
                        "",
                        Spelling.hint(attribute.name(), knownAttributes));
            }
        }
        for (XmlElement child : element.children()) {
            if (!knownChildren.contains(child.name())) {
                unknownChild(child);
            }
        }
        if (!expectsText) {
            for (XmlText text : texts()) {
                findings.error(
                        text.at(),
                        "<%s> holds text".formatted(element.name()),
                        "it has attributes and children only",
                        "remove the text, or make it a comment");
            }
        }
    }

    private void unknownChild(XmlElement child) {
        List<String> allowed = new ArrayList<>();
        knownChildren.forEach(known -> allowed.add("<" + known + ">"));
        findings.error(
                child.at(),
                "unknown element <%s> in <%s>".formatted(child.name(), element.name()),
                allowed.isEmpty()
                        ? "<%s> has no children".formatted(element.name())
                        : "expected: " + String.join(" ", allowed),
                Spelling.hint(child.name(), knownChildren));
    }

    boolean flag(String attribute, boolean fallback, String yes, String no) {
        String value = raw(attribute);
        if (value != null && !value.equals(yes) && !value.equals(no)) {
            invalid(attribute, value, yes + " or " + no, meant(value, yes, no));
            return fallback;
        }
        return value == null ? fallback : value.equals(yes);
    }

    private static String meant(String value, String yes, String no) {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "on", "yes", "true", "1" -> "did you mean '" + yes + "'?";
            case "off", "no", "false", "0" -> "did you mean '" + no + "'?";
            default -> Spelling.hint(value, List.of(yes, no));
        };
    }

    private @Nullable String raw(String attribute) {
        knownAttributes.add(attribute);
        XmlAttribute found = element.attribute(attribute);
        return found == null ? null : found.value().strip();
    }
}
