package safekit.cli;

import java.util.List;
import java.util.Set;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Operation.Example;
import safekit.api.Operation.Group;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;

/** The texts of {@code safekit help}, {@code safekit help COMMAND} and {@code COMMAND -h}. */
final class Help {
    private static final Set<String> WORDS = Set.of("-h", "-help", "--help", "help");
    private static final int WIDTH = 80;
    private static final int COLUMN = 26;

    private final StringBuilder text = new StringBuilder();

    private Help() {}

    /** Whether the arguments ask for help, before a command's name or directly after it. */
    static boolean isAsked(List<String> arguments) {
        List<String> words = OnNodes.withoutOption(arguments);
        if (words.isEmpty()) {
            return false;
        }
        String last = words.getLast();
        return WORDS.contains(words.getFirst())
                || (WORDS.contains(last)
                        && !last.equals("help")
                        && (arguments.size() < 4 || followsName(words)));
    }

    private static boolean followsName(List<String> arguments) {
        Operation<?> command = Commands.lookUp(arguments);
        return command != null && Commands.nameWords(command).size() == arguments.size() - 1;
    }

    /** The help on the command or family that the arguments name, or else the overview. */
    static String text(List<String> arguments) throws UsageError {
        List<String> words =
                OnNodes.withoutOption(arguments).stream()
                        .filter(each -> !WORDS.contains(each))
                        .toList();
        var help = new Help();
        if (words.isEmpty()) {
            help.overview();
            return help.text.toString();
        }
        List<Operation<?>> family = Commands.family(String.join(" ", words));
        if (family.isEmpty() || Commands.lookUp(words) != null) {
            help.command(new Syntax(Commands.find(words)));
            help.list("Related commands", family);
        } else {
            help.text.append(
                    "usage: safekit %s COMMAND [options]\n".formatted(String.join(" ", words)));
            help.list("Commands", family);
        }
        return help.text.toString();
    }

    /** For {@code safekit} without arguments. */
    static String brief() {
        var help = new Help();
        help.everyday();
        return help.text + "\nFor all commands: safekit help\n";
    }

    private void everyday() {
        text.append("usage: safekit [-H nodes] COMMAND [options]\n");
        list(
                "Everyday commands",
                Commands.forPeople().stream().filter(each -> each.is(Trait.EVERYDAY)).toList());
    }

    private void overview() {
        everyday();
        List<Operation<?>> commands = Commands.forPeople();
        for (Group group : Group.values()) {
            list(group.title(), commands.stream().filter(each -> each.group() == group).toList());
        }
        heading("Common options");
        row("-m AM", "the module; most commands also take it as a word: safekit start db");
        row("-H nodes", "run the command on these nodes: \"*\", or node1,node2");
        row("-o json", "print the result as JSON");
        row("-p", "print SafeKit's environment variables for a shell");
        row("-r program", "run a program with these variables");
        row("--version", "print the installed version");
        text.append(
                "\nExit codes: 0 success, 1 failure, 2 usage error, 3 safeadmin is not running.\n");
        text.append("For the options and examples of a command: safekit help COMMAND\n");
    }

    private void command(Syntax syntax) {
        text.append("usage: ").append(syntax.synopsis()).append("\n\n");
        wrap(syntax.paragraph(), 0);
        List<Parameter<?>> parameters = syntax.shownParameters();
        if (!parameters.isEmpty()) {
            heading("Options");
        }
        for (Parameter<?> each : parameters) {
            boolean bare = syntax.acceptsBareModule() && each.key().equals(Common.MODULE.key());
            row(
                    Syntax.written(each),
                    Syntax.explanation(each) + (bare ? "; the name alone will do" : ""));
        }
        List<Example> examples = syntax.operation().examples();
        if (!examples.isEmpty()) {
            heading("Examples");
        }
        for (Example each : examples) {
            text.append("  ").append(each.command()).append("\n      ");
            wrap(each.explanation(), 6);
        }
        text.append("\nRequired role: ").append(syntax.operation().role().title()).append('\n');
    }

    private void list(String title, List<Operation<?>> commands) {
        if (!commands.isEmpty()) {
            heading(title);
            commands.forEach(each -> row(new Syntax(each).title(), each.summary()));
        }
    }

    private void heading(String title) {
        text.append('\n').append(title).append(":\n");
    }

    private void row(String left, String right) {
        text.append("  ").append(left);
        int gap = COLUMN - 2 - left.length();
        if (!right.isEmpty()) {
            text.append(gap > 1 ? " ".repeat(gap) : "\n" + " ".repeat(COLUMN));
        }
        wrap(right, COLUMN);
    }

    /** Appends a paragraph that begins, and whose further lines begin, in this column. */
    private void wrap(String paragraph, int indent) {
        int column = indent;
        for (String word : paragraph.split("\\s+", -1)) {
            if (column > indent && column + 1 + word.length() > WIDTH) {
                text.append('\n').append(" ".repeat(indent));
                column = indent;
            } else if (column > indent) {
                text.append(' ');
                column++;
            }
            text.append(word);
            column += word.length();
        }
        text.append('\n');
    }
}
