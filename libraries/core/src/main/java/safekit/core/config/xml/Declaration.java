package safekit.core.config.xml;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A component of a configuration record, with what its annotations declare. */
public record Declaration(
        RecordComponent component, @Nullable Setting setting, @Nullable Child child) {
    private static final ClassValue<List<Declaration>> CACHE =
            new ClassValue<>() {
                @Override
                protected List<Declaration> computeValue(Class<?> type) {
                    return Arrays.stream(type.getRecordComponents()).map(Declaration::new).toList();
                }
            };

    private Declaration(RecordComponent component) {
        this(
                component,
                component.getAnnotation(Setting.class),
                component.getAnnotation(Child.class));
    }

    /** The components of a record, in the order in which they are read and written. */
    public static List<Declaration> of(Class<?> type) {
        return CACHE.get(type);
    }

    /** The name in XML; the component's own name if it declares none. */
    public String name() {
        if (setting != null) {
            return setting.name();
        }
        return child == null || child.name().isEmpty() ? component.getName() : child.name();
    }

    /** The type of the component, or of its items if it is a list. */
    public Class<?> type() {
        return component.getGenericType() instanceof ParameterizedType list
                ? (Class<?>) list.getActualTypeArguments()[0]
                : component.getType();
    }

    /** Whether this is a record that only groups some settings of the same element. */
    public boolean isGroup() {
        return setting == null && child == null && component.getType().isRecord();
    }

    @Nullable Object valueIn(Object record) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("cannot read " + component, failure);
        }
    }
}
