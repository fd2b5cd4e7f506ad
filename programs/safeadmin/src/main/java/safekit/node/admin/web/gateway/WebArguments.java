package safekit.node.admin.web.gateway;

import static safekit.api.CommandFailed.invalid;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Parameter;
import safekit.api.Problem.Code;
import safekit.api.catalog.ClusterOperations;
import safekit.api.catalog.MonitoringOperations;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.support.Redactor;

/** Reads the arguments of a network client, and writes them as a command line for the logs. */
final class WebArguments {
    private static final List<Parameter<?>> ALLOWED =
            List.of(
                    Common.OUTPUT,
                    Common.NODES,
                    Common.DETACH,
                    Common.EXPECTED_STATE,
                    Common.COLOR,
                    Common.TERMINAL);

    /** The safekit command adds these to every request. */
    private static final Set<String> IGNORED = Set.of(Common.COMMAND_LINE.key(), Common.PID.key());

    private static final Set<String> FORBIDDEN =
            Set.of(
                    Common.USER.key(),
                    Common.IDENTITY.key(),
                    Common.ROLLBACK.key(),
                    Common.CALLER_ROLE.key());

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");
    private static final int MAX_TEXT_LENGTH = 8192;
    private static final int MAX_LOGGED_LENGTH = 200;

    /** A log is read into memory. */
    private static final int MAX_LOG_LINES = 2000;

    private WebArguments() {}

    /** Fails if a key is not declared or a value is malformed. Required ones may be missing. */
    static Arguments<?> parse(Operation<?> operation, List<String> request) throws CommandFailed {
        var kept = new ArrayList<String>();
        for (String word : request.subList(1, request.size())) {
            int sign = word.indexOf('=');
            if (sign < 0) {
                throw invalid("an argument does not have the form name=value");
            }
            String key = word.substring(0, sign);
            if (FORBIDDEN.contains(key)) {
                throw new CommandFailed(Code.FORBIDDEN, "network clients cannot set " + key);
            }
            Parameter<?> parameter = find(operation, key);
            if (parameter != null) {
                check(parameter, word.substring(sign + 1));
                kept.add(word);
            } else if (!IGNORED.contains(key)) {
                throw invalid(
                        "%s has no parameter '%s'".formatted(operation.name(), printable(key)));
            }
        }
        return Arguments.parse(operation, kept);
    }

    private static @Nullable Parameter<?> find(Operation<?> operation, String key) {
        for (List<Parameter<?>> parameters : List.of(operation.parameters(), ALLOWED)) {
            for (Parameter<?> each : parameters) {
                if (each.key().equals(key)) {
                    return each;
                }
            }
        }
        return null;
    }

    private static void check(Parameter<?> parameter, String value) throws CommandFailed {
        String key = parameter.key();
        if (parameter.type() == Parameter.Type.BYTES || parameter.type() == Parameter.Type.SECRET) {
            return;
        }
        if (value.length() > MAX_TEXT_LENGTH) {
            throw new CommandFailed(
                    Code.TOO_LARGE,
                    "%s is longer than %d characters".formatted(key, MAX_TEXT_LENGTH));
        }
        // A flag is set by its presence, so discard=false would discard. The CLI sends
        // discard=discard.
        if (parameter.type() == Parameter.Type.FLAG && !value.equals("on") && !value.equals(key)) {
            throw invalid("%s takes only the value on".formatted(key))
                    .advise("leave it out to turn it off");
        }
        String line = parameter.type() == Parameter.Type.LIST ? value.replace('\n', ' ') : value;
        if (line.chars().anyMatch(Character::isISOControl)) {
            throw invalid(key + " contains a control character");
        }
        if (key.equals(MonitoringOperations.COUNT.key())
                && value.matches("[0-9]{1,9}")
                && Integer.parseInt(value) > MAX_LOG_LINES) {
            throw new CommandFailed(
                    Code.TOO_LARGE, "%s can be at most %d".formatted(key, MAX_LOG_LINES));
        }
    }

    /** The words that would follow {@code safekit}, without secrets and file contents. */
    static String commandLine(Arguments<?> arguments) {
        var values = new HashMap<String, String>();
        for (String word : arguments.words().stream().skip(1).toList()) {
            String[] parts = word.split("=", 2);
            values.put(parts[0], parts[1]);
        }
        var words = new ArrayList<String>();
        if (arguments.has(Common.NODES)) {
            words.add("-H " + quoted(arguments.get(Common.NODES)));
        }
        words.add(arguments.operation().name());
        for (Parameter<?> parameter : arguments.operation().parameters()) {
            add(parameter, values, words);
        }
        return Redactor.maskSettings(String.join(" ", words));
    }

    private static void add(
            Parameter<?> parameter, Map<String, String> values, List<String> words) {
        String value = values.remove(parameter.key());
        if (value == null) {
            return;
        }
        if (parameter.type() == Parameter.Type.FLAG) {
            words.add(parameter.option().isEmpty() ? parameter.key() : parameter.option());
            return;
        }
        String prefix =
                switch (parameter.placement()) {
                    case OPTION -> parameter.option() + " ";
                    case POSITIONAL -> "";
                    case HIDDEN -> parameter.key() + "=";
                };
        if (parameter.type() == Parameter.Type.SECRET
                || parameter.type() == Parameter.Type.BYTES
                || parameter.key().equals(ClusterOperations.CODE.key())) {
            words.add(prefix + "***");
        } else {
            for (String each : value.split("\n", -1)) {
                words.add(prefix + quoted(each));
            }
        }
    }

    private static String quoted(String value) {
        return CommandText.shellWord(printable(value));
    }

    /** A client's text as one short line. */
    static String printable(String text) {
        String cut =
                text.length() > MAX_LOGGED_LENGTH
                        ? text.substring(0, MAX_LOGGED_LENGTH) + "..."
                        : text;
        return UNPRINTABLE.matcher(cut).replaceAll("?");
    }
}
