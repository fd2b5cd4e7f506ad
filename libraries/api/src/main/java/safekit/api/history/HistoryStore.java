package safekit.api.history;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * What a history has stored.
 *
 * @param points the times of the recovery points, the newest first
 * @param names the newest first
 */
public record HistoryStore(
        String path, long totalBytes, long freeBytes, List<String> points, List<NamedPoint> names)
        implements Result {
    /**
     * @param point the time of its recovery point
     * @param expires null if it never does
     */
    public record NamedPoint(String name, String point, @Nullable String expires) {}

    @Override
    public void print(Printer out) {
        out.line(
                "Store        %s, %d of %d MiB free"
                        .formatted(path, freeBytes >> 20, totalBytes >> 20));
        if (!points.isEmpty()) {
            out.line("");
            out.line("Recovery points, in UTC:");
        }
        for (String time : points) {
            out.line(
                    time
                            + names.stream()
                                    .filter(each -> each.point.equals(time))
                                    .map(each ->
                                            each.expires == null
                                                    ? "  " + each.name
                                                    : "  %s (until %.10s)"
                                                            .formatted(each.name, each.expires))
                                    .collect(Collectors.joining()));
        }
    }
}
