package safekit.core.config.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.ha.checker.ActiveClasses;
import safekit.core.ha.checker.Windows;
import safekit.core.ha.failover.RuleAction;

/** The tables of docs/manual/processes.md say what the code does. */
class ProcessesPageTest {
    private static final String PAGE = PageTable.page("processes.md");

    @Test
    void the_attributes_have_these_defaults() {
        Map<String, String> defaults = PageTable.defaults().getOrDefault("<proc>", Map.of());
        Map<String, List<String>> rows = PageTable.rows(PAGE, "attribute of `<proc>`");
        assertThat(rows.keySet().stream().map(PageTable::plain))
                .containsExactlyInAnyOrderElementsOf(defaults.keySet());
        rows.forEach((attribute, cells) ->
                assertThat(PageTable.plain(cells.getFirst()))
                        .as(attribute)
                        .isEqualTo(defaults.get(PageTable.plain(attribute))));
    }

    @Test
    void an_action_counts_for_maxloop_or_not() {
        Map<String, List<String>> rows = PageTable.rows(PAGE, "`action`");
        assertThat(rows.keySet())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(
                                        MonitoredProcess.ACTIONS.stream()
                                                .map(each -> "`" + each + "`"),
                                        Stream.of("a path"))
                                .toList());
        for (String action : MonitoredProcess.ACTIONS) {
            boolean counted = !action.equals("noaction") && RuleAction.valueOf(action).counted();
            assertThat(rows.getOrDefault("`" + action + "`", List.of()))
                    .as(action)
                    .element(1)
                    .isEqualTo(counted ? "yes" : "no");
        }
    }

    @Test
    void a_class_is_active_between_these_scripts() {
        var told = new ArrayList<String>();
        PageTable.rows(PAGE, "`class`")
                .forEach((names, cells) -> {
                    List<String> classes = PageTable.code(names);
                    for (int i = 0; i < classes.size(); i++) {
                        String name = classes.get(i);
                        String first = PageTable.code(cells.get(0)).get(i);
                        String last =
                                cells.get(1).equals("the stop script of the same name")
                                        ? first.replace("start", "stop")
                                        : PageTable.code(cells.get(1)).getFirst();
                        assertActive(name, first, last);
                        told.add(name);
                    }
                });
        assertThat(told).containsExactlyInAnyOrder("prim", "second", "sec", "both", "pre");
    }

    private static void assertActive(String name, String first, String last) {
        Windows open = Windows.CLOSED.before(first).after(first);
        assertThat(ActiveClasses.NONE.number(name, Windows.CLOSED)).as(name).isZero();
        assertThat(ActiveClasses.NONE.number(name, open)).as(name + " after " + first).isPositive();
        assertThat(ActiveClasses.NONE.number(name, open.before(last))).as(last).isZero();
    }

    @Test
    void other_classes_are_active_between_enable_and_disable() {
        ActiveClasses enabled = ActiveClasses.NONE.enable("mine");
        assertThat(PAGE).contains("| any other name | `safekit errd enable NAME` |");
        assertThat(enabled.number("mine", Windows.CLOSED)).isPositive();
        assertThat(enabled.disable("mine").number("mine", Windows.CLOSED)).isZero();
    }
}
