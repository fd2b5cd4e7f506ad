package safekit.core.base;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The layout of a record as text, declared once for printing and parsing. It is for formats that
 * have been released; new formats use JSON.
 */
public final class LineFormat<R extends Record> {
    private final Class<R> type;
    private final String template;
    private final List<String> fields;
    private final Pattern pattern;

    /**
     * @param template literal text with {@code %s} for each component, in their order
     * @param fields a regular expression without groups for each component. That of a boolean
     *     begins with its words for true and false, such as {@code on|off}
     */
    public LineFormat(Class<R> type, String template, String... fields) {
        Check.that(fields.length == type.getRecordComponents().length, "one field per component");
        this.type = type;
        this.template = template;
        this.fields = List.of(fields);
        Object[] groups = Arrays.stream(fields).map(field -> "\\E(" + field + ")\\Q").toArray();
        this.pattern = Pattern.compile(Pattern.quote(template).formatted(groups));
    }

    public String print(R record) {
        Object[] values = Records.components(record).toArray();
        for (int i = 0; i < values.length; i++) {
            if (values[i] instanceof Boolean flag) {
                values[i] = word(i, flag);
            }
        }
        return template.formatted(values);
    }

    /** Null if the text does not have this layout. */
    public @Nullable R parse(String text) {
        Matcher match = pattern.matcher(text);
        if (!match.matches()) {
            return null;
        }
        return Records.parse(
                type,
                (index, fieldType) -> {
                    String field = match.group(index + 1);
                    return fieldType == boolean.class
                            ? field.equals(word(index, true))
                            : Records.parseValue(fieldType, field);
                });
    }

    private String word(int index, boolean flag) {
        return fields.get(index).split("\\|", -1)[flag ? 0 : 1];
    }
}
