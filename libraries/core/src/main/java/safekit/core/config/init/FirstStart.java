package safekit.core.config.init;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The first start of a new mirror. One node is the source: its data is copied to the other one.
 *
 * @param self the node on which init runs
 * @param data what each node of the mirror has
 */
public record FirstStart(String self, SequencedMap<String, DataSummary> data) {
    private static final long COMMENT_BYTES = 64 << 10;

    /** A table of what each node has. */
    public List<String> table() {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("NODE", "FILES", "BYTES", "NEWEST CHANGE"));
        data.forEach((node, summary) -> {
            var row = new ArrayList<>(List.of(node));
            row.addAll(summary.cells());
            rows.add(row);
        });
        String format =
                "%-" + width(rows, 0) + "s  %" + width(rows, 1) + "s  %" + width(rows, 2) + "s  %s";
        return rows.stream().map(row -> String.format(Locale.ROOT, format, row.toArray())).toList();
    }

    private static int width(List<List<String>> rows, int column) {
        return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(1);
    }

    /** This node, unless it is empty and the other one has files. */
    public String defaultSource() {
        if (!of(self).isEmpty()) {
            return self;
        }
        return data.entrySet().stream()
                .filter(each -> each.getValue().files() > 0)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(self);
    }

    /** Whether another node has, or may have, more data than the default source. */
    public boolean isDefaultDoubtful() {
        String source = defaultSource();
        return data.keySet().stream()
                .filter(node -> !node.equals(source))
                .map(this::of)
                .anyMatch(other -> !other.complete() || hasMore(other, of(source)));
    }

    /** A package's configuration is often longer than an edited one, because of its comments. */
    private static boolean hasMore(DataSummary other, DataSummary source) {
        return other.bytes()
                > source.bytes()
                        + (other.files() < source.files()
                                        && other.newestChange() < source.newestChange()
                                ? COMMENT_BYTES
                                : 0);
    }

    /** What a start from this source does to the files of the other node. */
    public List<String> consequences(String source) {
        String emptySource = of(source).isEmpty() ? ", which has none" : "";
        return data.keySet().stream()
                .filter(node -> !node.equals(source) && !of(node).isEmpty())
                .map(node ->
                        "The files of %s will be saved in its quarantine, and replaced by those of %s%s."
                                .formatted(node, source, emptySource))
                .toList();
    }

    private DataSummary of(String node) {
        return data.getOrDefault(node, DataSummary.UNKNOWN);
    }
}
