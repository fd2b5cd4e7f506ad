package safekit.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.DefaultParser.NonOptionAction;
import org.apache.commons.cli.MissingArgumentException;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;
import org.jspecify.annotations.Nullable;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;

/**
 * Parses the arguments of one command into the {@code key=value} words of its request. The model of
 * commons-cli is built for this command only, because building it takes time.
 */
final class Usage {
    private final Operation<?> operation;
    private final Syntax syntax;
    private final Secrets secrets;

    Usage(Operation<?> operation) {
        this.operation = operation;
        this.syntax = new Syntax(operation);
        this.secrets = new Secrets(operation);
    }

    /**
     * @param arguments the command line, beginning with the command's name
     */
    List<String> read(List<String> arguments, Map<String, String> environment) throws UsageError {
        List<String> rest =
                arguments.subList(Commands.nameWords(operation).size(), arguments.size());
        // After two dashes everything is a word, even what looks like an option.
        int dashes = rest.contains("--") ? rest.indexOf("--") : rest.size();
        var added = new LinkedHashMap<String, String>();
        CommandLine parsed = parse(extractAddedOptions(rest.subList(0, dashes), added));
        List<String> given = new ArrayList<>(parsed.getArgList());
        given.addAll(rest.subList(Math.min(dashes + 1, rest.size()), rest.size()));

        String module = parsed.hasOption(Common.MODULE.option()) ? null : extractModule(given);
        if (module == null
                && !operation.is(Trait.IGNORES_SAFEMODULE)
                && (!operation.is(Trait.NEEDS_AN_OPTION) || parsed.getOptions().length == 0)) {
            module = environment.get("SAFEMODULE");
        }
        Map<String, String> values = options(parsed, module);
        values.putAll(words(given));
        values.putAll(added);
        List<String> pairs = new ArrayList<>();
        for (Map.Entry<String, String> each : values.entrySet()) {
            pairs.add(each.getKey() + "=" + each.getValue());
        }
        return pairs;
    }

    /**
     * Moves {@code -o}, {@code --watch} and passwords to {@code values} and returns the other
     * arguments. commons-cli must not know these options: it would refuse {@code -argregex
     * -oPort=22}, and a password that begins with a dash.
     */
    private List<String> extractAddedOptions(List<String> arguments, Map<String, String> values)
            throws UsageError {
        List<String> others = new ArrayList<>();
        for (int at = 0; at < arguments.size(); at++) {
            String[] parts = arguments.get(at).split("=", 2);
            Parameter<?> option = Syntax.find(parts[0], syntax.addedOptions(), secrets.options());
            boolean valueFollows = parts.length == 1 && syntax.takesValue(parts[0]);
            if (option == null || (option.type() == Parameter.Type.FLAG && parts.length > 1)) {
                int end = Math.min(at + (valueFollows ? 2 : 1), arguments.size());
                others.addAll(arguments.subList(at, end));
                at = end - 1;
                continue;
            }
            if (valueFollows && at + 1 == arguments.size()) {
                throw wrong("Missing required parameter for " + described(option));
            }
            String value = valueFollows ? arguments.get(++at) : parts[parts.length - 1];
            if (values.put(option.key(), checked(option, value)) != null) {
                throw repeated(option);
            }
        }
        return others;
    }

    /** Removes and returns the first word that is no keyword, if that word names the module. */
    private @Nullable String extractModule(List<String> given) {
        if (syntax.acceptsBareModule()) {
            for (int at = 0; at < given.size(); at++) {
                if (findPositionalParameter(syntax.words(), given.get(at)) < 0) {
                    return given.remove(at).strip();
                }
            }
        }
        return null;
    }

    private Map<String, String> options(CommandLine parsed, @Nullable String module)
            throws UsageError {
        var values = new LinkedHashMap<String, String>();
        for (Parameter<?> option : syntax.declaredOptions()) {
            if (parsed.hasOption(option.option())) {
                values.put(option.key(), value(parsed, option));
            } else if (module != null && option.key().equals(Common.MODULE.key())) {
                values.put(option.key(), module);
            } else if (Syntax.mustBeTyped(option)) {
                throw wrong("it needs " + Syntax.written(option));
            }
        }
        if (operation.is(Trait.NEEDS_AN_OPTION) && values.isEmpty()) {
            List<String> names = syntax.declaredOptions().stream().map(Syntax::written).toList();
            throw wrong("it needs " + String.join(" or ", names));
        }
        return values;
    }

    private String value(CommandLine parsed, Parameter<?> option) throws UsageError {
        if (option.type() == Parameter.Type.LIST) {
            return String.join("\n", parsed.getOptionValues(option.option()));
        }
        int count = 0;
        for (Option each : parsed.getOptions()) {
            count += each.getLongOpt().equals(bare(option)) ? 1 : 0;
        }
        if (count > 1) {
            throw repeated(option);
        }
        return checked(option, parsed.getOptionValue(option.option(), ""));
    }

