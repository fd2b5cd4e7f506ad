package safekit.core.diagnostics.health;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Records;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.diagnostics.status.Condition;

/**
 * Converts facts to and from the lines that nodes exchange: a keyword and fields, separated by tabs
 * (docs/protocol/orders.md). A reader skips unknown keywords and additional fields, so later
 * versions can add both.
 */
public final class FactCodec {
    private static final Map<Class<? extends Fact>, String> KEYWORDS =
            Map.ofEntries(
                    Map.entry(Fact.State.class, "state"),
                    Map.entry(Fact.Reported.class, "problem"),
                    Map.entry(Fact.Risk.class, "risk"),
                    Map.entry(Fact.StartObstacle.class, "obstacle"),
                    Map.entry(Fact.Volume.class, "volume"),
                    Map.entry(Fact.Unmounted.class, "unmounted"),
                    Map.entry(Fact.Contents.class, "contents"),
                    Map.entry(Fact.Owner.class, "owner"),
                    Map.entry(Fact.Account.class, "account"),
                    Map.entry(Fact.Unit.class, "unit"),
                    Map.entry(Fact.StartFile.class, "startfile"),
                    Map.entry(Fact.InstalledPackage.class, "package"),
                    Map.entry(Fact.BrokenPackage.class, "brokenpackage"),
                    Map.entry(Fact.ConfigFile.class, "file"),
                    Map.entry(Fact.LeftBehind.class, "leftbehind"),
                    Map.entry(Fact.Link.class, "link"),
                    Map.entry(Fact.Disk.class, "disk"),
                    Map.entry(Fact.Listener.class, "listener"),
                    Map.entry(Fact.ClosedPorts.class, "closedports"),
                    Map.entry(Fact.Port.class, "port"),
                    Map.entry(Fact.Heartbeat.class, "heartbeat"),
                    Map.entry(Fact.Clock.class, "clock"),
                    Map.entry(Fact.Gap.class, "gap"),
                    Map.entry(Fact.NoAnswer.class, "noanswer"));

    private FactCodec() {}

    public static String print(Fact fact) {
        return Records.components((Record) fact).stream()
                .map(FactCodec::printField)
                .map(field -> field.replace("%", "%25").replace("\t", "%09"))
                .map(field -> field.replace("\n", "%0A").replace("\r", "%0D"))
                .collect(Collectors.joining("\t", KEYWORDS.get(fact.getClass()) + "\t", ""));
    }

    private static String printField(Object value) {
        return switch (value) {
            case Condition condition -> condition.print();
            case Problem problem -> ProblemCodec.print(problem);
            default -> value.toString();
        };
    }

    /** Reads the facts among these lines. */
    public static List<Fact> parse(String text) {
        return text.lines().map(FactCodec::parseLine).filter(Objects::nonNull).toList();
    }

    private static @Nullable Fact parseLine(String line) {
        String[] words = line.split("\t", -1);
        for (var keyword : KEYWORDS.entrySet()) {
            if (keyword.getValue().equals(words[0])) {
                return Records.parse(
                        keyword.getKey(),
                        (i, type) -> i + 1 < words.length ? parseField(type, words[i + 1]) : null);
            }
        }
        return null;
    }

    private static @Nullable Object parseField(Class<?> type, String field) {
        String text =
                field.replace("%09", "\t")
                        .replace("%0A", "\n")
                        .replace("%0D", "\r")
                        .replace("%25", "%");
        if (type == Condition.class) {
            return Condition.parse(text);
        }
        return type == Problem.class ? ProblemCodec.parse(text) : Records.parseValue(type, text);
    }
}
