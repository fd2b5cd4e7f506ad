package safekit.api.monitoring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * The services of a module on one node, in their start order.
 *
 * @param workload null unless the module runs a whole server or container engine
 */
public record ServiceList(
        String module, String node, List<Service> services, @Nullable WorkloadState workload)
        implements Result {
    /**
     * @param state as systemd reports it
     * @param helper whether clients are served without it
     * @param checks the value of each of its checkers, by their resources
     * @param restarts since the module has started it on this node, at most 999
     */
    public record Service(
            String name,
            boolean running,
            String state,
            boolean helper,
            Map<String, String> checks,
            int restarts) {
        private String describeChecks() {
            return checks.isEmpty()
                    ? "-"
                    : checks.entrySet().stream()
                            .map(each -> each.getKey() + " " + each.getValue())
                            .collect(Collectors.joining(", "));
        }

        private String label() {
            return helper ? name + " (helper)" : name;
        }
    }

    @Override
    public void print(Printer out) {
        if (services.isEmpty() && workload == null) {
            out.line(module + " runs no systemd services.");
        }
        table().forEach(out::line);
    }

    List<String> table() {
        var lines = new ArrayList<>(serviceTable());
        if (workload != null) {
            if (!lines.isEmpty()) {
                lines.add("");
            }
            lines.addAll(workload.lines(module, node));
        }
        return lines;
    }

    private List<String> serviceTable() {
        if (services.isEmpty()) {
            return List.of();
        }
        String title = "SERVICE ON " + node;
        String row =
                "%-"
                        + width(title, Service::label)
                        + "s  %-"
                        + width("STATE", Service::state)
                        + "s  %-8s  %s";
        var lines = new ArrayList<>(List.of(row.formatted(title, "STATE", "RESTARTS", "CHECKS")));
        services.forEach(each ->
                lines.add(
                        row.formatted(
                                each.label(),
                                each.state(),
                                each.restarts(),
                                each.describeChecks())));
        lines.add(
                "Logs: safekit -H %s log application -m %s --service NAME".formatted(node, module));
        return lines;
    }

    private int width(String title, Function<Service, String> column) {
        return services.stream()
                .map(column)
                .mapToInt(String::length)
                .reduce(title.length(), Math::max);
    }
}
