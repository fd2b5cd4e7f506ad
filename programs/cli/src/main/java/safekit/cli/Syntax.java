package safekit.cli;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Parameter.Placement;
import safekit.api.catalog.MonitoringOperations;

/**
 * How an operation is written on the command line. The parser, the help, the completion and the
 * manuals all use this view of the catalog.
 */
final class Syntax {
    /** Handled by {@link StatusWatch} and never sent to safeadmin. */
    static final Parameter<Boolean> WATCH =
            Parameter.flag("watch")
                    .asOption("--watch")
                    .described("keep the display up to date until Ctrl-C");

    private final Operation<?> operation;
    private final List<Parameter<?>> declaredOptions = new ArrayList<>();
    private final List<Parameter<?>> addedOptions = new ArrayList<>();
    private final List<Parameter<?>> words = new ArrayList<>();

    Syntax(Operation<?> operation) {
        this.operation = operation;
        for (Parameter<?> each : operation.parameters()) {
            if (each.placement() == Placement.OPTION) {
                declaredOptions.add(each);
            } else if (each.placement() == Placement.POSITIONAL) {
                words.add(each);
            }
        }
        if (operation.name().equals(MonitoringOperations.STATUS.name())) {
            addedOptions.add(WATCH);
        }
        boolean hasJson =
                !operation.is(Trait.CLIENT_SIDE) || operation.kind() == Operation.Kind.QUERY;
        if (hasJson && option(Common.OUTPUT.option()) == null) {
            addedOptions.add(Common.OUTPUT);
        }
    }

    Operation<?> operation() {
        return operation;
    }

    /** The options that the catalog declares. */
    List<Parameter<?>> declaredOptions() {
        return declaredOptions;
    }

    /** The options that the command line adds: {@code -o} and {@code --watch}. */
    List<Parameter<?>> addedOptions() {
        return addedOptions;
    }

    /** The positional parameters. */
    List<Parameter<?>> words() {
        return words;
    }

    @Nullable Parameter<?> option(String name) {
        return find(name, declaredOptions, addedOptions);
    }

    static @Nullable Parameter<?> find(
            String name, List<Parameter<?>> some, List<Parameter<?>> more) {
        for (List<Parameter<?>> options : List.of(some, more)) {
            for (Parameter<?> each : options) {
                if (each.option().equals(name)) {
                    return each;
                }
            }
        }
        return null;
    }

    /** Whether this is an option that the next argument belongs to. */
    boolean takesValue(String name) {
        Parameter<?> option = option(name);
        return option != null && option.type() != Parameter.Type.FLAG;
    }

    /**
     * Whether the module may be named without {@code -m}, as in {@code safekit start db}. That is
     * unambiguous if the command takes one module and all its positional words are keywords.
     */
    boolean acceptsBareModule() {
        for (Parameter<?> each : words) {
            if (keywords(each).isEmpty()) {
                return false;
            }
        }
        Parameter<?> module = option(Common.MODULE.option());
        return module != null && module.type() == Parameter.Type.NAME;
    }

    /** The fixed values of a positional parameter; empty if it takes any text. */
    static List<String> keywords(Parameter<?> word) {
        return word.type() == Parameter.Type.FLAG ? List.of(word.key()) : word.choices();
    }

    /** The options to document. {@code -o} is left out where a command returns no data. */
    List<Parameter<?>> shownOptions() {
        var options = new ArrayList<>(declaredOptions);
        options.addAll(addedOptions);
        if (operation.resultType() == Done.class && operation.kind() == Operation.Kind.ACTION) {
            options.remove(Common.OUTPUT);
        }
        return options;
    }

    /** The positional parameters, and then the options to document. */
    List<Parameter<?>> shownParameters() {
        var all = new ArrayList<>(words);
        all.addAll(shownOptions());
        return all;
    }

    /** The command with all its options, as in {@code safekit start -m AM [-i identity]}. */
    String synopsis() {
        return "safekit " + written(shownParameters());
    }

    /** The synopsis for lists of commands: without the program, {@code -i} and {@code -u}. */
    String brief() {
        return written(shownParameters().stream().filter(each -> !namesAuthor(each)).toList());
    }

    /** The command's name, preceded by {@code -H nodes} if it is only valid with that option. */
    String title() {
        return (operation.name().startsWith("-") ? "-H nodes " : "") + operation.name();
    }

    private String written(List<Parameter<?>> parameters) {
        var text = new StringBuilder(title());
        var last = new StringBuilder();
        for (Parameter<?> each : parameters) {
            (each.label().startsWith("-- ") ? last : text)
                    .append(' ')
                    .append(mustBeTyped(each) ? written(each) : "[" + written(each) + "]");
        }
        return text.append(last).toString();
    }

    /** Whether the command line must have this parameter. A password can be prompted for. */
    static boolean mustBeTyped(Parameter<?> parameter) {
        return parameter.isRequired() && parameter.type() != Parameter.Type.SECRET;
    }

    /** A parameter with the label of its value, as in {@code -m AM}. */
    static String written(Parameter<?> parameter) {
        return (parameter.option() + " " + parameter.label()).strip();
    }

    static boolean namesAuthor(Parameter<?> parameter) {
        return parameter.equals(Common.IDENTITY) || parameter.equals(Common.USER);
    }

    /** Whether many commands share this parameter, so that the manuals explain it only once. */
    static boolean isCommon(Parameter<?> parameter) {
        return namesAuthor(parameter)
                || List.of(Common.MODULE, Common.OPTIONAL_MODULE, Common.OUTPUT)
                        .contains(parameter);
    }

    /** The explanation of a parameter, with its default value; may be empty. */
    static String explanation(Parameter<?> parameter) {
        String text = parameter.description();
        String usual = parameter.defaultValue();
        // A default of 0 stands for "none", which only the description can explain.
        if (usual == null || usual.isEmpty() || usual.equals("0") || text.contains("default")) {
            return text;
        }
        return text.isEmpty() ? "default: " + usual : text + " (default: " + usual + ")";
    }

    /** The summary as a sentence, followed by the description. */
    String paragraph() {
        String summary = operation.summary();
        String sentence = Character.toUpperCase(summary.charAt(0)) + summary.substring(1) + ".";
        return (sentence + " " + operation.description()).strip();
    }
}
