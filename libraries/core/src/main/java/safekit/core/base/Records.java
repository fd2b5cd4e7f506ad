package safekit.core.base;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts public records to and from the fields of a text format, one for each component. */
public final class Records {
    private Records() {}

    /** Supplies the value of a component; null if its field is missing or invalid. */
    public interface FieldParser {
        @Nullable Object parse(int index, Class<?> type);
    }

    /** The values of a record's components, in their order. */
    public static List<Object> components(Record record) {
        var values = new ArrayList<Object>();
        try {
            for (RecordComponent component : record.getClass().getRecordComponents()) {
                values.add(component.getAccessor().invoke(record));
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read " + record.getClass(), e);
        }
        return values;
    }

    /** Creates a record; null if one of its fields is missing or invalid. */
    public static <R> @Nullable R parse(Class<R> type, FieldParser fields) {
        RecordComponent[] components = type.getRecordComponents();
        var types = new Class<?>[components.length];
        var values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            Object value = fields.parse(i, types[i]);
            if (value == null) {
                return null;
            }
            values[i] = value;
        }
        try {
            return type.getConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot create " + type, e);
        }
    }

    /** Parses a string, boolean, int, long or enum constant; null if the text is invalid. */
    public static @Nullable Object parseValue(Class<?> type, String text) {
        try {
            return switch (type.getSimpleName()) {
                case "String" -> text;
                case "boolean" -> Boolean.valueOf(text);
                case "int" -> Integer.valueOf(text);
                case "long" -> Long.valueOf(text);
                default ->
                        Arrays.stream(type.getEnumConstants())
                                .filter(each -> each.toString().equals(text))
                                .findFirst()
                                .orElse(null);
            };
        } catch (NumberFormatException invalid) {
            return null;
        }
    }
}
