package safekit.cli;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Operation.Example;
import safekit.api.Operation.Group;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;

/** The texts of {@code safekit help [COMMAND|GROUP|--all]} and {@code COMMAND -h}. */
final class Help {
    static final String ALL = "--all";

    private static final Set<String> WORDS = Set.of("-h", "-help", "--help", "help");
    private static final String USAGE = "usage: safekit [-H nodes] COMMAND [options]\n";
    private static final String FOR_ONE_COMMAND =
            "For the options and examples of a command: safekit help COMMAND\n";
    private static final int WIDTH = 80;
    private static final int COLUMN = 26;
    private static final int OVERVIEW_COLUMN = 18;

    private final StringBuilder text = new StringBuilder();
    private final int rightColumn;

    private Help(int rightColumn) {
        this.rightColumn = rightColumn;
    }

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

    /** The help on the group, command or family that the arguments name, or else the overview. */
    static String text(List<String> arguments) throws UsageError {
        List<String> typed = OnNodes.withoutOption(arguments);
        List<String> words = typed.stream().filter(each -> !WORDS.contains(each)).toList();
        if (words.isEmpty()) {
            return overview();
        }
        String topic = String.join(" ", words);
        // "help maintenance" means the group, and "maintenance -h" the subcommands of that word.
        Group group =
                Arrays.stream(Group.values())
                        .filter(each ->
                                WORDS.contains(typed.getFirst()) && each.keyword().equals(topic))
                        .findFirst()
                        .orElse(null);
        List<Operation<?>> family = Commands.family(topic);
        var help = new Help(COLUMN);
        if (topic.equals(ALL)) {
            help.reference();
        } else if (group != null) {
            help.text.append(USAGE);
            help.group(group);
            help.text.append('\n').append(FOR_ONE_COMMAND);
        } else if (family.isEmpty() || Commands.lookUp(words) != null) {
            help.command(new Syntax(Commands.find(words)));
            help.list("Related commands", family);
        } else {
            help.text.append("usage: safekit %s COMMAND [options]\n".formatted(topic));
            help.list("Commands", family);
        }
        return help.text.toString();
    }

    /** The everyday commands and the names of the groups, on one screen of 24 lines. */
    static String overview() {
        var help = new Help(OVERVIEW_COLUMN);
        help.text.append(USAGE);
        help.list(
                "Everyday commands",
                Commands.forPeople().stream().filter(each -> each.is(Trait.EVERYDAY)).toList());
        help.heading("More help");
        help.row("help COMMAND", "show the options and examples of a command");
        help.row("help GROUP", "list the commands of a group: " + String.join(", ", groups()));
        help.row("help " + ALL, "list all commands, the common options and the exit codes");
        return help.text.toString();
    }

    static List<String> groups() {
        return Arrays.stream(Group.values()).map(Group::keyword).toList();
    }

    private void group(Group group) {
        list(
                group.title(),
                Commands.forPeople().stream().filter(each -> each.group() == group).toList());
    }

    private void reference() {
        text.append(USAGE);
        Arrays.stream(Group.values()).forEach(this::group);
        heading("Common options");
        row("-m AM", "the module; most commands also take it as a word: safekit start db");
        row("-H nodes", "run the command on these nodes: \"*\", or node1,node2");
        row("-o json", "print the result as JSON");
        row("-p", "print SafeKit's environment variables for a shell");
        row("-r program", "run a program with these variables");
        row("--version", "print the installed version");
        text.append(
                "\nExit codes: 0 success, 1 failure, 2 usage error, 3 safeadmin is not running.\n");
        text.append(FOR_ONE_COMMAND);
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
        int gap = rightColumn - 2 - left.length();
        if (!right.isEmpty()) {
            text.append(gap > 1 ? " ".repeat(gap) : "\n" + " ".repeat(rightColumn));
        }
        wrap(right, rightColumn);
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
