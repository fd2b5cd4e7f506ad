package safekit.node.admin.coverage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static safekit.core.config.module.replication.Paths.isInAny;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import safekit.core.replication.coverage.StandbyDifferences;
import safekit.core.replication.coverage.UsedFiles;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.process.ControlGroup;
import safekit.node.admin.platform.module.PathAccount;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ResolvedService;

/**
 * Finds the files that an application uses. It starts from its services, and follows symbolic links
 * and the paths in its settings.
 *
 * <p>An account that can change those must not make root copy or replicate what it likes. A path is
 * <em>withheld</em> if the account that has named it cannot read it, or if its link leads to
 * something that is not its own.
 */
public final class FileSurvey {
    private static final int PROCESSES_PER_GROUP = 4;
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
    private final NodeFiles node = new NodeFiles();

    /** What root has named comes first, so that it is followed without an account's limits. */
    private final Queue<NamedPath> open =
            new PriorityQueue<>(
                    Comparator.comparing(NamedPath::withheld)
                            .thenComparingInt(each -> each.accounts().size())
                            .thenComparing(NamedPath::path));

    private final Set<NamedPath> seen = new HashSet<>();
    private final Set<String> followed = new HashSet<>();
    private final Set<String> accepted = new HashSet<>();
    private final Set<String> closedDirectories = new TreeSet<>();
    private final Map<PathAccount, Set<Integer>> groups = new HashMap<>();
    private final Set<String> named = new LinkedHashSet<>();
    private final Set<String> declared = new HashSet<>();
    private final Set<String> files = new LinkedHashSet<>();
    private final Set<String> jobScripts = new LinkedHashSet<>();
    private final Set<String> directories = new TreeSet<>();
    private final Map<String, String> directoryOwners = new TreeMap<>();

    /**
     * @param compared the custom files, and the names of the packages of the others
     * @param custom the files that no package has supplied like this
     * @param own the custom files that are not withheld, and the settings that its units name
     * @param directoryOwners the user of each directory near the top of the unreplicated ones
     * @param withheld some of the custom files, and directories that were not entered
     */
    public record Result(
            List<String> compared,
            List<String> custom,
            List<String> own,
            Map<String, String> directoryOwners,
            Set<String> withheld) {}

    /**
     * @param covered directories that are equal on both nodes, but may refer to others
     * @param ignored paths that are not looked at
     */
    public FileSurvey(List<String> covered, List<String> ignored) throws IOException {
        this.covered = covered;
        this.ignored = ignored;
    }

    public void add(List<String> services, Collection<String> paths) throws IOException {
        Map<ControlGroup, List<Long>> members =
                services.isEmpty() ? Map.of() : ControlGroup.members();
        for (ResolvedService service : ModuleServices.resolve(services)) {
            var units = new ArrayList<>(service.allIds());
            boolean isJob = service.name().endsWith(".timer");
            if (isJob) {
                Declarations.of(units).words("Triggers").forEach(units::add);
            }
            for (String each : Declarations.of(units).files(Declarations.name(service))) {
                if (isJob) {
                    addJob(NamedPath.byRoot(each));
                } else {
                    open.add(NamedPath.byRoot(each));
                }
                if (each.matches("/etc/(?!init\\.d/).*") && UsedFiles.holdsSettings(each)) {
                    declared.add(each);
                }
            }
            members.entrySet().stream()
                    .filter(group -> !isJob && units.contains(group.getKey().unit()))
                    .flatMap(group -> group.getValue().stream().sorted().limit(PROCESSES_PER_GROUP))
                    .forEach(pid -> open.addAll(NamedPath.usedBy(pid)));
        }
        paths.forEach(each -> open.add(NamedPath.byRoot(each)));
        followAll();
    }

