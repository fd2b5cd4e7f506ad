package safekit.node.admin.coverage;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import safekit.core.config.module.replication.Paths;
import safekit.core.diagnostics.health.Fact;
import safekit.core.replication.coverage.DataFiles;
import safekit.core.replication.coverage.UsedFiles;
import safekit.linux.concurrent.Deadline;
import safekit.linux.mount.MountTable;

/** The places on this node's disks in which some application may keep files, whichever it is. */
public final class NodeFiles {
    private static final int MAX_PLACES = 20_000;
    private static final int MAX_ENTRIES_PER_PLACE = 50_000;
    private static final int MAX_WATCHED = 6000;
    private static final int MAX_WATCHED_PER_PLACE = 1000;
    private static final int SAMPLES = 5;
    private static final Duration BUDGET = Duration.ofSeconds(20);

    private NodeFiles() {}

    /**
     * What this node has and the other one lacks, although nothing shows that the application uses
     * it. Only the administrator can tell whether it does.
     *
     * @param places the largest first
     */
    public record LeftBehind(List<Fact.LeftBehind> places, int unexamined) {}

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
    private static List<Path> walk(String place, int limit, MountTable mounts) throws IOException {
        var found = new ArrayList<>(List.of(Path.of(place)));
        for (int at = 0; at < found.size() && found.size() < limit; at++) {
            if (Files.isDirectory(found.get(at), LinkOption.NOFOLLOW_LINKS)) {
                entries(found.get(at), limit - found.size()).stream()
                        .filter(each -> CoverageMonitor.isDisk(mounts.containing(each)))
                        .forEach(found::add);
            }
        }
        return found;
    }

    /**
     * The directories and files in which a read can show that the application needs something. Of
     * the packaged programs, those are only the ones that the peer lacks.
     */
    static List<Path> toWatch(List<String> excluded, List<String> lackingPackages)
            throws IOException {
        MountTable mounts = MountTable.read();
        Map<String, Set<String>> layout = Packages.layout();
        var watched = new ArrayList<Path>();
        for (String place : places(excluded)) {
            Set<String> shippers =
                    place.matches("/(etc|var|opt|srv)/.*")
                            ? Set.of()
                            : layout.getOrDefault(place, Set.of());
            boolean isWanted =
                    shippers.isEmpty() || !Collections.disjoint(shippers, lackingPackages);
            for (String each : shippers) {
                isWanted &= !Packages.isBaseSystem(each);
            }
            if (isWanted && watched.size() < MAX_WATCHED) {
                walk(place, MAX_WATCHED_PER_PLACE, mounts).stream()
                        .filter(
                                each ->
                                        each.toString().equals(place)
                                                || Files.isDirectory(
                                                        each, LinkOption.NOFOLLOW_LINKS))
                        .forEach(watched::add);
            }
        }
        return watched;
    }

    /**
     * Compares the newest files of each place with the peer. Empty if its release cannot do that.
     *
     * @param excluded what is replicated, synced, declared local or reported elsewhere
     */
    public static LeftBehind leftBehind(StandbyFiles standby, String peer, List<String> excluded)
            throws IOException {
        MountTable mounts = MountTable.read();
        Map<String, Set<String>> layout = Packages.layout();
        var places = new ArrayDeque<>(places(excluded));
        // Below /var and /opt, a package's directory can hold data too.
        places.removeIf(each -> layout.containsKey(each) && !each.matches("/(var|opt|srv)/.*"));
        var bySample = new HashMap<String, Fact.LeftBehind>();
        for (Deadline end = Deadline.after(BUDGET); !places.isEmpty() && !end.hasPassed(); ) {
            String place = places.remove();
            List<Path> all = walk(place, MAX_ENTRIES_PER_PLACE, mounts);
            List<File> files =
                    all.stream().filter(NodeFiles::isCompared).map(Path::toFile).toList();
            var found =
                    new Fact.LeftBehind(
                            place,
                            files.stream().mapToLong(File::length).sum(),
                            all.size() < MAX_ENTRIES_PER_PLACE);
            files.stream()
                    .map(each -> Map.entry(each.getPath(), -each.lastModified()))
                    .sorted(Map.Entry.comparingByValue())
                    .limit(SAMPLES)
                    .forEach(each -> bySample.put(each.getKey(), found));
        }
        return new LeftBehind(
                standby.differingIfKnown(peer, List.copyOf(bySample.keySet())).stream()
                        .flatMap(List::stream)
                        .map(each -> Objects.requireNonNull(bySample.get(each)))
                        .distinct()
                        .sorted(Comparator.comparingLong(Fact.LeftBehind::bytes).reversed())
                        .toList(),
                places.size());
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
