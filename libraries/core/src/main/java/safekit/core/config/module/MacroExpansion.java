package safekit.core.config.module;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Finding;
import safekit.core.config.Findings;
import safekit.core.config.Severity;
import safekit.core.config.Spelling;
import safekit.core.config.xml.XmlAttribute;
import safekit.core.config.xml.XmlElement;

/**
 * Replaces {@code %name%} in the values of attributes by the value of the macro, or of an
 * environment variable if there is no such macro. What was inserted is not expanded again. An
 * unknown name stays as it is and gives a warning.
 */
final class MacroExpansion {
    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_][A-Za-z0-9_.()-]*");

    /** The longest value that may result. There is also a limit for the whole file. */
    private static final int LONGEST_VALUE = 1 << 16;

    private static final int LONGEST_TOTAL = 1 << 22;

    /** Each spelling hint compares a name with all macros, which is slow in a large file. */
    private static final int MAX_HINTS = 50;

    private final Map<String, String> macros = new LinkedHashMap<>();
    private final Map<String, String> environment;
    private final Findings findings;
    private long total;
    private int undefined;

    MacroExpansion(Map<String, String> environment, Findings findings) {
        this.environment = environment;
        this.findings = findings;
    }

    /**
     * Makes a macro known for everything that follows. Of two with the same name the later one
     * counts.
     */
    void define(String name, String value) {
        macros.put(name, value);
    }

    boolean isDefined(String name) {
        return macros.containsKey(name);
    }

    /** The element with everything in it, expanded. */
    XmlElement expand(XmlElement element) {
        List<XmlAttribute> attributes = element.attributes().stream().map(this::expand).toList();
        List<XmlElement> children = element.children().stream().map(this::expand).toList();
        return element.withAttributes(attributes).withChildren(children);
    }

    private XmlAttribute expand(XmlAttribute attribute) {
        if (attribute.value().indexOf('%') < 0) {
            return attribute;
        }
        String expanded = expand(attribute.value(), attribute);
        return new XmlAttribute(attribute.name(), expanded, attribute.at(), attribute.valueAt());
    }

    private String expand(String value, XmlAttribute attribute) {
        StringBuilder expanded = new StringBuilder();
        int copied = 0;
        for (int start = value.indexOf('%'); start >= 0; start = value.indexOf('%', start + 1)) {
            int end = value.indexOf('%', start + 1);
            String name = end < 0 ? "" : value.substring(start + 1, end);
            // In a URL, %C3%A9 is an encoded character.
            boolean encoded =
                    attribute.name().equals("url")
                            && name.matches("\\p{XDigit}{2}.*")
                            && !environment.containsKey(name);
            boolean identifier =
                    isDefined(name) || (!encoded && IDENTIFIER.matcher(name).matches());
            String known = identifier ? known(name, attribute) : null;
            if (known != null) {
                expanded.append(value, copied, start).append(known);
                copied = end + 1;
                start = end;
                if (expanded.length() > LONGEST_VALUE) {
                    break;
                }
            } else if (identifier) {
                start = end;
            }
        }
        expanded.append(value, copied, value.length());
        total += expanded.length();
        if (expanded.length() > LONGEST_VALUE || total > LONGEST_TOTAL) {
            tooLong(attribute);
            return "";
        }
        return expanded.toString();
    }

    private @Nullable String known(String name, XmlAttribute attribute) {
        String macro = macros.get(name);
        String known = macro == null ? environment.get(name) : macro;
        if (known == null) {
            String reference = "%" + name + "%";
            findings.add(
                    new Finding(
                            Severity.WARNING,
                            findings.file(),
                            attribute.valueAt(),
                            reference + " is not defined and is kept as it is",
                            "no macro and no environment variable has this name",
                            ++undefined > MAX_HINTS ? "" : Spelling.hint(name, macros.keySet()),
                            Finding.Code.UNDEFINED_VARIABLE,
                            reference));
        }
        return known;
    }

    private void tooLong(XmlAttribute attribute) {
        findings.error(
                attribute.valueAt(),
                "the value of the attribute %s is too long after macro expansion"
                        .formatted(attribute.name()),
                "a value has at most %d characters, all expanded values together %d"
                        .formatted(LONGEST_VALUE, LONGEST_TOTAL),
                "");
    }
}
