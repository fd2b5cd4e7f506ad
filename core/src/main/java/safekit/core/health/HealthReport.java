package safekit.core.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.core.health.CheckResult.Level;
import safekit.core.status.Matter;

/**
 * The output of {@code safekit healthcheck}, as text and as JSON (docs/manual/healthcheck.md).
 *
 * @param self the node that was asked
 */
public record HealthReport(String self, List<ModuleHealth> modules) {
    public HealthReport {
        modules = List.copyOf(modules);
    }

    /** 1 if there is an error; warnings do not count. */
    public int exitCode() {
        return count(Level.ERROR) > 0 ? 1 : 0;
    }

    private long count(Level level) {
        return results().filter(result -> result.level() == level).count();
    }

    private Stream<CheckResult> results() {
        return modules.stream().flatMap(module -> module.results().stream());
    }

    /** One line for each result, followed by the indented remedy. */
    public List<String> text() {
        if (modules.isEmpty()) {
            return List.of("No module is configured on this node.");
        }
        var lines = new ArrayList<String>();
        for (ModuleHealth module : modules) {
            String nodes = String.join(", ", module.nodes().stream().map(NodeFacts::node).toList());
            lines.add("[TEST] Module %s on %s".formatted(module.module(), nodes));
            module.results().forEach(result -> lines.addAll(text(result)));
            lines.add("");
        }
        lines.add(
                plural(count(Level.ERROR), "error")
                        + ", "
                        + plural(count(Level.WARN), "warning")
                        + ".");
        return lines.stream().map(line -> line.replaceAll("\\p{Cc}", "?")).toList();
    }

    private List<String> text(CheckResult result) {
        var lines = new ArrayList<>(List.of("[%s] %s.".formatted(result.level(), result.what())));
        if (!result.remedy().isEmpty()) {
            lines.add("  " + result.remedy());
        }
        for (Matter.Step step : result.steps()) {
            if (!step.when().isEmpty()) {
                lines.add("  " + step.when() + ":");
            }
            boolean here = step.node().isEmpty() || step.node().equals(self);
            lines.add("    " + (here ? "here" : "on " + step.node()) + ":  " + step.command());
        }
        return lines;
    }

    private static String plural(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** One object on one line. Members may be added, but none is changed or removed. */
    public String json() {
        Level worst = results().map(CheckResult::level).max(Level::compareTo).orElse(Level.OK);
        String results =
                modules.stream()
                        .flatMap(each -> each.results().stream().map(r -> json(each.module(), r)))
                        .collect(Collectors.joining(","));
        return "{\"level\":%s,\"exit\":%s,\"node\":%s,\"results\":[%s]}"
                .formatted(string(worst), exitCode(), string(self), results);
    }

    private static String json(String module, CheckResult result) {
        return ("{\"level\":%s,\"module\":%s,\"check\":%s,\"node\":%s,\"what\":%s,\"remedy\":%s,"
                        + "\"steps\":[%s]}")
                .formatted(
                        string(result.level()),
                        string(module),
                        string(result.check().word()),
                        string(result.node()),
                        string(result.what()),
                        string(result.remedy()),
                        result.steps().stream()
                                .map(HealthReport::json)
                                .collect(Collectors.joining(",")));
    }

    private static String json(Matter.Step step) {
        return "{\"when\":%s,\"node\":%s,\"command\":%s}"
                .formatted(string(step.when()), string(step.node()), string(step.command()));
    }

    private static String string(Level level) {
        return string(level.name().toLowerCase(Locale.ROOT));
    }

    private static String string(String value) {
        var text = new StringBuilder("\"");
        for (int i = 0; i < value.length(); i++) {
            char each = value.charAt(i);
            if (each < ' ') {
                text.append(String.format(Locale.ROOT, "\\u%04x", (int) each));
            } else {
                text.append(each == '"' || each == '\\' ? "\\" : "").append(each);
            }
        }
        return text.append('"').toString();
    }
}
