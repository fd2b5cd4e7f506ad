package safekit.core.ha.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a module is told about its rules from one evaluation to the next. */
class RuleEvaluatorTest {
    private static final Duration PERIOD = Duration.ofSeconds(5);

    private final List<String> wanted = new ArrayList<>();
    private final Map<String, String> values = new TreeMap<>();
    private final RuleEvaluator book = new RuleEvaluator(rules(), new Noted());
    private long now;

    private static RuleSet rules() {
        String text =
                """
                router: if (ping.router == down) then wait();
                disk: if (custom.disk == down) then wait();
                web: if (tcp.web == down) then restart();
                """;
        List<Rule> all =
                RuleParser.parse(text).statements().stream()
                        .map(placed -> (Rule) placed.statement())
                        .toList();
        return new RuleSet(all, List.of(), Set.of("tcp.web"), PERIOD, PERIOD);
    }

    private final class Noted implements RuleEvaluator.Wanted {
        @Override
        public void because(Verdict.Act rule, List<String> resources) {
            wanted.add("because " + rule.label() + " " + resources);
        }

        @Override
        public void waitRule(String label) {
            wanted.add("held by [" + label + "]");
        }

        @Override
        public void untested(String awaited) {
            wanted.add("awaits [" + awaited + "]");
        }

        @Override
        public void act(RuleAction action, String label) {
            wanted.add(action + " " + label);
        }
    }

    /** Evaluates the rules again and returns what is new. */
    private List<String> turn(boolean starting, String resource, String value) {
        values.put(resource, value);
        now += PERIOD.toMillis();
        wanted.clear();
        book.evaluate(now, starting, !starting, Resources.of(values, Map.of()), true);
        return List.copyOf(wanted);
    }

    @Test
    void a_start_goes_on_when_everything_that_it_needs_was_tested() {
        values.put("custom.disk", "init");
        assertThat(turn(true, "ping.router", "init")).containsExactly("awaits [ping.router]");
        assertThat(turn(true, "ping.router", "up")).containsExactly("awaits [custom.disk]");
        assertThat(turn(true, "custom.disk", "up")).containsExactly("awaits []");
        assertThat(turn(true, "tcp.web", "init")).isEmpty();
    }

    /** Between the two calls the start would go on although the disk was never tested. */
    @Test
    void what_is_untested_holds_the_start_before_a_rule_releases_it() {
        values.put("custom.disk", "init");
        assertThat(turn(true, "ping.router", "down"))
                .containsExactly("because router [ping.router]", "held by [router]");
        assertThat(turn(true, "ping.router", "up"))
                .containsExactly(
                        "because Implicit_wakeup [ping.router, custom.disk]",
                        "awaits [custom.disk]",
                        "held by []");
        assertThat(turn(true, "custom.disk", "up")).containsExactly("awaits []");
    }

    @Test
    void a_running_module_is_told_what_to_do_once_the_rule_has_held_long_enough() {
        assertThat(turn(false, "tcp.web", "down")).isEmpty();
        assertThat(turn(false, "tcp.web", "down"))
                .containsExactly("because web [tcp.web]", "restart web");
    }
}
