package safekit.api;

import static safekit.api.CommandFailed.invalid;

import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A typed parameter of an operation. In a request it is the argument {@code key=value}.
 *
 * @param option its name on the command line, such as {@code -m}; empty for a positional one
 * @param label what the synopsis shows for the value, such as {@code AM}
 * @param choices the allowed values of a {@link Type#CHOICE}
 * @param defaultValue the encoded value that applies when the parameter is absent
 * @param <T> the Java type of the value, which follows from {@code type}
 */
public record Parameter<T>(
        String key,
        Type type,
        Placement placement,
        String option,
        String label,
        boolean isRequired,
        List<String> choices,
        @Nullable String defaultValue,
        Suggestions suggestions,
        String description) {

    /** The type of a value, and its encoding in a request. */
    public enum Type {
        /** A string, which must not be empty if the parameter is required. */
        TEXT,
        /** A string that may be empty. */
        ANY_TEXT,
        /** A string; the command line strips surrounding blanks. */
        NAME,
        /** A password or key, which is never logged or shown. */
        SECRET,
        /** A path on the node, relative to the caller's directory. Web callers cannot use it. */
        PATH,
        /** One of the {@code choices}, in any case. */
        CHOICE,
        /** An integer of up to 9 digits. */
        NUMBER,
        /** An integer of up to 18 digits. */
        LONG,
        /** True if the parameter is present. */
        FLAG,
        /** Strings, one per line. On the command line the option is repeated. */
        LIST,
        /** Base64. */
        BYTES
    }

    /** Where the parameter appears on the command line. */
    public enum Placement {
        OPTION,
        POSITIONAL,
        /** Nowhere: only programs send it. */
        HIDDEN
    }

    /** What shell completion offers for the value, apart from choices and paths. */
    public enum Suggestions {
        NONE,
        MODULES,
        NODES,
        /** The dates of a module's earlier configurations. */
        CONFIG_DATES,
        /** Dates and times near the present. */
        DATES
    }

    public static Parameter<String> text(String key) {
        return of(key, Type.TEXT, List.of());
    }

    public static Parameter<String> anyText(String key) {
        return of(key, Type.ANY_TEXT, List.of());
    }

    public static Parameter<String> name(String key) {
        return of(key, Type.NAME, List.of());
    }

    public static Parameter<String> secret(String key) {
        return of(key, Type.SECRET, List.of());
    }

    public static Parameter<String> path(String key) {
        return of(key, Type.PATH, List.of());
    }

    public static Parameter<String> choice(String key, String... choices) {
        return of(key, Type.CHOICE, List.of(choices));
    }

    public static Parameter<Integer> number(String key) {
        return of(key, Type.NUMBER, List.of());
    }

    public static Parameter<Long> longNumber(String key) {
        return of(key, Type.LONG, List.of());
    }

    public static Parameter<Boolean> flag(String key) {
        return of(key, Type.FLAG, List.of());
    }

    public static Parameter<List<String>> list(String key) {
        return of(key, Type.LIST, List.of());
    }

    public static Parameter<byte[]> bytes(String key) {
        return of(key, Type.BYTES, List.of());
    }

    private static <T> Parameter<T> of(String key, Type type, List<String> choices) {
        String label = String.join("|", choices);
        return new Parameter<>(
                key, type, Placement.HIDDEN, "", label, false, choices, null, Suggestions.NONE, "");
    }

    /** This parameter as an option without a label: a flag, or a choice. */
    public Parameter<T> asOption(String name) {
        return placed(Placement.OPTION, name, label);
    }

    public Parameter<T> asOption(String name, String valueLabel) {
        return placed(Placement.OPTION, name, valueLabel);
    }

    /** This parameter as a positional word: a choice, or a flag that is set by typing its key. */
    public Parameter<T> asWord() {
        return placed(Placement.POSITIONAL, "", type == Type.FLAG ? key : label);
    }

    public Parameter<T> asWord(String valueLabel) {
        return placed(Placement.POSITIONAL, "", valueLabel);
    }

    private Parameter<T> placed(Placement where, String name, String valueLabel) {
        return new Parameter<>(
                key,
                type,
                where,
                name,
                valueLabel,
                isRequired,
                choices,
                defaultValue,
                suggestions,
                description);
    }

    public Parameter<T> required() {
        return copy(true, defaultValue, suggestions, description);
    }

    public Parameter<T> withDefault(T value) {
        return copy(isRequired, encode(value), suggestions, description);
    }

    public Parameter<T> suggesting(Suggestions values) {
        return copy(isRequired, defaultValue, values, description);
    }

    /** This parameter with the explanation that help and man pages show. */
    public Parameter<T> described(String text) {
        return copy(isRequired, defaultValue, suggestions, text);
    }

    private Parameter<T> copy(
            boolean required, @Nullable String byDefault, Suggestions offered, String text) {
        return new Parameter<>(
                key, type, placement, option, label, required, choices, byDefault, offered, text);
    }

    /** The value as it is sent in a request. */
    String encode(T value) {
        if (value instanceof byte[] bytes) {
            return Base64.getEncoder().encodeToString(bytes);
        }
        if (value instanceof List<?> list) {
            return String.join("\n", list.toArray(new String[0]));
        }
        return type == Type.FLAG ? "on" : value.toString();
    }

    /** Reads a value from a request. */
    @SuppressWarnings("unchecked") // The factory methods tie each Type to its T.
    T decode(String value) throws CommandFailed {
        return (T)
                switch (type) {
                    case TEXT, ANY_TEXT, NAME, SECRET, PATH -> value;
                    case CHOICE -> chosen(value);
                    case NUMBER -> Integer.valueOf(digits(value, 9));
                    case LONG -> Long.valueOf(digits(value, 18));
                    case FLAG -> true;
                    case LIST -> value.isEmpty() ? List.of() : List.of(value.split("\n", -1));
                    case BYTES -> base64(value);
                };
    }

    private String chosen(String value) throws CommandFailed {
        for (String choice : choices) {
            if (choice.equalsIgnoreCase(value.strip())) {
                return choice;
            }
        }
        throw invalid("%s takes %s, not '%s'".formatted(key, String.join("|", choices), value));
    }

    private static String digits(String value, int most) throws CommandFailed {
        if (!value.matches("[0-9]{1," + most + "}")) {
            throw invalid("'%s' is not a number".formatted(value));
        }
        return value;
    }

    private byte[] base64(String value) throws CommandFailed {
        try {
            return Base64.getDecoder().decode(value);
        } catch (IllegalArgumentException e) {
            throw invalid(key + " is not valid Base64").because(String.valueOf(e.getMessage()));
        }
    }
}
