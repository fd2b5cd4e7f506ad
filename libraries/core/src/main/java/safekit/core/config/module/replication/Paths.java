package safekit.core.config.module.replication;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Compares and cleans paths as text, without looking at a file system. */
public final class Paths {
    private Paths() {}

    /** The path without empty parts, {@code .} parts and a slash at its end. */
    public static String normal(String path) {
        List<String> parts = new ArrayList<>();
        for (String part : path.split("/", -1)) {
            if (!part.isEmpty() && !part.equals(".")) {
                parts.add(part);
            }
        }
        return (path.startsWith("/") ? "/" : "") + String.join("/", parts);
    }

    /** Whether a part of the path is {@code ..}. */
    static boolean climbs(String path) {
        return List.of(path.split("/", -1)).contains("..");
    }

    /**
     * Whether the inner path is the outer one or lies below it. Both must be absolute and clean.
     */
    public static boolean contains(String outer, String inner) {
        return withSlash(inner).startsWith(withSlash(outer));
    }

    /** Whether one of these trees {@link #contains} the path. */
    public static boolean isInAny(String path, Collection<String> trees) {
        return trees.stream().anyMatch(tree -> contains(tree, path));
    }

    /** Whether the tree {@link #contains} one of these paths. */
    public static boolean containsAny(String tree, Collection<String> paths) {
        return paths.stream().anyMatch(path -> contains(tree, path));
    }

    public static String withSlash(String path) {
        return path.endsWith("/") ? path : path + "/";
    }
}
