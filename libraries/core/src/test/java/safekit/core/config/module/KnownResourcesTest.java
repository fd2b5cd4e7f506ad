package safekit.core.config.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import safekit.core.ha.failover.Rule;
import safekit.core.ha.failover.RuleParser;
import safekit.core.ha.failover.RuleSet;

class KnownResourcesTest {
    private final KnownResources known =
            new KnownResources(
                    List.of("tcp.web", "rfs.uptodate"),
                    rules("r: if (ping.router == down) then restart();"));

    private static RuleSet rules(String text) {
        List<Rule> rules =
                RuleParser.parse(text).statements().stream()
                        .map(placed -> (Rule) placed.statement())
                        .toList();
        return new RuleSet(rules, List.of(), Set.of(), RuleSet.PERIOD, RuleSet.HANDLE_TIME);
    }

    @Test
    void what_is_known_raises_no_doubt() {
        assertThat(known.doubt("tcp.web", "down")).isEmpty();
        assertThat(known.doubt("remote.tcp.web", "up")).isEmpty();
        assertThat(known.doubt("ping.router", "down")).isEmpty();
        assertThat(known.doubt("rfs.uptodate", "anything")).isEmpty();
    }

    @Test
    void a_typing_error_is_named() {
        assertThat(known.doubt("tcp.wbe", "down"))
                .isEqualTo(
                        "no checker and no failover rule knows the resource tcp.wbe;"
                                + " did you mean 'tcp.web'?");
        assertThat(known.doubt("tcp.web", "dwon"))
                .isEqualTo("no checker reports 'dwon'; did you mean 'down'?");
    }
}
