package safekit.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;

/**
 * An operation with values for its parameters. Keys that the operation does not declare are kept
 * and ignored, because a newer version may have sent them. Immutable.
 */
public final class Arguments<R extends Result> {
    private final Operation<R> operation;
    private final Map<String, String> values;

    Arguments(Operation<R> operation, Map<String, String> values) {
        this.operation = operation;
        this.values = values;
    }

    /** Reads the {@code key=value} words that follow the operation's name in a request. */
    public static <R extends Result> Arguments<R> parse(Operation<R> operation, List<String> words)
            throws CommandFailed {
        var values = new LinkedHashMap<String, String>();
        for (String word : words) {
            int sign = word.indexOf('=');
            if (sign < 0) {
                throw CommandFailed.invalid("'" + word + "' is not an option, expected name=value");
            }
            values.put(word.substring(0, sign), word.substring(sign + 1));
        }
        var arguments = new Arguments<>(operation, values);
        arguments.validate(Common.IMPLICIT);
        return arguments;
    }

    /** Fails if a required parameter is missing or a value does not fit its type. */
    public void validate() throws CommandFailed {
        validate(operation.parameters());
    }

    private void validate(List<Parameter<?>> parameters) throws CommandFailed {
        for (Parameter<?> parameter : parameters) {
            String value = values.get(parameter.key());
            boolean missing =
                    value == null
                            || (value.isEmpty()
                                    && parameter.type() != Parameter.Type.ANY_TEXT
                                    && parameter.type() != Parameter.Type.BYTES);
            if (missing && parameter.isRequired()) {
                throw CommandFailed.invalid(
                        "%s needs the option %s".formatted(operation.name(), parameter.key()));
            }
            if (value != null) {
                var _ = parameter.decode(value);
            }
        }
    }

    public Operation<R> operation() {
        return operation;
    }

    /** Whether the parameter was given. This is also the value of a flag. */
    public boolean has(Parameter<?> parameter) {
        return values.containsKey(declared(parameter).key());
    }

    /** The value of a parameter that is required, has a default, or is known to be present. */
    public <T> T get(Parameter<T> parameter) {
        T value = find(parameter);
        if (value == null) {
            throw new Check.BrokenInvariant(operation.name() + " lacks " + parameter.key());
        }
        return value;
    }

    /** The value of a parameter, or else its default; null if there is neither. */
    public <T> @Nullable T find(Parameter<T> parameter) {
        String value = values.getOrDefault(parameter.key(), declared(parameter).defaultValue());
        try {
            return value == null ? null : parameter.decode(value);
        } catch (CommandFailed invalid) {
            throw new Check.BrokenInvariant("not validated: " + invalid.sentence());
        }
    }

    /** The value of a string parameter; empty if it is absent. */
    public String text(Parameter<String> parameter) {
        String value = find(parameter);
        return value == null ? "" : value;
    }

    /** The module that the request names, for logs; empty if there is none. */
    public String moduleName() {
        return values.getOrDefault(Common.MODULE.key(), "").replace('\n', ',');
    }

    /** These arguments with this value. Null, and false for a flag, remove the parameter. */
    public <T> Arguments<R> with(Parameter<T> parameter, @Nullable T value) {
        var changed = new LinkedHashMap<>(values);
        String key = declared(parameter).key();
        if (value == null || value.equals(false)) {
            changed.remove(key);
        } else {
            changed.put(key, parameter.encode(value));
        }
        return new Arguments<>(operation, changed);
    }

    /** The operation's name and the {@code key=value} words, as a request carries them. */
    public List<String> words() {
        var words = new ArrayList<String>();
        words.add(operation.name());
        for (Map.Entry<String, String> each : values.entrySet()) {
            words.add(each.getKey() + "=" + each.getValue());
        }
        return words;
    }

    private Parameter<?> declared(Parameter<?> wanted) {
        for (List<Parameter<?>> parameters : List.of(operation.parameters(), Common.IMPLICIT)) {
            for (Parameter<?> each : parameters) {
                if (each.key().equals(wanted.key()) && each.type() == wanted.type()) {
                    return each;
                }
            }
        }
        throw new Check.BrokenInvariant(operation.name() + " has no parameter " + wanted.key());
    }
}
