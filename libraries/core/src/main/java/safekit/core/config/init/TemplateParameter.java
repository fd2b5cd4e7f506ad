package safekit.core.config.init;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Findings;
import safekit.core.config.IpAddress;
import safekit.core.config.Word;
import safekit.core.config.module.replication.Image;
import safekit.core.config.xml.ElementReader;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.XmlElement;

/**
 * A value that {@code init} asks for.
 *
 * @param name that of a macro in the template's userconfig.xml, or of a variable of its setup
 *     script
 * @param choices the allowed values; empty if its type alone limits them
 * @param when it is asked for only if this other parameter has a value, or after a "!" has none
 */
public record TemplateParameter(
        @Setting(name = "name", required = true) String name,
        @Setting(name = "label") String label,
        @Setting(name = "type", byDefault = "text") Type type,
        @Setting(name = "choices") List<String> choices,
        @Setting(name = "use", byDefault = "required") Use use,
        @Setting(name = "when") String when) {
    public static final String VIRTUAL_IP = "VIRTUAL_IP";
    public static final String DIRECTORY = "DIRECTORY";
    public static final String SERVICES = "SERVICES";
    public static final String PASSWORD = "PASSWORD";
    public static final String PORTS = "PORTS";
    public static final String SIZE = "SIZE";

    /** What begins the key of each answer that is given with {@code --set}. */
    public static final String PREFIX = "set.";

    /** The parameters that have an option of their own. */
    static final Map<String, String> OPTIONS =
            Map.of(
                    VIRTUAL_IP,
                    "ip",
                    DIRECTORY,
                    "directory",
                    SERVICES,
                    "services",
                    PASSWORD,
                    "password");

    /** Which values a parameter accepts. */
    public enum Type implements Word {
        TEXT("one line of text"),
        NAME("a name of letters, digits and the characters _ . -"),
        NUMBER("a whole number"),
        PORT("a port from 1 to 65535"),
        ADDRESS("an IP address"),
        NETWORK("a network such as 10.1.0.0/24"),
        SIZE(Image.SIZES),
        PATH("a path that begins with /"),
        /** A further directory to replicate. */
        REPLICATED("a directory that begins with /");

        private final String expected;

        Type(String expected) {
            this.expected = expected;
        }

        private boolean accepts(String value) {
            return switch (this) {
                case TEXT -> true;
                case NAME -> value.matches("\\w[\\w.-]{0,62}");
                case NUMBER -> value.matches("[0-9]{1,18}");
                case PORT -> value.matches("[1-9][0-9]{0,4}") && Integer.parseInt(value) <= 65_535;
                case ADDRESS -> IpAddress.parse(value) != null;
                case NETWORK -> value.contains("/") && TypedAnswers.address(value) != null;
                case SIZE -> Image.bytes(value) > 0;
                case PATH, REPLICATED -> value.startsWith("/");
            };
        }
    }

    /** Whether a parameter may stay empty. An advanced one may, and the dialog skips it. */
    public enum Use implements Word {
        REQUIRED,
        OPTIONAL,
        ADVANCED
    }

    static TemplateParameter read(XmlElement element, Findings findings) {
        var reader = new ElementReader(element, findings);
        String name = reader.required("name");
        if (!name.matches("[A-Za-z]\\w*")) {
            reader.invalid("name", name, "a letter, followed by letters, digits and _", "");
        }
        var parameter =
                reader.as(TemplateParameter.class)
                        .set("name", name)
                        .byDefault("label", defaultLabel(name))
                        .parse("choices", TypedAnswers::services)
                        .read();
        reader.finish();
        return parameter;
    }

    static TemplateParameter required(String name) {
        return new TemplateParameter(
                name, defaultLabel(name), Type.TEXT, List.of(), Use.REQUIRED, "");
    }

    private static String defaultLabel(String name) {
        return switch (name) {
            case VIRTUAL_IP -> "Virtual IP address (must be unused)";
            case DIRECTORY -> "Directories to replicate";
            case SERVICES -> "systemd services of the application";
            default -> name;
        };
    }

    /** The key of its answer in a request. */
    public String key() {
        return keyOf(name);
    }

    static String keyOf(String name) {
        return OPTIONS.getOrDefault(name, PREFIX + name);
    }

    /** The value that a typed answer stands for. */
    String normalize(String answer) {
        if (name.equals(PASSWORD)) {
            return answer;
        }
        String value = type == Type.TEXT ? answer.strip() : TypedAnswers.unquoted(answer);
        if (use == Use.OPTIONAL && value.equalsIgnoreCase("none")) {
            return "";
        }
        if (type == Type.PATH || type == Type.REPLICATED) {
            return TypedAnswers.path(value);
        }
        return choices.stream().filter(value::equalsIgnoreCase).findFirst().orElse(value);
    }

    /** Why it cannot have this value; null if it can. */
    @Nullable String reject(String value) {
        if (value.isEmpty()) {
            return use == Use.REQUIRED ? name + " needs a value: " + label : null;
        }
        if (value.chars().anyMatch(Character::isISOControl)) {
            return name + " must not contain line breaks or other control characters";
        }
        if (choices.isEmpty() ? type.accepts(value) : choices.contains(value)) {
            return null;
        }
        String expected = choices.isEmpty() ? type.expected : String.join(" or ", choices);
        return "%s must be %s, not '%s'".formatted(name, expected, value);
    }
}