    /**
     * Adds the directories and edited files in /etc that only the packages of the files found so
     * far supply. A program reads its settings there without naming them, as PHP does in Apache.
     */
    public void addPackagedSettings() throws IOException {
        var packages = new HashSet<String>();
        for (var each : Packages.owners(named).entrySet()) {
            if (accepted.contains(each.getKey())
                    && !UsedFiles.isSharedLibrary(each.getKey())
                    && !Packages.isBaseSystem(each.getValue().name())) {
                packages.add(each.getValue().name());
            }
        }
        packages.addAll(Packages.withParts(packages, Packages.installed()));
        // Another server, such as the one behind sendmail, belongs to its node.
        Map<String, Set<String>> layout = Packages.layout();
        var servers = new HashSet<String>();
        layout.keySet().stream()
                .filter(path -> path.matches("/usr/lib/systemd/system/.*\\.service"))
                .forEach(unit -> servers.addAll(layout.getOrDefault(unit, Set.of())));
        named.stream()
                .filter(path -> path.endsWith(".service"))
                .forEach(unit -> servers.removeAll(layout.getOrDefault(unit, Set.of())));
        packages.removeAll(servers);
        var settings = new TreeSet<String>();
        for (var each : layout.entrySet()) {
            String path = each.getKey();
            boolean isOwn = path.startsWith("/etc/") && packages.containsAll(each.getValue());
            if (!isOwn || path.contains("-available/")) {
                continue;
            }
            if (Files.isDirectory(Path.of(path))) {
                open.add(NamedPath.byRoot(path));
            } else {
                settings.add(path);
            }
        }
        Packages.owners(settings)
                .forEach((path, owner) -> {
                    if (owner.edited()) {
                        open.add(NamedPath.byRoot(path));
                    }
                });
        followAll();
    }

    private void followAll() throws IOException {
        while (!open.isEmpty()) {
            NamedPath next = open.remove();
            try {
                if (seen.add(next) && !followed.contains(next.path()) && isLocal(next.path())) {
                    follow(next);
                }
            } catch (FileSystemException | PinnedPath.UntrustedLink absent) {
                // Settings name many paths that do not exist, and the application replaces files.
            }
        }
    }

    /**
     * Adds the programs and settings among the paths in a crontab. What else a job names may be the
     * target of a backup.
     */
    public void addJobs(String crontab, Collection<String> paths) throws IOException {
        List<PathAccount> account =
                PathAccount.of(PathAccount.resolve(Path.of(crontab)).path()).stream().toList();
        for (String each : paths) {
            addJob(NamedPath.byRoot(each).chosenBy(account));
        }
    }

    private void addJob(NamedPath job) throws IOException {
        Path file = Path.of(job.path());
        if (isLocal(job.path())
                && Files.isRegularFile(file)
                && (Files.isExecutable(file)
                        || job.path().matches("/etc/.*|.*\\.(sh|php|py|pl|rb|js|jar)"))) {
            NamedPath program = job.leadingTo(PathAccount.resolve(file));
            if (addFile(program) && !program.withheld()) {
                scriptText(Path.of(program.path())).ifPresent(jobScripts::add);
            }
        }
    }

    /** Empty unless the file is a script of moderate size. */
    public static Optional<String> scriptText(Path file) throws IOException {
        return text(file).filter(text -> text.startsWith("#!"));
    }

