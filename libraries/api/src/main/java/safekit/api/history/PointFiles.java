package safekit.api.history;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * The files of a directory in a recovery point, or those that have changed since.
 *
 * @param point its time
 * @param truncated whether there are more than {@link #MAX_FILES}
 */
public record PointFiles(String point, List<Item> files, boolean truncated) implements Result {
    public static final int MAX_FILES = 5000;

    /**
     * A file as the point has it. An added one is shown as it is now.
     *
     * @param path as the application knows it
     * @param type {@code file}, {@code directory}, {@code link} or {@code other}
     * @param change "added", "changed" or "deleted"; null in a directory's listing
     */
    public record Item(
            String path, String type, long bytes, String modified, @Nullable String change) {
        public Item with(String other) {
            return new Item(path, type, bytes, modified, other);
        }
    }

    @Override
    public void print(Printer out) {
        for (Item each : files) {
            boolean isDirectory = each.type.equals("directory");
            out.line(
                    "%s%s %12s  %s%s"
                            .formatted(
                                    each.change == null ? "" : "%-8s ".formatted(each.change),
                                    each.modified,
                                    each.type.equals("file") ? each.bytes : each.type,
                                    each.path.replaceAll("\\p{Cc}", "?"),
                                    isDirectory ? "/" : ""));
        }
        if (files.isEmpty() || truncated) {
            out.errorLine(
                    truncated
                            ? "Only the first %d files are shown. Name a directory with --path."
                                    .formatted(MAX_FILES)
                            : "There are no such files in the recovery point of %s."
                                    .formatted(point));
        }
    }
}
