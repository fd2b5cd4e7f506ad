package safekit.api.monitoring;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.status.ApplicationReport;

/**
 * The server or container engine of a module that has the script {@code report}, on one node.
 *
 * @param active whether this node runs the application
 * @param report null if it does not, or if the script has not answered, as during a reboot
 * @param images those that are mounted on this node
 */
public record WorkloadState(
        boolean active, @Nullable ApplicationReport report, List<ImageSpace> images) {
    /** The file system in the image of a replicated directory. */
    public record ImageSpace(String directory, long sizeBytes, long freeBytes) {}

    List<String> lines(String module, String node) {
        if (!active) {
            return List.of("The application of %s does not run on %s.".formatted(module, node));
        }
        var lines = new ArrayList<String>();
        if (report == null) {
            lines.add(
                    "The application on %s does not report its state. It may be starting."
                            .formatted(node));
        } else {
            lines.addAll(describe(report, node));
        }
        for (ImageSpace each : images) {
            lines.add(
                    "Image of %s: %s free of %s."
                            .formatted(
                                    each.directory(),
                                    size(each.freeBytes()),
                                    size(each.sizeBytes())));
        }
        return lines;
    }

    private static List<String> describe(ApplicationReport report, String node) {
        var lines = new ArrayList<String>();
        if (!report.system().isEmpty()) {
            lines.add(
                    report.hasPartlyFailed()
                            ? "The server on %s runs only in part.".formatted(node)
                            : "The server on %s is %s.".formatted(node, report.system()));
            lines.addAll(describe(report.usage()));
        } else if (report.containers().isEmpty()) {
            lines.add("The engine on %s reports no containers.".formatted(node));
        }
        lines.addAll(
                table(
                        List.of("UNIT", "STATE", "DESCRIPTION"),
                        report.units().stream()
                                .map(each ->
                                        List.of(each.name(), each.state(), each.description()))));
        lines.addAll(
                table(
                        List.of("CONTAINER ON " + node, "STATE", "HEALTH", "IMAGE", "PROJECT"),
                        report.containers().stream()
                                .map(each ->
                                        List.of(
                                                each.name(),
                                                each.state(),
                                                each.health(),
                                                each.image(),
                                                each.project()))));
        lines.addAll(
                table(
                        List.of("CLOSED PORT", "STOPPED"),
                        report.ports().stream()
                                .map(each -> List.of("" + each.port(), each.unit()))));
        lines.addAll(
                table(
                        List.of("LOST PORT", "UNIT"),
                        report.lost().stream().map(each -> List.of(each.port(), each.unit()))));
        lines.addAll(
                table(
                        List.of("NOT REPLICATED", "CONTAINER"),
                        report.unreplicated().stream()
                                .map(each -> List.of(each.path(), each.container()))));
        if (report.omitted() > 0) {
            lines.add("Further entries that are not shown: %d.".formatted(report.omitted()));
        }
        return lines;
    }

    private static List<String> describe(ApplicationReport.@Nullable Usage usage) {
        if (usage == null) {
            return List.of();
        }
        var lines = new ArrayList<String>();
        if (usage.memoryBytes() > 0) {
            long limit = usage.memoryLimitBytes();
            lines.add(
                    "Memory: "
                            + size(usage.memoryBytes())
                            + (limit > 0 ? " of " + size(limit) : "")
                            + ".");
        }
        String limit = usage.milliCpuLimit() > 0 ? " of " + cpus(usage.milliCpuLimit()) : "";
        lines.add("CPUs in use: " + cpus(usage.milliCpus()) + limit + ".");
        return lines;
    }

    private static String cpus(long thousandths) {
        return String.format(Locale.ROOT, "%.2f", thousandths / 1000.0);
    }

    /** Empty without rows. */
    private static List<String> table(List<String> titles, Stream<List<String>> body) {
        List<List<String>> rows = Stream.concat(Stream.of(titles), body).toList();
        if (rows.size() == 1) {
            return List.of();
        }
        var format = new StringBuilder();
        IntStream.range(0, titles.size())
                .map(column ->
                        rows.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow())
                .forEach(width -> format.append("%-").append(width + 2).append('s'));
        return rows.stream()
                .map(row -> row.stream().map(cell -> cell.isEmpty() ? "-" : cell).toArray())
                .map(cells -> format.toString().formatted(cells).stripTrailing())
                .toList();
    }

    private static String size(long bytes) {
        return bytes < 1L << 30
                ? (bytes >> 20) + " MiB"
                : String.format(Locale.ROOT, "%.1f GiB", bytes / (double) (1L << 30));
    }
}
