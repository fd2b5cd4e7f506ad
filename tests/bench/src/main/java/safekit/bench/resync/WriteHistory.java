package safekit.bench.resync;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import safekit.bench.job.SteadyWrites;

/** How many writes {@link SteadyWrites} had made at each time. */
final class WriteHistory {
    private final NavigableMap<LocalDateTime, Long> writes = new TreeMap<>();

    WriteHistory(List<String> output) {
        for (String line : output) {
            if (!line.equals(SteadyWrites.END)) {
                String[] words = line.split(" ", 2);
                writes.put(LocalDateTime.parse(words[0]), Long.parseLong(words[1]));
            }
        }
    }

    /** The mean number of writes per second between the two reports that enclose this period. */
    double rate(LocalDateTime from, LocalDateTime to) {
        Map.Entry<LocalDateTime, Long> first = writes.floorEntry(from);
        Map.Entry<LocalDateTime, Long> last = writes.ceilingEntry(to);
        if (first == null || last == null) {
            throw new AssertionError("the application did not run from " + from + " to " + to);
        }
        double seconds = Duration.between(first.getKey(), last.getKey()).toNanos() / 1e9;
        return (last.getValue() - first.getValue()) / seconds;
    }
}
