package safekit.node.admin.coverage;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import safekit.core.config.module.replication.Paths;
import safekit.core.replication.coverage.StandbyDifferences;
import safekit.core.replication.coverage.UsedFiles;
import safekit.linux.file.FileTree;
import safekit.linux.mount.MountTable;

/**
 * Finds the files that an application uses. It starts from its services, and follows symbolic links
 * and the paths in its settings.
 */
public final class FileSurvey {
    private static final int MAX_VISITED = 60_000;
    private static final int MAX_ENTRIES_PER_TREE = 30_000;
    private static final int MAX_ENTRIES_PER_REPLICATED_TREE = 2000;
    private static final int MAX_COMPARED_PER_LOCATION = 1000;
    private static final int MAX_SETTINGS_BYTES = 256 << 10;

    /**
     * Outside /etc, settings and links are expected only this far below a directory, not counting
     * names such as conf.
     */
    private static final int SHALLOW = 2;

    private static final Pattern SETTINGS_DIRECTORY =
            Pattern.compile("conf(ig(uration)?|\\.d)?|etc|settings");

    private final List<String> covered;
    private final List<String> ignored;
    private final MountTable mounts = MountTable.read();
    private final Deque<String> open = new ArrayDeque<>();
    private final Set<String> seen = new HashSet<>();
    private final Set<String> named = new LinkedHashSet<>();
    private final Set<String> files = new LinkedHashSet<>();
    private final Set<String> directories = new TreeSet<>();
    private final Map<String, String> directoryOwners = new TreeMap<>();

    /**
     * @param compared the custom files, and the names of the packages of the others
     * @param custom the files that no package has supplied like this
     * @param directoryOwners the user of each directory near the top of the unreplicated ones
     */
    public record Result(
            List<String> compared, List<String> custom, Map<String, String> directoryOwners) {}

    /**
     * @param covered directories that are equal on both nodes, but may refer to others
     * @param ignored paths that are not looked at
     */
    public FileSurvey(List<String> covered, List<String> ignored) throws IOException {
        this.covered = covered;
        this.ignored = ignored;
    }

    public void add(List<String> services, Collection<String> paths) throws IOException {
        addJobs(
                ServiceFiles.of(
                        services.stream().filter(each -> each.endsWith(".timer")).toList()));
        open.addAll(
                ServiceFiles.of(
                        services.stream().filter(each -> !each.endsWith(".timer")).toList()));
        open.addAll(paths);
        while (!open.isEmpty()) {
            String path = open.remove();
            try {
                if (seen.add(path) && isLocal(path)) {
                    follow(Path.of(path));
                }
            } catch (FileSystemException absent) {
                // Settings name many paths that do not exist, and the application deletes files.
            }
        }
    }

    /**
     * Adds the programs and settings among these paths. What else a job names may be the target of
     * a backup.
     */
    public void addJobs(Collection<String> paths) throws IOException {
        for (String each : paths) {
            Path file = Path.of(each);
            if (isLocal(each)
                    && Files.isRegularFile(file)
                    && (Files.isExecutable(file)
                            || each.matches("/etc/.*|.*\\.(sh|php|py|pl|rb|js|jar)"))) {
                files.add(file.toRealPath().toString());
            }
        }
    }

    /** Those that the application uses as a whole. */
    public List<String> directories() {
        return List.copyOf(directories);
    }

    /** A network file system is the same on both nodes, and may hang. */
    private boolean isLocal(String path) {
        return !isIn(ignored, path)
                && !UsedFiles.belongsToNode(path)
                && (isIn(covered, path)
                        || CoverageMonitor.isDisk(mounts.containing(Path.of(path))));
    }

    private static boolean isIn(List<String> trees, String path) {
        return trees.stream().anyMatch(each -> Paths.contains(each, path));
    }

