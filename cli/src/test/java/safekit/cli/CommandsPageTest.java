package safekit.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import safekit.core.base.ModuleState;
import safekit.core.status.Matter;

/**
 * Compares docs/manual/commands.md with the commands: each is there with its options, and no
 * others.
 */
class CommandsPageTest {
    private static final Path ROOT = Path.of(System.getProperty("repository.root", ".."));
    private static final String COLUMN = " \\| ";

    /** Options that say who gives a command. The page explains them once, above its tables. */
    private static final List<String> OF_CALLERS = List.of("-i identity", "-u user");

    /** A word, or several between quotes. */
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|[^\\s\"]+");

    @Test
    void each_command_stands_there_as_it_is() throws IOException {
        assertThat(rows("command").map(row -> code(row[0])))
                .containsExactlyInAnyOrderElementsOf(
                        CommandTable.all().stream().map(CommandsPageTest::written).toList());
        assertThat(rows("option").map(row -> code(row[0])))
                .containsExactlyInAnyOrderElementsOf(OF_CALLERS);
    }

    @Test
    void each_exit_code_stands_there() throws IOException {
        assertThat(rows("exit code").map(row -> row[0] + " " + row[1]))
                .satisfiesExactly(
                        row -> assertThat(row).startsWith("0 done"),
                        row -> assertThat(row).startsWith(Main.FAILURE + " failed"),
                        row -> assertThat(row).startsWith(Main.USAGE + " mistyped"),
                        row ->
                                assertThat(row)
                                        .startsWith(Main.NOT_RUNNING + " safeadmin does not run"));
    }

    @Test
    void the_exit_codes_of_state_and_status_stand_there() throws IOException {
        String state = meaning("state [");
        for (ModuleState each : EnumSet.complementOf(EnumSet.of(ModuleState.UNKNOWN))) {
            assertThat(state).containsPattern(each + "( and \\w+)? " + each.exitCode() + ",");
        }
        assertThat(state).endsWith("none of them " + ModuleState.NO_STATE);
        assertThat(meaning("status "))
                .contains(
                        Matter.Level.WELL.exitCode() + " all is well",
                        Matter.Level.ATTENTION.exitCode() + " something needs attention",
                        Matter.Level.DOWN.exitCode() + " a module is down");
    }

    @Test
    void each_example_can_be_typed() throws IOException, UsageError {
        for (String[] row : rows("command").toList()) {
            List<String> words = words(code(row[2]));
            assertThat(words).startsWith("safekit");
            List<String> arguments = OnNodes.command(words.subList(1, words.size()));
            Shape command = CommandTable.find(arguments);
            assertThat(written(command)).isEqualTo(code(row[0]));
            assertThat(new Usage(command).read(arguments, Map.of())).isNotNull();
        }
    }

    @Test
    void each_program_for_scripts_stands_there() throws IOException {
        try (Stream<Path> programs = Files.list(ROOT.resolve("packaging/tree/private/bin"))) {
            assertThat(rows("program").map(row -> code(row[0])))
                    .containsExactlyInAnyOrderElementsOf(
                            programs.filter(Files::isExecutable)
                                    .map(file -> file.getFileName().toString())
                                    .toList());
        }
    }

    @Test
    void what_is_called_missing_is_missing() throws IOException {
        assertThat(rows("coming-from-safekit-8.md", "not available").flatMap(row -> codes(row[0])))
                .hasSizeGreaterThan(10)
                .allSatisfy(
                        each -> assertThat(CommandTable.unavailable(words(each))).isEqualTo(each));
    }

    /** The command as a person would write it: first the words, then the options. */
    private static String written(Shape command) {
        List<String> parts = new ArrayList<>(List.of(command.verb()));
        for (Shape.Word word : command.words()) {
            parts.add(word.required() ? word.label() : "[" + word.label() + "]");
        }
        for (Shape.Option option : command.options()) {
            String named = (option.name() + " " + option.label()).strip();
            if (!OF_CALLERS.contains(named)) {
                parts.add(option.required() ? named : "[" + named + "]");
            }
        }
        // What follows two dashes stands last.
        parts.sort(Comparator.comparing(part -> part.startsWith("-- ")));
        return String.join(" ", parts);
    }

    /** What the page says of the command that begins with these characters. */
    private static String meaning(String begin) throws IOException {
        return rows("command")
                .filter(row -> code(row[0]).startsWith(begin))
                .findFirst()
                .orElseThrow()[1];
    }

    private static Stream<String[]> rows(String title) throws IOException {
        return rows("commands.md", title);
    }

    /** The cells of all tables of a page whose first column has this title. */
    private static Stream<String[]> rows(String page, String title) throws IOException {
        var rows = new ArrayList<String[]>();
        boolean inside = false;
        for (String line : Files.readAllLines(ROOT.resolve("docs/manual").resolve(page))) {
            if (!line.startsWith("|")) {
                inside = false;
            } else if (line.startsWith("| " + title + " |")) {
                inside = true;
            } else if (inside && !line.startsWith("|---")) {
                rows.add(line.substring(2).split(COLUMN, -1));
            }
        }
        return rows.stream();
    }

    /** The text between backquotes, without the escapes that a table needs. */
    private static String code(String cell) {
        return cell.substring(cell.indexOf('`') + 1, cell.lastIndexOf('`')).replace("\\|", "|");
    }

    private static Stream<String> codes(String cell) {
        return Pattern.compile("`([^`]+)`").matcher(cell).results().map(found -> found.group(1));
    }

    private static List<String> words(String line) {
        return WORD.matcher(line).results().map(CommandsPageTest::word).toList();
    }

    private static String word(MatchResult found) {
        return found.group(1) == null ? found.group() : found.group(1);
    }
}
