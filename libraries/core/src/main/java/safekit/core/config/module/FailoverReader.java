package safekit.core.config.module;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import safekit.core.config.DurationUnit;
import safekit.core.config.Position;
import safekit.core.config.Spelling;
import safekit.core.config.xml.ElementReader;
import safekit.core.config.xml.Source;
import safekit.core.config.xml.XmlText;
import safekit.core.ha.failover.LuaRules;
import safekit.core.ha.failover.RuleParser;
import safekit.core.ha.failover.RuleSet;
import safekit.core.ha.failover.RuleText;

/** Reads {@code <failover>} with its rules in both languages. */
final class FailoverReader {
    private static final String LUA_MARK = "--Lua Rules";

    private FailoverReader() {}

    static Failover failover(ElementReader reader) {
        List<Failover.Line> lines = new ArrayList<>();
        reader.texts().forEach(text -> lines.addAll(section(reader, text)));
        Failover failover =
                reader.as(Failover.class)
                        .byDefault("period", RuleSet.PERIOD)
                        .byDefault("handle_time", RuleSet.HANDLE_TIME)
                        .set("lines", lines)
                        .read();
        Duration period = failover.period();
        Duration handleTime = failover.handleTime();
        if (handleTime.toMillis() % period.toMillis() != 0) {
            reader.invalid(
                    "handle_time",
                    DurationUnit.MILLISECOND.format(handleTime),
                    "a multiple of period, which is " + DurationUnit.MILLISECOND.format(period),
                    "");
        }
        return failover;
    }

    private static List<Failover.Line> section(ElementReader reader, XmlText section) {
        String text = section.text();
        RuleText rules = isLua(text) ? LuaRules.run(text) : RuleParser.parse(text);
        IntFunction<Position> positions = section.positions();
        for (RuleText.Problem problem : rules.problems()) {
            Position at = positions.apply(problem.offset());
            String what = "failover rules: " + problem.what();
            String why = problem.expected().isEmpty() ? "" : "expected: " + problem.expected();
            String hint = Spelling.hint(problem.word(), problem.known());
            if (problem.refused()) {
                reader.findings().error(at, what, why, hint);
            } else {
                reader.findings().warning(at, what, why, hint);
            }
        }
        return rules.statements().stream()
                .map(placed ->
                        new Failover.Line(
                                placed.statement(), Source.at(positions.apply(placed.offset()))))
                .toList();
    }

    /** Whether the section is Lua: its first line that is not blank says so. */
    private static boolean isLua(String text) {
        return text.stripLeading().lines().findFirst().orElse("").strip().equals(LUA_MARK);
    }
}
