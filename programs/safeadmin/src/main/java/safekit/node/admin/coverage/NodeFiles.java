package safekit.node.admin.coverage;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import safekit.core.config.module.replication.Paths;
import safekit.core.replication.coverage.DataFiles;
import safekit.core.replication.coverage.UsedFiles;
import safekit.linux.mount.MountTable;

/** The places on this node's disks in which some application may keep files, whichever it is. */
public final class NodeFiles {
    private static final int MAX_PLACES = 20_000;
    private static final int MAX_ENTRIES_PER_PLACE = 50_000;
    private static final int SAMPLES = 5;

    private NodeFiles() {}

    /**
     * What a place holds, as far as it was examined.
     *
     * @param samples its newest files
     */
    public record Content(String place, long bytes, boolean complete, List<String> samples) {}

    /**
     * The highest directories that can belong to one application, and the files beside them.
     *
     * @param excluded trees that are neither a place nor a part of one
     */
    public static List<String> places(List<String> excluded) throws IOException {
        MountTable mounts = MountTable.read();
        var places = new ArrayList<String>();
        var shared = new ArrayDeque<>(List.of(Path.of("/")));
        while (!shared.isEmpty() && places.size() < MAX_PLACES) {
            for (Path path : entries(shared.remove(), MAX_PLACES)) {
                String name = path.toString();
                String inside = name + "/file";
                // A network file system may hang, so it is recognized without touching it.
                if (!CoverageMonitor.isDisk(mounts.containing(path))
                        || excluded.stream().anyMatch(each -> Paths.contains(each, name))) {
                    continue;
                }
                if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                    if (isCompared(path)) {
                        places.add(name);
                    }
                } else if (UsedFiles.isCompared(inside)) {
                    if (DataFiles.location(inside, excluded).equals(name)) {
                        places.add(name);
                    } else {
                        shared.add(path);
                    }
                }
            }
        }
        return places;
    }

    /** Breadth first, so that the limit cuts off the least telling files. */
    public static Content content(String place) throws IOException {
        MountTable mounts = MountTable.read();
        var files = new ArrayList<Map.Entry<String, Long>>();
        var queue = new ArrayDeque<>(List.of(Path.of(place)));
        int left = MAX_ENTRIES_PER_PLACE;
        long bytes = 0;
        while (!queue.isEmpty()) {
            Path path = queue.remove();
            if (!CoverageMonitor.isDisk(mounts.containing(path))) {
                continue;
            }
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                List<Path> next = entries(path, left);
                left -= next.size();
                queue.addAll(next);
            } else if (isCompared(path)) {
                bytes += path.toFile().length();
                files.add(Map.entry(path.toString(), path.toFile().lastModified()));
            }
        }
        files.sort(Map.Entry.<String, Long>comparingByValue().reversed());
        return new Content(
                place,
                bytes,
                left > 0,
                files.stream().limit(SAMPLES).map(Map.Entry::getKey).toList());
    }

    /** The paths on local disks. A network file system is the same on both nodes, and may hang. */
    public static List<String> onDisks(List<String> paths) throws IOException {
        MountTable mounts = MountTable.read();
        return paths.stream()
                .filter(each -> CoverageMonitor.isDisk(mounts.containing(Path.of(each))))
                .toList();
    }

    private static boolean isCompared(Path file) {
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                && UsedFiles.isCompared(file.toString());
    }

    private static List<Path> entries(Path directory, int limit) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.limit(limit).sorted().toList();
        } catch (FileSystemException removedMeanwhile) {
            return List.of();
        }
    }
}