    private void follow(Path path) throws IOException {
        String real = path.toRealPath().toString();
        if (!real.equals(path.toString())) {
            open.add(real);
            if (Files.isSymbolicLink(path) && !UsedFiles.belongsToNode(real)) {
                files.add(
                        FileTree.parent(path).toRealPath().resolve(path.getFileName()).toString());
            }
        } else if (Files.isRegularFile(path) && UsedFiles.isCompared(real)) {
            named.add(real);
            files.add(real);
            open.addAll(UsedFiles.companions(real));
            readSettings(path, real.matches("/(opt|srv|usr/local)/.*"));
        } else if (Files.isDirectory(path)
                && (covered.contains(real) || UsedFiles.isOfApplication(real))) {
            directories.add(real);
            open.addAll(UsedFiles.companions(real));
            walk(path);
        }
    }

    /** Breadth first, so that a limit cuts off the least telling files. */
    private void walk(Path top) throws IOException {
        boolean isEtc = top.startsWith("/etc");
        boolean isCovered = isIn(covered, top.toString());
        int left = isCovered && !isEtc ? MAX_ENTRIES_PER_REPLICATED_TREE : MAX_ENTRIES_PER_TREE;
        var queue = new ArrayDeque<>(List.of(top));
        while (!queue.isEmpty() && files.size() < MAX_VISITED) {
            Path path = queue.remove();
            boolean isNear = isEtc || depth(top, path) <= SHALLOW;
            if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                visit(path, isNear);
                continue;
            }
            // Debian's servers read only those of the available settings that are enabled by a
            // link.
            String name = path.toString();
            if (name.endsWith("-available") || !isLocal(name) || (!isNear && isIn(covered, name))) {
                continue;
            }
            if (isNear && !isCovered && !isEtc) {
                directoryOwners.put(name, Files.getOwner(path).getName());
            }
            try (Stream<Path> entries = Files.list(path)) {
                List<Path> next = entries.limit(left).sorted().toList();
                left -= next.size();
                queue.addAll(next);
            }
        }
    }

    private static long depth(Path top, Path path) {
        return IntStream.range(top.getNameCount(), path.getNameCount())
                .filter(at -> !SETTINGS_DIRECTORY.matcher(path.getName(at).toString()).matches())
                .count();
    }

    private void visit(Path file, boolean isNear) throws IOException {
        files.add(file.toString());
        if (isNear && Files.isSymbolicLink(file)) {
            open.add(file.toString());
        } else if (isNear && Files.isRegularFile(file) && UsedFiles.isCompared(file.toString())) {
            readSettings(file, false);
        }
    }

    /**
     * @param mayBeScript whether it is read whatever its name, as a start script must be
     */
    private void readSettings(Path file, boolean mayBeScript) throws IOException {
        boolean isSettings = UsedFiles.holdsSettings(file.toString());
        if ((isSettings || mayBeScript) && Files.size(file) <= MAX_SETTINGS_BYTES) {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            if (text.indexOf(0) < 0 && (isSettings || text.startsWith("#!"))) {
                open.addAll(UsedFiles.pathsIn(text));
            }
        }
    }

    public Result result() throws IOException {
        files.removeIf(file -> isIn(covered, file) || isIn(ignored, file));
        Map<String, PackagedFiles.Owner> owners = PackagedFiles.owners(files);
        var custom = new ArrayList<String>();
        var packages = new TreeSet<String>();
        var counts = new HashMap<String, Integer>();
        for (String file : files) {
            PackagedFiles.Owner owner = owners.get(file);
            if (owner == null || owner.edited()) {
                // One difference is enough to replicate a directory, but files are copied one by
                // one.
                int count =
                        StandbyDifferences.directoryFor(file, covered)
                                .map(each -> counts.merge(each, 1, Integer::sum))
                                .orElse(0);
                if ((count <= MAX_COMPARED_PER_LOCATION || named.contains(file))
                        && UsedFiles.isCompared(file)) {
                    custom.add(file);
                }
            } else if ((named.contains(file) || directories.contains(new File(file).getParent()))
                    && !UsedFiles.isSharedLibrary(file)) {
                packages.add(owner.name());
            }
        }
        return new Result(
                Stream.concat(custom.stream(), packages.stream()).toList(),
                custom,
                directoryOwners);
    }
}
