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
import safekit.core.replication.coverage.UndecidedPaths;
import safekit.core.replication.coverage.UsedFiles;
import safekit.linux.concurrent.Deadline;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;

/** The places on this node's disks in which some application may keep files, whichever it is. */
public record NodeFiles(MountTable mounts) {
    private static final int MAX_PLACES = 20_000;
    private static final int MAX_ENTRIES_PER_PLACE = 50_000;
    private static final int MAX_WATCHED = 6000;
    private static final int MAX_WATCHED_PER_PLACE = 1000;
    private static final int SAMPLES = 5;
    private static final Duration BUDGET = Duration.ofSeconds(20);
    private static final Set<String> DISK_FILE_SYSTEMS =
            Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs");

    /**
     * What this node has and the other one lacks, although nothing shows that the application uses
     * it. Only the administrator can tell whether it does.
     *
     * @param places the largest first
     * @param examples a differing file of each place
     */
    public record LeftBehind(
            List<Fact.LeftBehind> places, Map<String, String> examples, int unexamined) {
        public UndecidedPaths undecided() {
            return new UndecidedPaths(
                    places.stream()
                            .map(Fact.LeftBehind::path)
                            .map(each ->
                                    new UndecidedPaths.Place(
                                            each, examples.getOrDefault(each, each)))
                            .toList());
        }
    }

    public NodeFiles() throws IOException {
        this(MountTable.read());
    }

    /** A network file system is the same on both nodes. It may hang, so it is not touched. */
    public boolean isOnDisk(String path) {
        Mount mount = mounts.containing(Path.of(path));
        return mount != null && DISK_FILE_SYSTEMS.contains(mount.type());
    }

    /** This leaves out images and write protections, which a switchover must be able to unmount. */
    List<Mount> writableDisks() {
        return mounts.mounts().stream()
                .filter(mount -> DISK_FILE_SYSTEMS.contains(mount.type()))
                .filter(mount -> mount.options().contains("rw") && !mounts.showsImage(mount))
                .filter(mount -> mount.equals(mounts.top(Path.of(mount.point()))))
                .toList();
    }

    /**
     * The highest directories that can belong to one application, and the files beside them.
     *
     * @param excluded trees that are neither a place nor a part of one
     */
    public List<String> places(List<String> excluded) throws IOException {
        var places = new ArrayList<String>();
        var shared = new ArrayDeque<>(List.of("/"));
        while (!shared.isEmpty() && places.size() < MAX_PLACES) {
            for (String path : entries(shared.remove(), MAX_PLACES)) {
                String inside = path + "/file";
                if (Paths.isInAny(path, excluded)) {
                    continue;
                }
                if (isDirectory(path) && UsedFiles.isCompared(inside)) {
                    (DataFiles.location(inside, excluded).equals(path) ? places : shared).add(path);
                } else if (isCompared(path)) {
                    places.add(path);
                }
            }
        }
        return places;
    }

    /** Breadth first, so that the limit cuts off the least telling files. */
    private List<String> walk(String place, int limit) throws IOException {
        var found = new ArrayList<>(List.of(place));
        for (int at = 0; at < found.size() && found.size() < limit; at++) {
            if (isDirectory(found.get(at))) {
                found.addAll(entries(found.get(at), limit - found.size()));
            }
        }
        return found;
    }

    /**
     * The directories and files in which a read can show that the application needs something. Of
     * the packaged programs, those are only the ones that the peer lacks.
     */
    List<String> toWatch(List<String> excluded, List<String> lackingPackages) throws IOException {
        Map<String, Set<String>> layout = Packages.layout();
        var watched = new ArrayList<String>();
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
                walk(place, MAX_WATCHED_PER_PLACE).stream()
                        .filter(each -> each.equals(place) || isDirectory(each))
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
    public LeftBehind leftBehind(StandbyFiles standby, String peer, List<String> excluded)
            throws IOException {
        return leftBehind(standby, peer, excluded, List.of("/"));
    }

    /** The same for the places inside these trees. */
    LeftBehind leftBehind(
            StandbyFiles standby, String peer, List<String> excluded, List<String> trees)
            throws IOException {
        Map<String, Set<String>> layout = Packages.layout();
        var places = new ArrayDeque<>(places(excluded));
        places.removeIf(each -> !Paths.isInAny(each, trees));
        // Below /var and /opt, a package's directory can hold data too.
        places.removeIf(each -> layout.containsKey(each) && !each.matches("/(var|opt|srv)/.*"));
        var bySample = new HashMap<String, Fact.LeftBehind>();
        for (Deadline end = Deadline.after(BUDGET); !places.isEmpty() && !end.hasPassed(); ) {
            String place = places.remove();
            List<String> all = walk(place, MAX_ENTRIES_PER_PLACE);
            List<File> files = all.stream().filter(NodeFiles::isCompared).map(File::new).toList();
            long bytes = files.stream().mapToLong(File::length).sum();
            var found = new Fact.LeftBehind(place, bytes, all.size() < MAX_ENTRIES_PER_PLACE);
            files.stream()
                    .map(each -> Map.entry(each.getPath(), -each.lastModified()))
                    .sorted(Map.Entry.comparingByValue())
                    .limit(SAMPLES)
                    .forEach(each -> bySample.put(each.getKey(), found));
        }
        var differing = new ArrayList<Fact.LeftBehind>();
        var examples = new HashMap<String, String>();
        for (String sample : standby.differingOrFail(peer, List.copyOf(bySample.keySet()))) {
            Fact.LeftBehind place = Objects.requireNonNull(bySample.get(sample));
            if (examples.putIfAbsent(place.path(), sample) == null) {
                differing.add(place);
            }
        }
        differing.sort(Comparator.comparingLong(Fact.LeftBehind::bytes).reversed());
        return new LeftBehind(differing, examples, places.size());
    }

    /** The paths on local disks that a command or a script names. */
    public List<String> namedIn(List<String> lines) {
        return UsedFiles.pathsIn(String.join("\n", lines)).stream().filter(this::isOnDisk).toList();
    }

    public static boolean isDirectory(String path) {
        return Files.isDirectory(Path.of(path), LinkOption.NOFOLLOW_LINKS);
    }

    private static boolean isCompared(String file) {
        return Files.isRegularFile(Path.of(file), LinkOption.NOFOLLOW_LINKS)
                && UsedFiles.isCompared(file);
    }

    private List<String> entries(String directory, int limit) throws IOException {
        try (Stream<Path> all = Files.list(Path.of(directory))) {
            return all.limit(limit).map(Path::toString).sorted().filter(this::isOnDisk).toList();
        } catch (FileSystemException removedMeanwhile) {
            return List.of();
        }
    }
}
