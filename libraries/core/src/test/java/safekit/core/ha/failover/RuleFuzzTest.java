package safekit.core.ha.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import safekit.core.config.Mutation;

/**
 * Reads random rules. No text crashes or hangs the parser, and one that is accepted means what it
 * says. {@code -Dfuzz.rules} is the number of texts; {@code make soak} takes 1,000,000. A failure
 * names its seed.
 */
class RuleFuzzTest {
    private static final int TEXTS = Integer.getInteger("fuzz.rules", 5_000);

    /**
     * Words that the printed rule may have or lack, because they are understood without being
     * written.
     */
    private static final List<String> IMPLIED = List.of("up", "local");

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_*?-]+|;");

    private static final Pattern COMMENT = Pattern.compile("/\\*.*?\\*/", Pattern.DOTALL);
    private static final Pattern NO_WORDS =
            Pattern.compile("\"[^\"\n]*\"|" + COMMENT.pattern(), Pattern.DOTALL);
    private static final List<String> LUA =
            List.of(
                    """
                    --Lua Rules
                    Rules = Rules +
                    { custom_failure=if_then("custom.AppChecker","down",Action.stopstart),_group="checker"}
                    Rules.disable("ip_failure")
                    """,
                    """
                    --Lua Rules
                    local names = {"a", "b", "c"}
                    for i, name in ipairs(names) do
                      if i ~= 2 then
                        Rules = Rules + {["r" .. i]=if_then("tcp." .. name:upper(), "down", Action.wait)}
                      end
                    end
                    local function f(n) if n == 0 then return {} end return {f(n - 1)} end
                    table.sort(names, function(a, b) return a > b end) f(3)
                    """);

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void valid_texts_are_accepted_and_read_back() {
        for (long seed = 0; seed < TEXTS; seed++) {
            String text = new RandomRules(seed).text();
            RuleText rules = RuleParser.parse(text);
            assertThat(rules.problems()).as("seed %d: %s", seed, text).isEmpty();
            assertMeant(text, rules, seed);
        }
    }

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void damaged_texts_are_refused_or_mean_what_they_say() {
        int accepted = 0;
        for (long seed = 0; seed < TEXTS; seed++) {
            String text = new Mutation(seed).of(new RandomRules(seed).text());
            RuleText rules = RuleParser.parse(text);
            if (rules.problems().isEmpty()) {
                accepted++;
                assertMeant(text, rules, seed);
            }
        }
        assertThat(accepted).isBetween(TEXTS / 100, TEXTS / 2);
    }

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void random_characters_are_refused() {
        String alphabet = "ab.:;(){}!=&|?*/\"'\\ \n\0\u00e9\ud83d<>-_,0up";
        for (long seed = 0; seed < TEXTS; seed++) {
            Random random = new Random(seed);
            StringBuilder text = new StringBuilder();
            for (int length = random.nextInt(80); length > 0; length--) {
                text.append(alphabet.charAt(random.nextInt(alphabet.length())));
            }
            RuleText rules = RuleParser.parse(text.toString());
            boolean blank = COMMENT.matcher(text).replaceAll("").isBlank();
            assertThat(rules.problems().isEmpty()).as("seed %d: %s", seed, text).isEqualTo(blank);
        }
    }

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void damaged_lua_ends_and_says_the_same_each_time() {
        int accepted = 0;
        for (long seed = 0; seed < TEXTS / 3; seed++) {
            String text = new Mutation(seed).of(LUA.get((int) (seed % LUA.size())));
            RuleText rules = LuaRules.run(text);
            if (rules.problems().isEmpty()) {
                accepted++;
                assertThat(LuaRules.run(text)).as("seed %d: %s", seed, text).isEqualTo(rules);
                assertThat(read(printed(rules)))
                        .as("seed %d: %s", seed, text)
                        .isEqualTo(said(rules));
            }
        }
        assertThat(accepted).isPositive();
    }

    /**
     * Checks that the printed rules read back as the same rules, and have all words of the text and
     * no others.
     */
    private static void assertMeant(String text, RuleText rules, long seed) {
        String printed = printed(rules);
        assertThat(read(printed)).as("seed %d: %s", seed, text).isEqualTo(said(rules));
        assertThat(words(printed)).as("seed %d: %s", seed, text).isEqualTo(words(text));
    }

    private static List<String> words(String text) {
        List<String> words =
                WORD.matcher(NO_WORDS.matcher(text).replaceAll(" "))
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.toCollection(ArrayList::new));
        words.removeIf(IMPLIED::contains);
        words.sort(null);
        return words;
    }

    private static List<Statement> read(String text) {
        RuleText rules = RuleParser.parse(text);
        assertThat(rules.problems()).as(text).isEmpty();
        return said(rules);
    }

    private static List<Statement> said(RuleText rules) {
        return rules.statements().stream().map(RuleText.Placed::statement).toList();
    }

    private static String printed(RuleText rules) {
        return said(rules).stream().map(Statement::text).collect(Collectors.joining("\n"));
    }
}
