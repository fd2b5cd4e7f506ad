package safekit.core.config.module;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import safekit.core.config.module.checker.Checker;
import safekit.core.ha.checker.Windows;
import safekit.core.ha.failover.ResourcePattern;
import safekit.core.ha.failover.Rule;

/** The tables of docs/manual/checkers.md say what the code does. */
class CheckersPageTest {
    private static final String PAGE = PageTable.page("checkers.md");

    /** Each checker, in each window where its default action is another one. */
    private static final String MODULE =
            """
            <safe><service mode="mirror">
            <heart><heartbeat name="lan1"/></heart>
            <user/>
            <check>
              CHECKERS
              <tcp ident="early" when="pre"><to addr="10.0.0.7" port="80"/></tcp>
            </check>
            </service></safe>
            """
                    .replace("CHECKERS", CheckerKindsTest.EXAMPLES);

    /** What the page calls the actions; the empty one is that no rule acts. */
    private static final Map<String, String> SAID =
            Map.of(
                    "restart", "the application is restarted",
                    "stopstart", "the module stops and starts",
                    "wait", "the module waits",
                    "", "nothing");

    @Test
    void each_checker_has_its_resource_and_its_consequence() {
        ModuleConfig config =
                requireNonNull(ModuleReader.read("userconfig.xml", MODULE, Map.of()).value());
        List<Rule> rules = ModuleRules.of(config).rules();
        var consequences = new TreeMap<String, Set<String>>();
        for (Checker checker : config.checkers()) {
            consequences
                    .computeIfAbsent(checker.tag(), _ -> new TreeSet<>())
                    .add(SAID.getOrDefault(action(checker, rules), "an action without a name"));
        }
        Map<String, List<String>> rows = PageTable.rows(PAGE, "checker");
        assertThat(rows).hasSameSizeAs(consequences);
        consequences.forEach((tag, said) -> {
            List<String> row = rows.getOrDefault("`<" + tag + ">`", List.of("", "", ""));
            assertThat(row.get(1)).isEqualTo("`" + tag + ".IDENT`");
            assertThat(SAID.values())
                    .filteredOn(row.get(2)::contains)
                    .as("what follows %s", tag)
                    .containsExactlyInAnyOrderElementsOf(said);
        });
    }

    private static String action(Checker checker, List<Rule> rules) {
        return rules.stream()
                .filter(rule ->
                        rule.condition().patterns().stream()
                                .anyMatch(pattern -> names(pattern, checker)))
                .map(rule -> rule.action().name())
                .findFirst()
                .orElse("");
    }

    private static boolean names(ResourcePattern pattern, Checker checker) {
        return pattern.resourceClass().equals(checker.tag())
                && (pattern.isWildcard() || pattern.id().equals(checker.ident()));
    }

    @Test
    void a_checker_runs_between_these_scripts() {
        Map<String, List<String>> rows = PageTable.rows(PAGE, "`when`");
        assertThat(rows.keySet())
                .containsExactlyElementsOf(
                        Stream.of(Checker.When.values())
                                .map(when -> "`" + when.word() + "`")
                                .toList());
        rows.forEach((when, scripts) -> {
            String name = PageTable.plain(when);
            String first = PageTable.code(scripts.get(0)).getFirst();
            String last = PageTable.code(scripts.get(1)).getFirst();
            Windows open = Windows.CLOSED.before(first).after(first);
            assertThat(Windows.CLOSED.before(first).number(name)).isZero();
            assertThat(open.number(name)).as("%s after %s", name, first).isPositive();
            assertThat(open.before(last).number(name)).as(last).isZero();
        });
    }

    @Test
    void the_attributes_belong_to_these_elements_and_have_these_defaults() {
        Map<String, Map<String, String>> defaults = PageTable.defaults();
        Set<String> tags =
                PageTable.rows(PAGE, "checker").keySet().stream()
                        .map(PageTable::plain)
                        .collect(Collectors.toSet());
        defaults.keySet().removeIf(element -> !tags.contains(element.replace("<to>", "")));
        Map<String, List<String>> rows = PageTable.rows(PAGE, "attribute");
        rows.forEach((name, cells) -> {
            String attribute = PageTable.plain(name);
            var having = new TreeMap<String, String>();
            defaults.forEach((element, each) -> {
                if (each.containsKey(attribute)) {
                    having.put(element, each.getOrDefault(attribute, ""));
                }
            });
            assertThat(elements(cells.get(0), tags))
                    .as("elements with %s", name)
                    .isEqualTo(having.keySet());
            assertThat(PageTable.plain(cells.get(1)))
                    .as("default of %s", name)
                    .contains(having.values());
        });
        for (Map<String, String> each : defaults.values()) {
            assertThat(each.keySet())
                    .allSatisfy(attribute ->
                            assertThat(PAGE).containsPattern("\\b" + attribute + "\\b"));
        }
    }

    /**
     * The elements that a cell means: "all", "`<tcp>` `<ping>`", "`<to>` of `<tcp>`" or "`<to>`,
     * except of `<intf>`".
     */
    private static Set<String> elements(String cell, Set<String> tags) {
        var named = new TreeSet<>(PageTable.code(cell));
        String below = named.remove("<to>") ? "<to>" : "";
        var meant = new TreeSet<>(tags);
        if (cell.contains("except")) {
            meant.removeAll(named);
        } else if (!named.isEmpty()) {
            meant.retainAll(named);
        }
        if (!below.isEmpty()) {
            meant.remove("<custom>");
            meant.remove("<splitbrain>");
        }
        return meant.stream()
                .map(tag -> tag + below)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
