package safekit.node.admin.command;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.local.LocalMessage.Request;

/**
 * One call of a command. The arguments of its request are the words of the command ("module
 * install") and pairs of {@code name=value}. The program {@code safekit} has already checked the
 * usage.
 *
 * @param verb the words of the command
 * @param options the pairs
 * @param request the request that brought it
 * @param peer name of the user who sent it
 */
record Invocation(String verb, Map<String, String> options, Request request, String peer) {

    static Invocation of(Request request, String peer) throws CommandFailed {
        List<String> arguments = request.arguments();
        if (arguments.isEmpty()) {
            throw new CommandFailed("the request holds no command");
        }
        Map<String, String> options = new TreeMap<>();
        for (String argument : arguments.subList(1, arguments.size())) {
            int sign = argument.indexOf('=');
            if (sign < 0) {
                throw new CommandFailed("'" + argument + "' is no option, expected name=value");
            }
            options.put(argument.substring(0, sign), argument.substring(sign + 1));
        }
        return new Invocation(arguments.getFirst(), options, request, peer);
    }

    /** The same call with one more option. */
    Invocation with(String name, String value) {
        var all = new TreeMap<>(options);
        all.put(name, value);
        return new Invocation(verb, all, request, peer);
    }

    /** The same call with these variables in the environment of its caller. */
    Invocation withVariables(Map<String, String> variables) {
        var all = new TreeMap<>(request.environment());
        all.putAll(variables);
        var changed = new Request(request.user(), request.directory(), all, request.arguments());
        return new Invocation(verb, options, changed, peer);
    }

    @Nullable String option(String name) {
        return options.get(name);
    }

    /** The value of an option; empty when it is not given. */
    String text(String name) {
        return options.getOrDefault(name, "");
    }

    /** Whether an option is given. */
    boolean has(String name) {
        return options.containsKey(name);
    }

    /** The value of an option that the command needs. */
    String required(String name) throws CommandFailed {
        String value = options.get(name);
        if (value == null || value.isEmpty()) {
            throw new CommandFailed("%s needs the option %s".formatted(verb, name));
        }
        return value;
    }

    String module() throws CommandFailed {
        return required("module");
    }

    /** The value of an option as a number; {@code absent} when the option is not given. */
    int number(String name, int absent) throws CommandFailed {
        String value = options.get(name);
        if (value == null) {
            return absent;
        }
        if (!value.matches("[0-9]{1,9}")) {
            throw new CommandFailed("'%s' is not a number".formatted(value));
        }
        return Integer.parseInt(value);
    }

    /** The value of an option as a path, relative to the directory of the caller. */
    @Nullable Path file(String name) {
        String value = options.get(name);
        return value == null ? null : Path.of(request.directory()).resolve(value).normalize();
    }

    /**
     * Whether the loop counter of the module counts this command: it does when a rule or a checker
     * gave it, not a person.
     */
    boolean counted() {
        return has("identity");
    }

    /**
     * Who gave the command: the component that names itself, else the user of option {@code -u},
     * else the user who sent it.
     */
    String author() {
        String identity = text("identity");
        String user = text("user");
        return !identity.isEmpty() ? identity : !user.isEmpty() ? user : peer;
    }
}
