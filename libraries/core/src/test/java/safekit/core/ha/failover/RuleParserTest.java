package safekit.core.ha.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The failover language, as docs/manual/failover-rules.md explains it. */
class RuleParserTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "a: if (tcp.a == down) then restart();~",
                "a:if(tcp.a==down)then restart();~a: if (tcp.a == down) then restart();",
                "p_testR2 : if( ping.testR2== down )then wait ( ) ;"
                        + "~p_testR2: if (ping.testR2 == down) then wait();",
                "a: /* why */ if (tcp.a) then stop();~a: if (tcp.a == up) then stop();",
                "a: if (down == local.tcp.a) then swap();~a: if (tcp.a == down) then swap();",
                "a: if (remote.intf.10.0.0.0 != up) then stopstart();~",
                "a: if (ip.2001:db8::1 == down) then stop();~",
                "t_x:if:y: if (tcp.? == unknown) then stop();~",
                "a: if (!(tcp.a == up) && ip.* == down) then stop();~",
                "a: if (!tcp.a) then stop();~a: if (!(tcp.a == up)) then stop();",
                "a: if (tcp.a || tcp.b && tcp.c) then stop();"
                        + "~a: if (tcp.a == up || tcp.b == up && tcp.c == up) then stop();",
                "a: if ((tcp.a || tcp.b) && (tcp.c)) then stop();"
                        + "~a: if ((tcp.a == up || tcp.b == up) && tcp.c == up) then stop();",
                "a: if (tcp.a && (tcp.b && tcp.c)) then stop();"
                        + "~a: if (tcp.a == up && tcp.b == up && tcp.c == up) then stop();",
                "a: if (tcp.a == tcp.b) then stop();~",
                "a: if (tcp.a != intf.?) then stop();~a: if (intf.? != tcp.a) then stop();",
                "a: if ((tcp.a == up) != (tcp.b == up)) then stop();~",
                "a: if (tcp.a == (tcp.b == up)) then stop();"
                        + "~a: if ((tcp.a == up) == (tcp.b == up)) then stop();",
                "a: if (state.local == \"ALONE Ready\") then stop();~",
                "a: if (cluster() == down) then rfs.uptodate=up;~",
                "a: if (cluster()) then rfs.uptodate = up;"
                        + "~a: if (cluster() == up) then rfs.uptodate=up;",
                "checker a: if (custom.a == down) then stop();~",
                "checker: if (custom.a == down) then stop();~",
                "disable ip_failure;~",
                "disable : if (custom.a == init) then stop();"
                        + "~disable: if (custom.a == init) then stop();",
            })
    void reads_and_prints(String text, String printed) {
        assertThat(printed(text)).isEqualTo(printed == null ? text : printed);
        assertThat(printed(printed(text))).isEqualTo(printed(text));
    }

    /** For each text: the place, what was found, what was expected. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "a if (tcp.a == down) then stop();~2 found 'if': ':' after the label a",
                "a: when (tcp.a == down) then stop();~3 found 'when': 'if'",
                "a: if tcp.a == down then stop();~6 found 'tcp.a': '('",
                "a: if (tcp.a == dwon) then stop();~16 found 'dwon': a resource as in tcp.web,"
                        + " or one of init, down, up, unknown",
                "a: if (tcp == down) then stop();~7 found 'tcp': a resource as in tcp.web,"
                        + " or one of init, down, up, unknown",
                "a: if (remote.tcp == down) then stop();~7 found 'remote.tcp': a resource as in tcp.web,"
                        + " or one of init, down, up, unknown",
                "a: if (tcp.a = down) then stop();~13 found '=': ')'",
                "a: if (tcp.a == down)) then stop();~21 found ')': 'then'",
                "a: if (tcp.a == down) stop();~22 found 'stop': 'then'",
                "a: if (tcp.a == down) then start();~27 found 'start': stop(), wait(), stopstart(),"
                        + " swap(), restart() or rfs.uptodate=up",
                "a: if (tcp.a == down) then wakeup();~27 found 'wakeup': stop(), wait(), stopstart(),"
                        + " swap(), restart() or rfs.uptodate=up",
                "a: if (tcp.a == down) then stop;~31 found ';': '('",
                "a: if (tcp.a == down) then stop()~33 the rules end: ';'",
                "a: if (tcp.a == down) then rfs.uptodate=down;~40 found 'down': 'up'",
                "a: if (tcp.a == down) then tcp.a=up;~27 found 'tcp.a': stop(), wait(), stopstart(),"
                        + " swap(), restart() or rfs.uptodate=up",
                "a: if (down) then stop();~7 found the state 'down' where a condition belongs:"
                        + " a state is compared with a resource, as in tcp.web == down",
                "a: if (up == down) then stop();~7 found the state 'up' where a condition belongs:"
                        + " a state is compared with a resource, as in tcp.web == up",
                "a: if (!tcp.a == down) then stop();~17 found the state 'down' where a condition"
                        + " belongs: a state is compared with a resource, as in tcp.web == down",
                "a: if (tcp.? == ip.*) then stop();~16 found 'ip.*': one resource, because the other"
                        + " side means many",
                "a: if () then stop();~7 found ')': a resource as in tcp.web,"
                        + " or one of init, down, up, unknown",
                "a: /* if (tcp.a) then stop();~3 found a comment without */: 'if'",
                "a: if (state.local == \"ALONE) then stop();~22 found an unterminated string:"
                        + " a resource as in tcp.web, or one of init, down, up, unknown",
                "a*b: if (tcp.a) then stop();~1 found '*': ':' after the label a",
                "disable;~7 found ';': ':' after the label disable",
                "checker a: if (custom.a) then rfs.uptodate=up;~30 found 'rfs.uptodate': stop(),"
                        + " wait(), stopstart(), swap(), restart() or rfs.uptodate=up",
            })
    void refuses_with_place_and_expectation(String text, String problem) {
        RuleText result = RuleParser.parse(text);
        assertThat(result.statements()).isEmpty();
        assertThat(result.problems())
                .singleElement()
                .extracting(each -> each.offset() + " " + each.what() + ": " + each.expected())
                .isEqualTo(problem);
    }

    @Test
    void goes_on_behind_a_rule_that_it_cannot_read() {
        RuleText result =
                RuleParser.parse(
                        "a: if (x) then stop();\nb: if (tcp.b) then stop();\nc: if (y) then stop();");
        assertThat(result.statements()).extracting(RuleText.Placed::offset).containsExactly(23);
        assertThat(result.problems()).extracting(RuleText.Problem::offset).containsExactly(7, 57);
    }

    @ParameterizedTest
    @ValueSource(strings = {"(", "!", "tcp.a && ", "tcp.a == tcp.a != "})
    void refuses_conditions_that_are_too_long(String part) {
        String text = "a: if (" + part.repeat(50_000) + "tcp.a) then stop();";
        assertThat(RuleParser.parse(text).problems()).isNotEmpty();
        assertThat(RuleParser.parse("a: if (" + part.repeat(90)).problems()).isNotEmpty();
    }

    private static String printed(String text) {
        RuleText result = RuleParser.parse(text);
        assertThat(result.problems()).isEmpty();
        return result.statements().stream()
                .map(placed -> placed.statement().text())
                .collect(Collectors.joining("\n"));
    }
}
