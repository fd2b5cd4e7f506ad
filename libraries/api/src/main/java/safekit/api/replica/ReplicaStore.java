package safekit.api.replica;

import java.util.List;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * What a replica has stored.
 *
 * @param points the times of the recovery points, the newest first
 */
public record ReplicaStore(String path, long totalBytes, long freeBytes, List<String> points)
        implements Result {
    @Override
    public void print(Printer out) {
        out.line(
                "Store        %s, %d of %d MiB free"
                        .formatted(path, freeBytes >> 20, totalBytes >> 20));
        out.line("");
        out.line(points.isEmpty() ? "There is no recovery point yet." : "Recovery points, in UTC:");
        points.forEach(out::line);
    }
}
