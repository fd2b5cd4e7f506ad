package safekit.api.replica;

import java.util.List;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * What a replica has stored.
 *
 * @param points the times of the recovery points, the newest first
 * @param kept those that do not expire
 * @param marks the latest restores and moves
 */
public record ReplicaStore(
        String path,
        long totalBytes,
        long freeBytes,
        List<String> points,
        List<String> kept,
        List<Mark> marks)
        implements Result {
    /**
     * @param kind {@code restore}, {@code promotion}, {@code failback}, or {@code takeover} beside
     *     a promotion without a primary
     */
    public record Mark(String kind, String time) {
        public static final String TAKEOVER = "takeover";
    }

    @Override
    public void print(Printer out) {
        out.line(
                "Store        %s, %d of %d MiB free"
                        .formatted(path, freeBytes >> 20, totalBytes >> 20));
        if (!kept.isEmpty()) {
            out.line("Kept         " + String.join(", ", kept));
        }
        out.line("");
        out.line(points.isEmpty() ? "There is no recovery point yet." : "Recovery points, in UTC:");
        points.forEach(out::line);
    }
}
