package safekit.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.problem.Severity;

/**
 * Checks docs/manual/commands.md. Its command tables are generated from the catalog: {@code
 * -Drewrite=true} writes them again, which also resolves merge conflicts inside them.
 */
class CommandsPageTest {
    private static final Path ROOT = Path.of(System.getProperty("repository.root", ".."));
    private static final String COLUMN = " \\| ";

    /** A shell word, or the rest of the line from a pipe or a redirection on. */
    private static final Pattern WORD =
            Pattern.compile("(?:\"[^\"]*\"|'[^']*'|[^\\s\"'|<>&;])+|[|<>&;].*");

    @Test
    void the_tables_are_those_of_the_catalog() throws IOException {
        Path file = ROOT.resolve("docs/manual/commands.md");
        String page = Files.readString(file);
        String expected = page;
        for (Group group : Group.values()) {
            String marker = "<!-- generated: " + group + " -->\n";
            assertThat(page).contains(marker);
            int start = expected.indexOf(marker) + marker.length();
            int end = expected.indexOf("<!-- end -->", start);
            expected = expected.substring(0, start) + table(group) + expected.substring(end);
        }
        if (Boolean.getBoolean("rewrite")) {
            Files.writeString(file, expected);
        } else if (!page.equals(expected)) {
            List<String> present = page.lines().toList();
            fail(
                    "commands.md is out of date: run this test with -Drewrite=true. It lacks %s",
                    expected.lines().filter(line -> !present.contains(line)).toList());
        }
    }

    private static String table(Group group) {
        var table = new StringBuilder("\n| command | role | what it does |\n|---|---|---|\n");

        for (Operation<?> command : Commands.in(group)) {
            var syntax = new Syntax(command);
            String text = prose(syntax.paragraph());
            String form = syntax.brief().replace(" [-o text|json]", "");
            table.append(
                    "| %s | %s | %s |\n".formatted(asCode(form), command.role().title(), text));
        }
        return table.append('\n').toString();
    }

    private static String prose(String text) {
        return text.replace('\n', ' ').replaceAll("[|*<\\\\]", "\\\\$0");
    }

    private static String asCode(String text) {
        return "`" + text.replace("|", "\\|") + "`";
    }

    @Test
    void each_exit_code_is_listed() throws IOException {
        assertThat(rows("exit code").map(row -> row[0] + " " + row[1]))
                .satisfiesExactly(
                        row -> assertThat(row).startsWith("0 success"),
                        row -> assertThat(row).startsWith(Main.FAILURE + " failure"),
                        row -> assertThat(row).startsWith(Main.USAGE + " usage error"),
                        row ->
                                assertThat(row)
                                        .startsWith(
                                                Main.NOT_RUNNING + " safeadmin is not running"));
    }

    @Test
    void the_exit_codes_of_state_and_status_are_listed() throws IOException {
        String state = exitCodes("state -lq");
        for (ModuleState each : EnumSet.complementOf(EnumSet.of(ModuleState.UNKNOWN))) {
            assertThat(state).containsPattern(each + "( and \\w+)? " + each.exitCode() + ",");
        }
        assertThat(state).contains("any failure " + ModuleState.NO_STATE);
        assertThat(exitCodes("status"))
                .contains(
                        Severity.NOTICE.exitCode() + " all is well",
                        Severity.WARNING.exitCode() + " something needs attention",
                        Severity.CRITICAL.exitCode() + " a module is down");
    }

    @Test
    void each_example_can_be_typed() throws UsageError {
        for (Operation<?> command : Commands.all()) {
            for (Operation.Example example : command.examples()) {
                List<String> words = words(example.command());
                assertThat(words).startsWith("safekit");
                List<String> arguments =
                        OnNodes.command(OnNodes.normalize(words.subList(1, words.size())));
                assertThat(Commands.find(arguments).name())
                        .as(example.command())
                        .isEqualTo(command.name());
                // The launcher passes everything after the first word of a command to run.
                int end = arguments.contains("--") ? arguments.indexOf("--") + 2 : arguments.size();
                var usage = new Usage(command);
                assertThatCode(() ->
                                usage.read(arguments.subList(0, end), Map.of("SAFEMODULE", "db")))
                        .as(example.command())
                        .doesNotThrowAnyException();
            }
        }
    }

    @Test
    void each_program_for_scripts_is_listed() throws IOException {
        try (Stream<Path> programs = Files.list(ROOT.resolve("packaging/tree/private/bin"))) {
            assertThat(rows("program").flatMap(row -> Stream.of(code(row[0]).split("`, `", -1))))
                    .containsExactlyInAnyOrderElementsOf(
                            programs.filter(Files::isExecutable)
                                    .map(file -> file.getFileName().toString())
                                    .toList());
        }
    }

    private static String exitCodes(String command) throws IOException {
        return rows("exit codes of")
                .filter(row -> code(row[0]).equals(command))
                .findFirst()
                .orElseThrow()[1];
    }

    /** The cells of all tables of the page whose first column has this title. */
    private static Stream<String[]> rows(String title) throws IOException {
        var rows = new ArrayList<String[]>();
        boolean inside = false;
        for (String line : Files.readAllLines(ROOT.resolve("docs/manual/commands.md"))) {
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

    private static List<String> words(String line) {
        return WORD.matcher(line)
                .results()
                .map(MatchResult::group)
                .filter(word -> !word.matches("[|<>&;].*"))
                .map(word -> word.replaceAll("[\"']", ""))
                .toList();
    }
}
