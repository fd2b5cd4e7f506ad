package safekit.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.api.Operation;
import safekit.api.Operation.Group;

/** The help and the man page. */
class HelpTest {
    private static String help(String line) throws UsageError {
        List<String> words = OnNodes.normalize(List.of(line.split(" ", -1)));
        assertThat(Help.isAsked(words)).as(line).isTrue();
        return Help.text(words);
    }

    @Test
    void the_overview_has_the_everyday_commands_and_the_groups_on_one_screen() throws UsageError {
        String overview = help("help");
        String everyday = overview.split("\n\n", -1)[1];
        assertThat(everyday).startsWith("Everyday commands:\n  status ");
        assertThat(everyday.lines().filter(line -> line.matches("  \\S.*"))).hasSize(10);
        assertThat(overview).contains(Help.groups()).contains("help --all");
        // The 24th line is for the shell's prompt.
        assertThat(overview.lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        assertThat(help("--help")).isEqualTo(overview);
    }

    @Test
    void each_command_is_listed_in_its_group_and_among_all() throws UsageError {
        String all = help("help --all");
        for (Operation<?> each : Commands.forPeople()) {
            String row = "\n  (-H nodes )?" + each.name() + "\\s";
            assertThat(all).containsPattern(row);
            assertThat(help("help " + each.group().keyword())).containsPattern(row);
        }
        assertThat(all).contains("Common options:", "Exit codes:");
        assertThat(all).doesNotContain("maintenance begin");
        assertThat(all.lines()).allMatch(line -> line.length() <= 80);
        assertThat(help("help farm")).doesNotContain("\n  status ");
    }

    @Test
    void the_name_of_a_group_hides_no_command() throws UsageError {
        for (Group group : Group.values()) {
            assertThat(Commands.lookUp(List.of(group.keyword()))).isNull();
            assertThat(Commands.family(group.keyword())).allMatch(each -> each.group() == group);
        }
        assertThat(help("help maintenance")).contains("\n  maintenance on ", "\n  drill ");
        assertThat(help("maintenance -h"))
                .contains("\n  maintenance on ")
                .doesNotContain("\n  drill ");
    }

    @Test
    void a_command_has_its_description_options_and_examples() throws UsageError {
        assertThat(help("help job show"))
                .startsWith("usage: safekit job show id [-o text|json]\n\nShow ")
                .containsSubsequence(
                        "Options:\n  id ", "Examples:\n  safekit job show ", "role: Control");
        assertThat(help("job show --help")).isEqualTo(help("help job show"));
        assertThat(help("-H * -E -h")).startsWith("usage: safekit -H nodes -E AM");
        assertThat(help("help start")).contains("the name alone will do");
        assertThat(help("help printe")).doesNotContain("the name alone will do");
    }

    @Test
    void the_first_word_of_several_commands_lists_them() throws UsageError {
        assertThat(help("help module")).contains("\n  module install ", "\n  module list ");
        assertThat(help("errd -h"))
                .startsWith("usage: safekit errd on|off")
                .contains("\n  errd list ");
    }

    @Test
    void a_value_is_not_a_request_for_help() {
        assertThat(Help.isAsked(List.of("printe", "help"))).isFalse();
        assertThat(Help.isAsked(List.of("set", "-r", "a.b", "-v", "-h"))).isFalse();
    }

    @Test
    void the_man_page_has_every_command_and_no_text_becomes_a_roff_request() {
        String roff = ManPage.commands();
        for (Operation<?> each : Commands.all()) {
            assertThat(roff).contains(".TP\n\\fB" + ManPage.escaped(new Syntax(each).brief()));
        }
        assertThat(ManPage.escaped(".safe -m 'a\\b'")).isEqualTo("\\&.safe \\-m \\(aqa\\eb\\(aq");
    }
}
