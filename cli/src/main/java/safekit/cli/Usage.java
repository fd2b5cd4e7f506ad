package safekit.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.DefaultParser.NonOptionAction;
import org.apache.commons.cli.MissingArgumentException;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;

/**
 * Reads the arguments of one command. The parser's model is built for this command only, because
 * building it takes time.
 */
final class Usage {
    private final Shape shape;

    Usage(Shape shape) {
        this.shape = shape;
    }

    /** Turns the arguments into the pairs {@code key=value} of the request. */
    List<String> read(List<String> arguments, Map<String, String> environment) throws UsageError {
        int verbWords = shape.verb().split(" ", -1).length;
        List<String> rest = arguments.subList(verbWords, arguments.size());
        // After two dashes everything is a word, even what looks like an option.
        int dashes = rest.contains("--") ? rest.indexOf("--") : rest.size();
        CommandLine parsed = parse(rest.subList(0, dashes));
        List<String> pairs = new ArrayList<>();
        for (Shape.Option option : shape.options()) {
            if (parsed.hasOption(option.name())) {
                String value = option.meant(value(parsed, option));
                if (!option.accepts(value)) {
                    throw wrong(
                            "%s takes %s, not '%s'"
                                    .formatted(
                                            option.name(),
                                            option.label().indexOf('|') < 0
                                                    ? "a number"
                                                    : option.label(),
                                            value));
                }
                pairs.add(option.key() + "=" + value);
            } else if (option.key().equals("module")
                    && environment.containsKey("SAFEMODULE")
                    && (!shape.selective() || parsed.getOptions().length == 0)) {
                pairs.add("module=" + environment.get("SAFEMODULE"));
            } else if (option.required()) {
                throw wrong("it needs " + option.name() + " " + option.label());
            }
        }
        if (shape.selective() && pairs.isEmpty()) {
            List<String> names = shape.options().stream().map(Usage::named).toList();
            throw wrong("it needs " + String.join(" or ", names));
        }
        List<String> given = new ArrayList<>(parsed.getArgList());
        given.addAll(rest.stream().skip(dashes + 1L).toList());
        words(given, pairs);
        return pairs;
    }

    private String value(CommandLine parsed, Shape.Option option) throws UsageError {
        if (option.repeatable()) {
            return String.join("\n", parsed.getOptionValues(option.name()));
        }
        if (Arrays.stream(parsed.getOptions())
                        .filter(each -> each.getLongOpt().equals(bare(option)))
                        .count()
                > 1) {
            throw wrong(described(option) + " should be specified only once");
        }
        return option.label().isEmpty() ? "on" : parsed.getOptionValue(option.name());
    }

    /** The command with its options, as in {@code safekit start -m AM [-i identity]}. */
    String synopsis() {
        StringBuilder text = new StringBuilder("safekit ").append(shape.verb());
        StringBuilder afterOptions = new StringBuilder();
        for (Shape.Word word : shape.words()) {
            (word.label().startsWith("-- ") ? afterOptions : text)
                    .append(' ')
                    .append(word.required() ? word.label() : "[" + word.label() + "]");
        }
        for (Shape.Option option : shape.options()) {
            text.append(' ').append(option.required() ? named(option) : "[" + named(option) + "]");
        }
        return text.append(afterOptions).toString();
    }

    /**
     * The synopsis for the list of all commands: without the options that say who gives a command.
     */
    String brief() {
        return synopsis()
                .replaceFirst("^safekit ", "")
                .replace(" [-i identity]", "")
                .replace(" [-u user]", "");
    }

    private static String named(Shape.Option option) {
        return (option.name() + " " + option.label()).trim();
    }

    /** The name of an option without its dash, as the parser wants it. */
    private static String bare(Shape.Option option) {
        return option.name().substring(option.name().startsWith("--") ? 2 : 1);
    }

    private static String described(Shape.Option option) {
        String label = option.label().isEmpty() ? "" : " (" + option.label() + ")";
        return "option '" + option.name() + "'" + label;
    }

    private CommandLine parse(List<String> arguments) throws UsageError {
        Options options = new Options();
        for (Shape.Option option : shape.options()) {
            options.addOption(null, bare(option), !option.label().isEmpty(), described(option));
        }
        refuse(arguments.stream().filter(this::isGlued).toList());
        try {
            CommandLine parsed =
                    DefaultParser.builder()
                            .setAllowPartialMatching(false)
                            .setStripLeadingAndTrailingQuotes(false)
                            .get()
                            .parse(
                                    options,
                                    null,
                                    NonOptionAction.SKIP,
                                    arguments.toArray(String[]::new));
            refuse(parsed.getArgList().stream().filter(Usage::isOption).toList());
            return parsed;
        } catch (MissingArgumentException e) {
            throw wrong("Missing required parameter for " + e.getOption().getDescription());
        } catch (ParseException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    /** Whether the parser would split this argument, as it splits {@code -ma} into {@code -m a}. */
    private boolean isGlued(String argument) {
        String name = argument.split("=", 2)[0];
        List<String> names = shape.options().stream().map(Shape.Option::name).toList();
        return !names.contains(name) && names.stream().anyMatch(name::startsWith);
    }

    /** Whether a word is an option: a dash alone and a number below zero are not. */
    private static boolean isOption(String word) {
        return word.length() > 1 && word.startsWith("-") && !Character.isDigit(word.charAt(1));
    }

    private void refuse(List<String> unknown) throws UsageError {
        if (!unknown.isEmpty()) {
            String options = unknown.size() == 1 ? "option" : "options";
            throw wrong("Unknown %s: '%s'".formatted(options, String.join("', '", unknown)));
        }
    }

    private void words(List<String> given, List<String> pairs) throws UsageError {
        List<Shape.Word> open = new ArrayList<>(shape.words());
        for (String word : given) {
            Shape.Word taker =
                    open.stream()
                            .filter(each -> each.accepts(word))
                            .findFirst()
                            .orElseThrow(() -> wrong("'" + word + "' is not expected here"));
            open.remove(taker);
            pairs.add(taker.key() + "=" + taker.meant(word));
        }
        for (Shape.Word missing : open) {
            if (missing.required()) {
                throw wrong("it needs " + missing.label());
            }
        }
    }

    private UsageError wrong(String sentence) {
        return new UsageError("%s: %s%nusage: %s".formatted(shape.verb(), sentence, synopsis()));
    }
}
