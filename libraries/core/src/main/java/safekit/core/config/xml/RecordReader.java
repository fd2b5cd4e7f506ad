package safekit.core.config.xml;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import safekit.core.config.HostAddress;
import safekit.core.config.Word;

/**
 * Makes a record from an element, as its {@link Setting} and {@link Child} annotations declare.
 * Callers add only what a declaration cannot express, and refer to a component by its {@link
 * Declaration#name}. Each value is read once, so {@link #read} can be repeated after {@link #set}
 * without repeating a finding. All lists are immutable.
 */
public final class RecordReader<T> {
    private final ElementReader element;
    private final Class<T> type;
    private final Map<String, Declaration> declarations = new HashMap<>();
    private final IdentityHashMap<Declaration, @Nullable Object> values = new IdentityHashMap<>();
    private final IdentityHashMap<Declaration, String> defaults = new IdentityHashMap<>();
    private final IdentityHashMap<Declaration, Function<String, @Nullable Object>> parsers =
            new IdentityHashMap<>();
    private final IdentityHashMap<Declaration, Function<ElementReader, @Nullable Object>> readers =
            new IdentityHashMap<>();

    RecordReader(ElementReader element, Class<T> type) {
        this.element = element;
        this.type = type;
        index(type);
    }

    /** Supplies a value, which is then not read from the element. */
    public RecordReader<T> set(String name, @Nullable Object value) {
        values.put(declared(name), value instanceof List<?> list ? List.copyOf(list) : value);
        return this;
    }

    /** Supplies a default that depends on other values, or the stand-in for a required value. */
    public RecordReader<T> byDefault(String name, Object value) {
        Declaration declared = declared(name);
        defaults.put(declared, RecordWriter.text(requireNonNull(declared.setting()), value));
        return this;
    }

    /** Converts the text of an attribute, or its default, with this function. */
    public RecordReader<T> parse(String name, Function<String, @Nullable Object> parser) {
        parsers.put(declared(name), parser);
        return this;
    }

    /** Reads the children of this name with this function. */
    public RecordReader<T> child(String name, Function<ElementReader, @Nullable Object> reader) {
        readers.put(declared(name), reader);
        return this;
    }

    /** Reads one value ahead of the others. */
    public Object get(String name) {
        return requireNonNull(value(declared(name)));
    }

    public T read() {
        return construct(type);
    }

    /** Of two components with one name, the later one can be referred to. */
    private void index(Class<?> record) {
        for (Declaration each : Declaration.of(record)) {
            declarations.put(each.name(), each);
            if (each.isGroup()) {
                index(each.type());
            }
        }
    }

    private Declaration declared(String name) {
        return requireNonNull(declarations.get(name), name);
    }

    private <R> R construct(Class<R> record) {
        List<Declaration> all = Declaration.of(record);
        Class<?>[] types =
                all.stream().map(each -> each.component().getType()).toArray(Class<?>[]::new);
        try {
            return record.getConstructor(types)
                    .newInstance(all.stream().map(this::value).toArray());
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("cannot construct " + record, failure);
        }
    }

    private @Nullable Object value(Declaration declared) {
        if (values.containsKey(declared)) {
            return values.get(declared);
        }
        if (declared.setting() != null) {
            values.put(declared, attribute(declared, declared.setting()));
        } else if (declared.child() != null) {
            values.put(declared, children(declared, declared.child()));
        } else {
            return declared.isGroup() ? construct(declared.type()) : element.source();
        }
        return values.get(declared);
    }

    private @Nullable Object children(Declaration declared, Child child) {
        var reader = readers.getOrDefault(declared, each -> each.read(declared.type()));
        ElementReader parent = child.in().isEmpty() ? element : element.section(child.in());
        if (declared.component().getType() == List.class) {
            return parent.each(child.name()).stream().map(reader).toList();
        }
        ElementReader only = parent.section(child.name());
        return parent.hasChild(child.name()) ? reader.apply(only) : null;
    }

    private @Nullable Object attribute(Declaration declared, Setting setting) {
        ElementReader in = setting.in().isEmpty() ? element : element.section(setting.in());
        String name = setting.name();
        String fallback = defaults.getOrDefault(declared, setting.byDefault());
        Class<?> kind = declared.component().getType();
        var parser = parsers.get(declared);
        if (parser != null) {
            return parser.apply(text(in, setting, fallback));
        } else if (kind == String.class) {
            return text(in, setting, fallback);
        } else if (kind == HostAddress.class) {
            return in.address(name, text(in, setting, fallback));
        } else if (kind == Boolean.class && !in.has(name)) {
            return null;
        } else if (kind == boolean.class || kind == Boolean.class) {
            boolean on = fallback.equals("on") || fallback.equals("yes");
            return in.flag(
                    name, on, RecordWriter.text(setting, true), RecordWriter.text(setting, false));
        } else if (kind == int.class) {
            int number = fallback.isEmpty() ? 0 : Integer.parseInt(fallback);
            return in.integer(name, number, setting.min(), setting.max());
        } else if (kind == Duration.class) {
            Duration duration = in.duration(name, setting.unit(), setting.min() == 0);
            return duration != null || fallback.isEmpty()
                    ? duration
                    : requireNonNull(setting.unit().parse(fallback), name).duration();
        }
        List<Word> choices = List.of(kind.asSubclass(Word.class).getEnumConstants());
        List<String> words = choices.stream().map(Word::word).toList();
        int standIn = fallback.isEmpty() ? 0 : words.indexOf(fallback);
        boolean missing = setting.required() && in.required(name).isEmpty();
        return choices.get(missing ? standIn : in.choice(name, words, standIn));
    }

    private static String text(ElementReader in, Setting setting, String fallback) {
        boolean mayBeEmpty = !setting.required() || (setting.min() == 0 && in.has(setting.name()));
        return mayBeEmpty ? in.text(setting.name(), fallback) : in.required(setting.name());
    }
}
