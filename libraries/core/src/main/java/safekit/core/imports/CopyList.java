package safekit.core.imports;

import java.util.List;

/**
 * What a survey has decided.
 *
 * @param paths the files and directories to copy. No mount below them is entered
 * @param units the units that stop for the last pass
 * @param bytes for the progress; 0 if the files were not measured
 */
public record CopyList(List<String> paths, List<String> excluded, List<String> units, long bytes) {
    /** rsync and find take a path with wildcards for a pattern. */
    public static String asPattern(String path) {
        return path.matches("(?s).*[\\[\\]*?].*")
                ? path.replaceAll("[\\[\\]*?\\\\]", "\\\\$0")
                : path;
    }

    /** The text of a file with these lines. */
    public static String text(List<String> lines) {
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }

    /** Whether a path is one of these directories, or lies in one. */
    static boolean isBelow(String path, List<String> directories) {
        return directories.stream().anyMatch(each -> (path + "/").startsWith(each + "/"));
    }
}
