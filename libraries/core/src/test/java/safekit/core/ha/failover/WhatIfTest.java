package safekit.core.ha.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;

class WhatIfTest {
    private static final DisplayState PRIM = ready(ModuleState.PRIM);
    private static final DisplayState SECOND = ready(ModuleState.SECOND);
    private static final String RULES =
            """
            r: if (tcp.web == down) then restart();
            s: if (tcp.db == down) then stopstart();
            w: if (ping.router == down) then wait();
            x: if (custom.x == down && custom.y == down) then swap();
            e: if (custom.e == down) then stop();
            checker c: if (tcp.web == down) then stop();
            """;

    private final Map<String, String> current = new LinkedHashMap<>();
    private DisplayState state = PRIM;
    private DisplayState peer = SECOND;
    private boolean failover = true;
    private boolean checkersOn;
    private int used;
    private LoopLimit limit = new LoopLimit(3, Duration.ofHours(24), false);

    @Test
    void a_restart_stays_on_the_node() {
        assertThat(told("tcp.web=down"))
                .containsExactly(
                        "After 15 s: Action restart from failover rule r.",
                        "Why: tcp.web == down is true for 15000 ms: tcp.web=down.",
                        "It is automatic action 1 of the 3 that maxloop allows within 24 h.",
                        "The scripts stop the application and start it again on this node; role and"
                                + " addresses stay.",
                        "The rule c is ignored: checkers are off.");
    }

    @Test
    void a_stronger_rule_goes_first() {
        checkersOn = true;
        assertThat(told("tcp.web=down"))
                .startsWith("After 15 s: Action stop from failover rule c.")
                .endsWith(
                        "The module stops here and the other node takes over. It stays stopped"
                                + " here until somebody starts it.",
                        "The rule r is true too: c takes precedence.");
    }

    @Test
    void a_stopstart_moves_the_application_when_the_other_node_can() {
        String stays =
                "The module stops here and the other node does not take over. Then the module"
                        + " starts again here.";
        assertThat(told("tcp.db=down"))
                .contains(
                        "The module stops here and the other node takes over. Then the module"
                                + " starts again here.");
        failover = false;
        assertThat(told("tcp.db=down")).contains(stays);
        failover = true;
        peer = DisplayState.PEER_UNKNOWN;
        assertThat(told("tcp.db=down")).contains(stays);
        state = SECOND;
        assertThat(told("tcp.db=down"))
                .contains(
                        "The module stops here; the application keeps running on the other node. Then"
                                + " the module starts again here.");
    }

    @Test
    void past_the_limit_the_module_stops() {
        used = 3;
        assertThat(told("tcp.web=down"))
                .contains(
                        "That would be more than the 3 automatic actions that maxloop allows"
                                + " within 24 h: the module stops instead, and stays stopped.")
                .noneMatch(line -> line.startsWith("The scripts"));
    }

    @Test
    void a_server_may_reboot() {
        limit = new LoopLimit(3, Duration.ofHours(24), true);
        assertThat(told("tcp.db=down"))
                .contains("automatic_reboot is on: the server reboots instead.");
    }

    @Test
    void too_short_a_time_changes_nothing() {
        assertThat(told(Duration.ofSeconds(10), "ping.router=down"))
                .containsExactly(
                        "The rule w is true. It acts when that has lasted 15 s: nothing happens"
                                + " within 10 s.");
        assertThat(told(Duration.ofSeconds(20), "ping.router=down"))
                .startsWith("After 15 s: Action wait from failover rule w.");
    }

    @Test
    void a_rule_that_is_only_half_true_is_explained() {
        assertThat(told("custom.x=down"))
                .containsExactly(
                        "No failover rule acts.",
                        "The rule x is not true: custom.x == down && custom.y == down.");
        current.put("custom.y", "down");
        assertThat(told("custom.x=down")).contains("The two nodes exchange their roles.");
        peer = DisplayState.PEER_UNKNOWN;
        assertThat(told("custom.x=down"))
                .contains("It is refused: a swap needs a primary and a secondary, both Ready.");
    }

    @Test
    void a_waiting_module_may_wake_up() {
        state = new DisplayState(ModuleState.WAIT, Substate.NotReady);
        current.put("ping.router", "down");
        assertThat(told("ping.router=up"))
                .startsWith(
                        "At once: Action wakeup from failover rule Implicit_wakeup.",
                        "Why: no wait rule is true.",
                        "The start continues.");
    }

    @Test
    void a_start_waits_for_a_first_value() {
        checkersOn = true;
        state = new DisplayState(ModuleState.WAIT, Substate.Transient);
        assertThat(told("ping.router=init"))
                .startsWith(
                        "The start waits for the first value of ping.router: the rule w needs it.");
        assertThat(told("ping.router=down"))
                .startsWith("At once: Action wait from failover rule w.")
                .contains("The start stays in WAIT until no wait rule is true.");
    }

    @Test
    void what_the_module_follows_by_itself_is_not_told() {
        assertThat(told("heartbeat.default=down"))
                .containsExactly(
                        "No failover rule acts.",
                        "What the module does about heartbeat.default without a rule is not"
                                + " simulated.");
    }

    private List<String> told(String... supposed) {
        return told(null, supposed);
    }

    private List<String> told(@Nullable Duration after, String... supposed) {
        Map<ResourcePattern, String> values = new LinkedHashMap<>();
        for (String each : supposed) {
            String[] parts = each.split("=", 2);
            values.put(ResourcePattern.parse(parts[0]), parts[1]);
        }
        List<Rule> rules =
                RuleParser.parse(RULES).statements().stream()
                        .map(placed -> (Rule) placed.statement())
                        .toList();
        return WhatIf.tell(
                new RuleSet(rules, List.of(), Set.of(), RuleSet.PERIOD, RuleSet.HANDLE_TIME),
                new WhatIf.Module(
                        state, peer, failover, checkersOn, new LoopCounter(0, used, 0), limit, 100),
                Resources.of(current, Map.of()),
                values,
                after);
    }

    private static DisplayState ready(ModuleState state) {
        return new DisplayState(state, Substate.Ready);
    }
}
