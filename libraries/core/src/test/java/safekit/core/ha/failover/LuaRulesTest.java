package safekit.core.ha.failover;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules in Lua, as docs/manual/failover-rules.md explains them, with ordinary Lua around them. */
class LuaRulesTest {
    @Test
    void if_then_and_disable_give_statements() {
        assertThat(
                        said(
                                """
                                --Lua Rules
                                Rules = Rules +
                                { label=if_then("custom.a","down",Action.stopstart),_group="checker" }
                                Rules.disable("ip_failure")
                                """))
                .isEqualTo(
                        """
                        28 checker label: if (custom.a == down) then stopstart();
                        99 disable ip_failure;
                        """);
    }

    @Test
    void rules_keep_the_order_in_which_they_are_written() {
        assertThat(
                        said(
                                """
                                Rules = Rules + {
                                  zebra=if_then("tcp.?","down",Action.wait),
                                  apple=if_then("remote.tcp.*","unknown",Action.swap),
                                  ["t_10.0.0.1"]=if_then("tcp.10.0.0.1","init",Action.restart) }
                                """))
                .containsSubsequence("zebra", "apple: if (remote.tcp.* == unknown)", "t_10.0.0.1");
    }

    @Test
    void ordinary_lua_may_make_rules() {
        assertThat(
                        said(
                                """
                                local function rule(name)
                                  return if_then("custom." .. name:lower(), "down", Action.stop)
                                end
                                for i, name in ipairs({"A", "B"}) do
                                  if i ~= 1 then
                                    Rules = Rules + {[string.format("c%d", i)]=rule(name)}
                                  end
                                end
                                """))
                .endsWith("c2: if (custom.b == down) then stop();\n");
    }

    @Test
    void warns_of_a_rule_that_gets_lost() {
        RuleText result =
                LuaRules.run(
                        """
                        Rules = Rules + {
                          a=if_then("tcp.a","down",Action.stop),
                          a=if_then("tcp.b","down",Action.stop)}
                        """);
        assertThat(result.statements()).hasSize(1);
        assertThat(result.problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.refused()).isFalse());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '`',
            value = {
                "Rules = Rules + {a=if_then('tcp.a','dwon',Action.stop)}~found the state dwon",
                "Rules = Rules + {a=if_then('tcp','down',Action.stop)}~found the resource tcp",
                "Rules = Rules + {a=if_then('tcp.a','down',Action.start)}~found the action [nil]",
                "Rules = Rules + {a=if_then('tcp.a','down')}~has 3 arguments",
                "Rules = Rules + {if_then('tcp.a','down',Action.stop)}~expected label=if_then",
                "Rules = Rules + {a='stop'}~found a=stop in a table of rules",
                "Rules = Rules + {['a b']=if_then('tcp.a','down',Action.stop)}~found 'a b'",
                "Rules = Rules + {_group='chekcer'}~found _group=chekcer",
                "Rules = Rules + 1~found 1 after Rules +",
                "Rules.enable('a')~attempt to call",
                "Rules.disable()~has one argument",
                "Rules.disable('a b')~found 'a b'",
                "Rules = ~unexpected symbol",
                "x = 'a~unfinished string",
                "error('no')~no",
                "print('a')~print is not available here",
                "load('x = 1')()~load is not available here",
                "dofile('/etc/passwd')~dofile is not available here",
                "io.open('/etc/passwd')~attempt to index",
                "os.exit(1)~attempt to index",
                "require('x')~attempt to call",
                "package.loaded.x = 1~attempt to index",
                "debug.sethook()~attempt to index",
                "luajava.bindClass('java.lang.System')~attempt to index",
                "coroutine.create(print)~attempt to index",
                "x = math.random()~math.random is not available here",
                "x = ('a'):find('.-.-.-b')~string.find is not available here",
            })
    void refuses_in_words(String line, String reason) {
        RuleText result = LuaRules.run("--Lua Rules\n\n  " + line);
        assertThat(result.problems()).hasSize(1);
        assertThat(result.problems().getFirst().refused()).isTrue();
        assertThat(result.problems().getFirst().what()).contains(reason);
        assertThat(result.problems().getFirst().offset()).isEqualTo(15);
    }

    /** Each of these texts would run for ever, or take all memory. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "while true do end",
                "while true do pcall(function() while true do end end) end",
                "local s = 'x' while true do s = s .. s end",
                "local s = ('x'):rep(1e9)",
                "local s = string.rep('x', 2^31 - 1, 'y')",
                "local s = string.rep('', 1e9, 'yyyyyyyyyy')",
                "local t = {} for i = 1, 1e9 do t[i] = ('x'):rep(9000) end",
                "local t = {} while true do t[#t + 1] = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10} end",
                "local t = {} while true do table.insert(t, 1, 'x') end",
                "local t = setmetatable({}, {__index = function() return 'x' end})"
                        + " local s = table.concat(t, ',', 1, 2^31 - 1)",
                "local t = {table.unpack({}, 1, 1e8)}",
                "local function f(...) return f(1, ...) end f()",
                "local function f() return 1 + f() end f()",
                "local t = setmetatable({}, {}) getmetatable(t).__index = function(_, k)"
                        + " return t[k .. 'x'] end local x = t.a",
                "while true do Rules = Rules + {a=if_then('tcp.a', 'down', Action.stop)} end",
                "while true do Rules.disable('a') end",
                "table.sort({3, 2, 1}, function() while true do end end)",
                "for i = 1, 1e9 do local s = string.format('%99.99f', 1e300) end",
            })
    void ends_what_does_not_end(String text) {
        RuleText result = LuaRules.run(text);
        assertThat(result.problems()).anyMatch(RuleText.Problem::refused);
    }

    @Test
    void one_section_leaves_nothing_to_the_next() {
        assertThat(LuaRules.run("getmetatable('').__index = nil").problems()).isNotEmpty();
        assertThat(LuaRules.run("string.lower = nil tostring = nil").problems()).isEmpty();
        assertThat(LuaRules.run("x = ('A'):lower() .. tostring({})").problems()).isEmpty();
    }

    private static String said(String text) {
        RuleText result = LuaRules.run(text);
        assertThat(result.problems()).isEmpty();
        StringBuilder all = new StringBuilder();
        for (RuleText.Placed placed : result.statements()) {
            all.append(placed.offset()).append(' ').append(placed.statement().text()).append('\n');
        }
        return all.toString();
    }
}
