package safekit.core.diagnostics.problem;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A catalog of texts. Rendering never fails, because a module process must not end over a message:
 * an unknown key or parameter is shown by its name.
 *
 * <p>Error messages and log lines exist only in English. A translation keeps them out of its
 * sentences with the placeholder <code>{name!}</code>, and they are presented separately.
 */
public enum Language {
    ENGLISH("en", Locale.ROOT),
    FRENCH("fr", Locale.FRENCH);

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)([?!])?}( ?)");
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    private final String tag;
    private final Locale locale;

    Language(String tag, Locale locale) {
        this.tag = tag;
        this.locale = locale;
    }

    public static Language of(String tag) {
        return FRENCH.tag.equals(tag) ? FRENCH : ENGLISH;
    }

    public String render(Text text) {
        return switch (text) {
            case Text.Literal(String value) -> value;
            case Text.Amount(long value) -> Long.toString(value);
            case Text.Phrase(String key, List<Text> arguments) -> render(key, numbered(arguments));
            case Text.Joined(Text separator, List<Text> items) ->
                    String.join(render(separator), items.stream().map(this::render).toList());
        };
    }

    String render(String key, Map<String, Text> values) {
        if (!has(key)) {
            return "{" + key + "}";
        }
        return PLACEHOLDER
                .matcher(catalog().getString(key))
                .replaceAll(place -> Matcher.quoteReplacement(fill(place, values)));
    }

    /** An optional parameter without a value also drops the space after it. */
    private String fill(MatchResult place, Map<String, Text> values) {
        Text value = values.get(place.group(1));
        if (value == null) {
            return isOptional(place) ? "" : place.group();
        }
        String words = render(isDiagnostic(place, value) ? Text.phrase("diagnostics") : value);
        return words.isEmpty() && isOptional(place) ? "" : words + place.group(3);
    }

    /** The untranslated texts that {@link #render} leaves out. */
    Stream<String> diagnostics(String key, Map<String, Text> values) {
        return PLACEHOLDER
                .matcher(has(key) ? catalog().getString(key) : "")
                .results()
                .flatMap(place -> {
                    Text value = values.getOrDefault(place.group(1), Text.empty());
                    return isDiagnostic(place, value)
                            ? Stream.of(render(value))
                            : diagnostics(value);
                });
    }

    private Stream<String> diagnostics(Text text) {
        return switch (text) {
            case Text.Literal _, Text.Amount _ -> Stream.empty();
            case Text.Phrase(String key, List<Text> arguments) ->
                    diagnostics(key, numbered(arguments));
            case Text.Joined joined -> joined.items().stream().flatMap(this::diagnostics);
        };
    }

    /** Whether the catalog has this key and all its phrases, and no required value is missing. */
    boolean canRender(String key, Map<String, Text> values) {
        return has(key)
                && values.values().stream().allMatch(this::canRender)
                && PLACEHOLDER
                        .matcher(catalog().getString(key))
                        .results()
                        .allMatch(place -> isOptional(place) || values.containsKey(place.group(1)));
    }

    boolean canRender(Text text) {
        return switch (text) {
            case Text.Literal _, Text.Amount _ -> true;
            case Text.Phrase(String key, List<Text> arguments) ->
                    canRender(key, numbered(arguments));
            case Text.Joined(Text separator, List<Text> items) ->
                    canRender(separator) && items.stream().allMatch(this::canRender);
        };
    }

    boolean has(String key) {
        return catalog().containsKey(key);
    }

    static String printable(String text) {
        return CONTROL.matcher(text).replaceAll(" ");
    }

    private ResourceBundle catalog() {
        return ResourceBundle.getBundle("safekit.core.diagnostics.problem.texts", locale);
    }

    private static boolean isOptional(MatchResult place) {
        return "?".equals(place.group(2));
    }

    private static boolean isDiagnostic(MatchResult place, Text value) {
        return "!".equals(place.group(2))
                && value instanceof Text.Literal(String words)
                && !words.isEmpty();
    }

    private static Map<String, Text> numbered(List<Text> arguments) {
        var values = new HashMap<String, Text>();
        arguments.forEach(each -> values.put(Integer.toString(values.size()), each));
        return values;
    }
}