    /** Checks a value. Blanks around names, numbers and choices, and their case, do no harm. */
    private String checked(Parameter<?> parameter, String value) throws UsageError {
        String name = parameter.option().isEmpty() ? parameter.label() : parameter.option();
        return switch (parameter.type()) {
            case FLAG -> parameter.option().isEmpty() ? parameter.key() : "on";
            case NAME -> value.strip();
            case NUMBER, LONG -> {
                String digits =
                        parameter.type() == Parameter.Type.LONG ? "[0-9]{1,18}" : "[0-9]{1,9}";
                if (!value.strip().matches(digits)) {
                    throw wrong("%s takes a number, not '%s'".formatted(name, value.strip()));
                }
                yield value.strip();
            }
            case CHOICE -> {
                String choice = match(parameter.choices(), value);
                if (choice == null) {
                    throw wrong("%s takes %s, not '%s'".formatted(name, parameter.label(), value));
                }
                yield choice;
            }
            case TEXT, ANY_TEXT, SECRET, PATH, LIST, BYTES -> value;
        };
    }

    private static @Nullable String match(List<String> choices, String word) {
        for (String each : choices) {
            if (each.equalsIgnoreCase(word.strip())) {
                return each;
            }
        }
        return null;
    }

    private Map<String, String> words(List<String> given) throws UsageError {
        var values = new LinkedHashMap<String, String>();
        List<Parameter<?>> open = new ArrayList<>(syntax.words());
        for (String word : given) {
            int index = findPositionalParameter(open, word);
            if (index < 0 && !secrets.options().isEmpty()) {
                throw wrong(
                        "a word is not expected here (not shown, because it may be a password)");
            }
            if (index < 0) {
                throw wrong("'" + word + "' is not expected here");
            }
            Parameter<?> taker = open.get(index);
            if (taker.type() != Parameter.Type.LIST) {
                open.remove(index);
            }
            values.merge(taker.key(), checked(taker, word), (first, next) -> first + "\n" + next);
        }
        for (Parameter<?> missing : open) {
            if (missing.isRequired() && !values.containsKey(missing.key())) {
                throw wrong("it needs " + missing.label());
            }
        }
        return values;
    }

    /** The index of the first positional parameter that accepts this word; -1 if none does. */
    static int findPositionalParameter(List<Parameter<?>> parameters, String word) {
        for (int index = 0; index < parameters.size(); index++) {
            List<String> keywords = Syntax.keywords(parameters.get(index));
            if (keywords.isEmpty() || match(keywords, word) != null) {
                return index;
            }
        }
        return -1;
    }

    /** The name of an option without its dashes, as commons-cli wants it. */
    private static String bare(Parameter<?> option) {
        return option.option().substring(option.option().startsWith("--") ? 2 : 1);
    }

    private static String described(Parameter<?> option) {
        String label = option.label().isEmpty() ? "" : " (" + option.label() + ")";
        return "option '" + option.option() + "'" + label;
    }

    private CommandLine parse(List<String> arguments) throws UsageError {
        Options options = new Options();
        for (Parameter<?> option : syntax.declaredOptions()) {
            options.addOption(
                    null, bare(option), option.type() != Parameter.Type.FLAG, described(option));
        }
        refuse(arguments.stream().filter(this::isGlued).toList());
        DefaultParser parser =
                DefaultParser.builder()
                        .setAllowPartialMatching(false)
                        .setStripLeadingAndTrailingQuotes(false)
                        .get();
        String[] words = arguments.toArray(String[]::new);
        try {
            CommandLine parsed = parser.parse(options, null, NonOptionAction.SKIP, words);
            refuse(parsed.getArgList().stream().filter(Usage::isOption).toList());
            return parsed;
        } catch (MissingArgumentException e) {
            throw wrong("Missing required parameter for " + e.getOption().getDescription());
        } catch (ParseException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    /** Whether commons-cli would split this argument, as it splits {@code -ma} into two. */
    private boolean isGlued(String argument) {
        String name = argument.split("=", 2)[0];
        boolean glued = false;
        for (Parameter<?> each : syntax.declaredOptions()) {
            if (name.equals(each.option())) {
                return false;
            }
            glued |= name.startsWith(each.option());
        }
        return glued;
    }

    /** Whether a word is an option. A single dash and a negative number are not. */
    static boolean isOption(String word) {
        return word.length() > 1 && word.startsWith("-") && !Character.isDigit(word.charAt(1));
    }

    private void refuse(List<String> unknown) throws UsageError {
        if (!unknown.isEmpty()) {
            String options = unknown.size() == 1 ? "option" : "options";
            List<String> masked = unknown.stream().map(secrets::maskUnknown).toList();
            throw wrong("Unknown %s: '%s'".formatted(options, String.join("', '", masked)));
        }
    }

    private UsageError repeated(Parameter<?> option) {
        return wrong(described(option) + " should be specified only once");
    }

    private UsageError wrong(String sentence) {
        return new UsageError(
                "%s: %s%nusage: %s".formatted(operation.name(), sentence, syntax.synopsis()));
    }
}