    private static Optional<String> text(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > MAX_SETTINGS_BYTES) {
            return Optional.empty();
        }
        try {
            byte[] content = PinnedPath.read(file, MAX_SETTINGS_BYTES);
            return Optional.of(new String(content, UTF_8)).filter(text -> text.indexOf(0) < 0);
        } catch (PinnedPath.UntrustedLink foreign) {
            return Optional.empty();
        }
    }

    /** Returns whether those who have named it can read it. */
    private boolean addFile(NamedPath file) throws IOException {
        boolean readable = isReadable(file);
        files.add(file.path());
        if (readable && !file.withheld()) {
            accepted.add(file.path());
        }
        return readable;
    }

    private boolean isReadable(NamedPath file) throws IOException {
        for (PathAccount account : file.accounts()) {
            if (!groups.containsKey(account)) {
                groups.put(account, account.groups());
            }
            if (!account.mayRead(Path.of(file.path()), groups.getOrDefault(account, Set.of()))) {
                return false;
            }
        }
        return true;
    }

    /** The texts of the scripts that its jobs run. */
    public List<String> jobScripts() {
        return List.copyOf(jobScripts);
    }

    /** Those that the application uses as a whole. */
    public List<String> directories() {
        return List.copyOf(directories);
    }

    private boolean isLocal(String path) {
        return !isInAny(path, ignored)
                && !UsedFiles.belongsToNode(path)
                && (isInAny(path, covered) || node.isOnDisk(path));
    }

    private void follow(NamedPath next) throws IOException {
        Path path = Path.of(next.path());
        NamedPath target = next.leadingTo(PathAccount.resolve(path));
        String real = target.path();
        if (!real.equals(next.path())) {
            open.add(target);
            if (Files.isSymbolicLink(path) && !UsedFiles.belongsToNode(real)) {
                NamedPath parent = next.leadingTo(PathAccount.resolve(FileTree.parent(path)));
                Path link = Path.of(parent.path()).resolve(path.getFileName());
                boolean _ = addFile(parent.leadingTo(link.toString()));
            }
        } else if (Files.isRegularFile(path) && UsedFiles.isCompared(real)) {
            named.add(real);
            if (addFile(next)) {
                begin(next);
                readSettings(next, real.matches("/(opt|srv|usr/local)/.*"));
            }
        } else if (Files.isDirectory(path)
                && (covered.contains(real) || UsedFiles.isOfApplication(real))) {
            if (!isReadable(next)) {
                closedDirectories.add(real);
                return;
            }
            begin(next);
            if (!next.withheld()) {
                directories.add(real);
            }
            walk(next);
        }
    }

    private void begin(NamedPath next) {
        followed.add(next.path());
        UsedFiles.companions(next.path()).forEach(each -> open.add(next.leadingTo(each)));
    }

    /** Breadth first, so that a limit cuts off the least telling files. */
    private void walk(NamedPath tree) throws IOException {
        Path top = Path.of(tree.path());
        boolean isEtc = top.startsWith("/etc");
        boolean isCovered = isInAny(top.toString(), covered);
        int left = isCovered && !isEtc ? MAX_ENTRIES_PER_REPLICATED_TREE : MAX_ENTRIES_PER_TREE;
        var queue = new ArrayDeque<>(List.of(top));
        while (!queue.isEmpty() && files.size() < MAX_VISITED) {
            Path path = queue.remove();
            boolean isNear = isEtc || depth(top, path) <= SHALLOW;
            if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                visit(tree.leadingTo(path.toString()), isNear);
                continue;
            }
            // Of the available settings, Debian's servers read only those that a link enables.
            String name = path.toString();
            if (name.endsWith("-available")
                    || !isLocal(name)
                    || (!isNear && isInAny(name, covered))) {
                continue;
            }
            if (!isReadable(tree.leadingTo(name))) {
                closedDirectories.add(name);
                continue;
            }
            if (isNear && !isCovered && !isEtc && !tree.withheld()) {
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

    private void visit(NamedPath file, boolean isNear) throws IOException {
        Path path = Path.of(file.path());
        if (!addFile(file) || !isNear) {
            return;
        }
        if (Files.isSymbolicLink(path)) {
            open.add(file);
        } else if (Files.isRegularFile(path) && UsedFiles.isCompared(file.path())) {
            readSettings(file, false);
        }
    }

    /**
     * @param mayBeScript whether it is read whatever its name, as a start script must be
     */
    private void readSettings(NamedPath settings, boolean mayBeScript) throws IOException {
        Path file = Path.of(settings.path());
        Optional<String> text =
                UsedFiles.holdsSettings(settings.path())
                        ? text(file)
                        : mayBeScript ? scriptText(file) : Optional.empty();
        if (text.isPresent()) {
            NamedPath source = settings.chosenBy(PathAccount.of(file).stream().toList());
            UsedFiles.pathsIn(text.get()).forEach(each -> open.add(source.leadingTo(each)));
        }
    }

    public Result result() throws IOException {
        files.removeIf(file -> isInAny(file, covered) || isInAny(file, ignored));
        Map<String, Packages.Owner> owners = Packages.owners(files);
        var custom = new ArrayList<String>();
        var packages = new TreeSet<String>();
        var counts = new HashMap<String, Integer>();
        for (String file : files) {
            Packages.Owner owner = owners.get(file);
            if (owner == null || owner.edited()) {
                // One difference gets a directory replicated, but files are copied one by one.
                Optional<String> tree = StandbyDifferences.directoryFor(file, covered);
                int count = tree.map(each -> counts.merge(each, 1, Integer::sum)).orElse(0);
                if ((count <= MAX_COMPARED_PER_LOCATION || named.contains(file))
                        && UsedFiles.isCompared(file)) {
                    custom.add(file);
                }
            } else if ((named.contains(file) || followed.contains(new File(file).getParent()))
                    && !UsedFiles.isSharedLibrary(file)) {
                packages.add(owner.name());
            }
        }
        var withheld = new TreeSet<>(custom);
        withheld.removeAll(accepted);
        closedDirectories.stream()
                .filter(each -> !isInAny(each, covered) && !directories.contains(each))
                .forEach(withheld::add);
        var own = new HashSet<>(custom);
        own.addAll(declared);
        return new Result(
                Stream.concat(custom.stream(), packages.stream()).toList(),
                custom,
                files.stream().filter(accepted::contains).filter(own::contains).toList(),
                directoryOwners,
                withheld);
    }
}
