package safekit.api.monitoring;

import java.util.List;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * How busy a node is.
 *
 * @param loadPercent the load average of the last minute, relative to the number of CPUs
 */
public record NodeUsage(
        int cpus, long loadPercent, long memoryBytes, long availableMemoryBytes, List<Disk> disks)
        implements Result {
    /** A local file system. */
    public record Disk(String mountPoint, long bytes, long availableBytes) {}

    @Override
    public void print(Printer out) {
        out.line("Load: %d %% of %d CPUs".formatted(loadPercent, cpus));
        out.line(
                "Memory: %d of %d MiB available"
                        .formatted(availableMemoryBytes >> 20, memoryBytes >> 20));
        disks.forEach(each ->
                out.line(
                        "Disk %s: %d of %d MiB available"
                                .formatted(
                                        each.mountPoint(),
                                        each.availableBytes() >> 20,
                                        each.bytes() >> 20)));
    }
}
