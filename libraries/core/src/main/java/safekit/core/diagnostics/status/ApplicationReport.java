package safekit.core.diagnostics.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The output of a module's script {@code report} (docs/manual/templates.md). The application
 * controls that text, so it is cleaned and bounded here.
 *
 * @param system the state of a server's systemd; empty for an engine
 * @param containers those that need attention come first
 * @param omitted the number of lines that exceed the limits
 * @param usage null unless a server reports it
 */
public record ApplicationReport(
        String system,
        List<Unit> units,
        List<ClosedPort> ports,
        List<Container> containers,
        List<Unreplicated> unreplicated,
        int omitted,
        List<LostPort> lost,
        @Nullable Usage usage) {
    static final int MAX_PER_KIND = 200;

    /** Longer than any name of a unit. */
    static final int MAX_FIELD_LENGTH = 300;

    /** Takes the place of control characters and of the end of a long text. */
    private static final String GAP = "…";

    /** A unit of the server that needs attention. */
    public record Unit(String name, String state, String description) {}

    /**
     * A checked port that an administrator has closed.
     *
     * @param unit the unit or container that was stopped; may be empty
     */
    public record ClosedPort(int port, String unit) {}

    /**
     * A port that a service of the server used to have.
     *
     * @param port such as udp:53
     */
    public record LostPort(String port, String unit) {}

    /**
     * What a server takes of its node. A limit is 0 if there is none.
     *
     * @param memoryBytes 0 if the node's kernel does not count it
     * @param milliCpus in thousandths of one CPU, since the previous report
     */
    public record Usage(
            long memoryBytes, long memoryLimitBytes, long milliCpus, long milliCpuLimit) {}

    /**
     * A container of the engine.
     *
     * @param health healthy, unhealthy, starting, or empty without a check
     */
    public record Container(
            String name, String state, String health, String image, String project) {
        boolean restarts() {
            return state.equals("restarting");
        }

        /** Docker keeps the last health of a container that was stopped or paused. */
        boolean needsAttention() {
            return restarts() || (state.equals("running") && health.equals("unhealthy"));
        }
    }

    /**
     * A bind mount or Compose project outside the replicated data.
     *
     * @param replicable false if the node needs the path for itself, or root cannot trust it
     */
    public record Unreplicated(String path, String container, boolean replicable) {}

    private record Line(List<String> fields) {
        String field(int index) {
            return index < fields.size() ? clean(fields.get(index)) : "";
        }

        long number(int index) {
            return field(index).matches("\\d{1,18}") ? Long.parseLong(field(index)) : 0;
        }
    }

    /** Ignores the lines that it does not understand. */
    public static ApplicationReport parse(String output) {
        List<Line> lines =
                output.lines().map(line -> new Line(List.of(line.split("\t", -1)))).toList();
        List<Unit> units =
                read(
                        lines,
                        "unit",
                        ".+",
                        line -> new Unit(line.field(1), line.field(2), line.field(3)));
        List<ClosedPort> ports =
                read(
                        lines,
                        "port",
                        "\\d{1,5}",
                        line -> new ClosedPort(Integer.parseInt(line.field(1)), line.field(2)));
        var containers =
                new ArrayList<>(
                        read(
                                lines,
                                "container",
                                ".+",
                                line ->
                                        new Container(
                                                line.field(1),
                                                line.field(2),
                                                line.field(3),
                                                line.field(4),
                                                line.field(5))));
        containers.sort(Comparator.comparing(each -> !each.needsAttention()));
        List<Unreplicated> paths =
                read(
                        lines,
                        "unreplicated",
                        "/.*",
                        line ->
                                new Unreplicated(
                                        line.field(1), line.field(2), line.field(3).isEmpty()));
        return new ApplicationReport(
                read(lines, "system", "[a-z-]+", line -> line.field(1)).stream()
                        .findFirst()
                        .orElse(""),
                limited(units),
                limited(ports),
                limited(containers),
                limited(paths),
                Stream.of(units, ports, containers, paths)
                        .mapToInt(each -> Math.max(0, each.size() - MAX_PER_KIND))
                        .sum(),
                limited(
                        read(
                                lines,
                                "lost",
                                ".+",
                                line -> new LostPort(line.field(1), line.field(2)))),
                read(lines, "usage", "\\d+", ApplicationReport::usage).stream()
                        .findFirst()
                        .orElse(null));
    }

    private static Usage usage(Line line) {
        return new Usage(line.number(1), line.number(2), line.number(3), line.number(4));
    }

    /** Whether the server runs, but not all of its services do. */
    public boolean hasPartlyFailed() {
        return !system.isEmpty() && !(units.isEmpty() && lost.isEmpty());
    }

    /**
     * Whether the server is shutting down, when units fail and ports close for no lasting reason.
     */
    public boolean stops() {
        return system.equals("stopping");
    }

    /** Whether this field is as the script has printed it, so that a command can name it. */
    static boolean isVerbatim(String field) {
        return !field.isEmpty() && !field.contains(GAP) && !field.startsWith("-");
    }

    /**
     * @param subject the pattern of the field after the kind
     */
    private static <T> List<T> read(
            List<Line> lines, String kind, String subject, Function<Line, T> reader) {
        return lines.stream()
                .filter(line ->
                        line.fields().getFirst().equals(kind) && line.field(1).matches(subject))
                .map(reader)
                .distinct()
                .toList();
    }

    private static <T> List<T> limited(List<T> all) {
        return all.stream().limit(MAX_PER_KIND).toList();
    }

    private static String clean(String field) {
        String text =
                field.length() > MAX_FIELD_LENGTH
                        ? field.substring(0, MAX_FIELD_LENGTH) + GAP
                        : field;
        return text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}\\x{FFFD}]", GAP);
    }
}
