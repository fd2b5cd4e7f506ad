package safekit.core.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.core.replication.coverage.NodePaths;

/** What the containers of a Docker engine use outside its stores, and whether that can move. */
public record DockerPaths(List<Use> uses) {
    private static final String COMPOSE = "com.docker.compose.project.";

    /** Such a path cannot be written into a module's configuration or the image's lists. */
    private static final Pattern UNSAFE_NAME =
            Pattern.compile("[\\\\%\"\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}\\x{FFFD}]");

    private static final Pattern COMPOSE_KEY =
            Pattern.compile(
                    "(?m)^([^ #\\n]{0,3}(services|include|volumes|networks)\"? *:| +services *:\\s*$)");

    /** A key that names files, with its value, which can go on in a list on the next lines. */
    private static final Pattern FILE_KEY =
            Pattern.compile(
                    "(?m)^[^#\\n]*\\b(?:env_file|label_file|file|include) *:(.*(?:\\R *(?:- |required *:|format *:).*)*+)");

    private static final int MAX_PROJECT_FILES = 100;

    private static final Pattern NETWORK =
            Pattern.compile("nfs.*|cifs|smb.*|ceph|9p|virtiofs|lustre|gfs2|ocfs2|autofs|fuse\\..*");
    private static final Pattern AMONG_PACKAGES =
            Pattern.compile("/usr/(?!lib/(modules|firmware))(share|lib[^/]*)/.*");

    /** The node's file system. */
    public interface Disk {
        /** The path without links. It need not exist. */
        String realPath(String path);

        boolean exists(String path);

        boolean isDirectory(String path);

        boolean isFile(String path);

        boolean isLink(String path);

        /** Whether root may follow the links in this path. */
        boolean isTrusted(String path);

        /** The beginning of a regular file; empty if root cannot or must not read it. */
        String read(String path);

        boolean belongsToPackage(String path);

        boolean isHomeDirectory(String path);

        /** The type of the file system that holds this real path. */
        String fileSystem(String path);

        List<String> mountPoints();
    }

    /** How a container uses a path. */
    public enum Mode {
        /** As the directory or a file of its Compose project. */
        COMPOSE,
        READS,
        WRITES
    }

    /** What becomes of a path. */
    public enum Kind {
        /** It can be replicated. */
        DIRECTORY,
        /** It can be kept in the image. */
        FILE,
        /** It lies in a directory that can be replicated. */
        INNER,
        /** It is replicated already. */
        COVERED,
        /** Each node has its own. */
        NODE,
        /** Each node must mount it. */
        NETWORK,
        /** It cannot move, because it also holds the node's own files. */
        SHARED,
        /** It cannot move, because root cannot trust its name. */
        UNSAFE,
        MISSING
    }

    /**
     * @param user the container or volume
     * @param real the path without links, unless it is unsafe
     */
    public record Use(Kind kind, Mode mode, String user, String path, String real) {}

    private record Named(Mode mode, String user, String path) {}

    /**
     * @param covered the files and directories that are replicated already
     * @param ofSafeKit SafeKit's directories, and that of the image
     */
    public static DockerPaths of(
            DockerObjects objects, List<String> covered, List<String> ofSafeKit, Disk disk) {
        var seen = new HashSet<String>();
        List<Use> uses =
                named(objects, disk).stream()
                        .sorted(Comparator.comparing(Named::path).thenComparing(Named::mode))
                        .filter(each -> seen.add(each.mode() + each.path()))
                        .map(each -> classify(each, covered, ofSafeKit, disk))
                        .toList();
        List<String> directories = new DockerPaths(uses).paths(Kind.DIRECTORY);
        return new DockerPaths(uses.stream().map(each -> nested(each, directories)).toList());
    }

    private static Use nested(Use use, List<String> directories) {
        return directories.stream().anyMatch(each -> use.real().startsWith(each + "/"))
                ? new Use(Kind.INNER, use.mode(), use.user(), use.path(), use.real())
                : use;
    }

    private static List<Named> named(DockerObjects objects, Disk disk) {
        var named = new ArrayList<Named>();
        for (DockerObjects.Container container : objects.containers()) {
            for (DockerObjects.Mount mount : container.mounts()) {
                if (mount.isBind()) {
                    Mode mode = mount.isWritable() ? Mode.WRITES : Mode.READS;
                    named.add(new Named(mode, container.name(), mount.source()));
                }
            }
            for (String path : projectPaths(container, disk)) {
                named.add(new Named(Mode.COMPOSE, container.name(), path));
            }
        }
        for (DockerObjects.Volume volume : objects.volumes()) {
            if (volume.isBind()) {
                named.add(new Named(Mode.WRITES, volume.name(), volume.device()));
            }
        }
        named.removeIf(each -> !each.path().startsWith("/"));
        return named;
    }

    /** An image's labels can name any path, so a directory counts only with a Compose file. */
    private static List<String> projectPaths(DockerObjects.Container container, Disk disk) {
        String directory = container.labels().getOrDefault(COMPOSE + "working_dir", "");
        String files = container.labels().getOrDefault(COMPOSE + "config_files", "");
        var paths = new ArrayList<String>();
        for (String name : files.split(",", -1)) {
            String file =
                    name.startsWith("/") ? name : directory + "/" + name.replaceFirst("^\\./", "");
            if (directory.startsWith("/")
                    && file.matches("\\P{Cc}*\\.ya?ml")
                    && COMPOSE_KEY.matcher(disk.read(file)).find()) {
                paths.addAll(withReferences(file, disk));
                paths.addAll(existingFiles(environmentFiles(container), directory + "/", disk));
                if (file.substring(0, file.lastIndexOf('/')).equals(directory)) {
                    paths.addAll(List.of(directory, directory + "/.env"));
                }
            }
        }
        return paths;
    }

    /** Those of the option {@code --env-file}. An image can set this label too. */
    private static Stream<String> environmentFiles(DockerObjects.Container container) {
        String names = container.labels().getOrDefault(COMPOSE + "environment_file", "");
        return Stream.of(names.split(",", -1)).filter(name -> name.matches(".*\\.env[^/]*"));
    }

    /** The Compose of Debian 12 and 13 merges such files into its output, and cannot list them. */
    private static List<String> withReferences(String composeFile, Disk disk) {
        var files = new ArrayList<>(List.of(composeFile));
        for (int i = 0; i < files.size() && i < MAX_PROJECT_FILES; i++) {
            String file = files.get(i);
            if (file.matches(".*\\.ya?ml")) {
                Stream<String> words =
                        FILE_KEY.matcher(disk.read(file))
                                .results()
                                .flatMap(found ->
                                        Stream.of(found.group(1).split("[\\s,'\"\\[\\]{}]+", -1)));
                existingFiles(words, file.substring(0, file.lastIndexOf('/') + 1), disk).stream()
                        .filter(each -> !files.contains(each))
                        .forEachOrdered(files::add);
            }
        }
        return files;
    }

    private static List<String> existingFiles(Stream<String> names, String directory, Disk disk) {
        return names.filter(name -> name.matches("[\\w./-]+"))
                .map(name -> name.startsWith("/") ? name : directory + name)
                .filter(disk::isTrusted)
                .map(disk::realPath)
                .filter(disk::isFile)
                .toList();
    }

    /** The nearest directory that has both a link and its target. */
    private static String around(String link, String target) {
        String directory = link.substring(0, link.lastIndexOf('/'));
        return target.startsWith(directory + "/") ? directory : around(directory, target);
    }

    private static Use classify(
            Named use, List<String> covered, List<String> ofSafeKit, Disk disk) {
        String path = use.path();
        String real = UNSAFE_NAME.matcher(path).find() ? path : disk.realPath(path);
        Kind kind = kind(use, real, covered, ofSafeKit, disk);
        // A renewal, as of a certificate, adds a file and changes the link.
        String both = kind == Kind.FILE && disk.isLink(path) ? around(path, real) : "";
        var whole = new Named(use.mode(), use.user(), both);
        if (!both.isEmpty() && kind(whole, both, covered, ofSafeKit, disk) == Kind.DIRECTORY) {
            return new Use(Kind.DIRECTORY, use.mode(), use.user(), both, both);
        }
        return new Use(kind, use.mode(), use.user(), path, kind == Kind.UNSAFE ? path : real);
    }

    private static Kind kind(
            Named use, String real, List<String> covered, List<String> ofSafeKit, Disk disk) {
        boolean writes = use.mode() == Mode.WRITES;
        if (UNSAFE_NAME.matcher(real).find()) {
            return Kind.UNSAFE;
        }
        if (CopyList.isBelow(real, covered)) {
            return Kind.COVERED;
        }
        // What a container writes among the node's settings is not protected: that needs a warning.
        if (writes && NodePaths.isOwn(real) && disk.isDirectory(real)) {
            return Kind.SHARED;
        }
        if ((NodePaths.meansThisNode(use.path()) || NodePaths.meansThisNode(real))
                && !(writes && isUnpackagedData(real, disk))) {
            return Kind.NODE;
        }
        if (!disk.exists(real)) {
            return Kind.MISSING;
        }
        String fileSystem = disk.fileSystem(real);
        if ((use.mode() == Mode.READS && real.startsWith("/var/log/"))
                || (fileSystem.matches("tmpfs|ramfs") && disk.mountPoints().contains(real))) {
            return Kind.NODE;
        }
        if (NETWORK.matcher(fileSystem).matches()) {
            return Kind.NETWORK;
        }
        if (!real.equals(use.path()) && !disk.isTrusted(use.path())) {
            return Kind.UNSAFE;
        }
        if (isShared(real, ofSafeKit, disk)) {
            return Kind.SHARED;
        }
        if (disk.isDirectory(real)) {
            return Kind.DIRECTORY;
        }
        return disk.isFile(real) ? Kind.FILE : Kind.NODE; // A socket or a device.
    }

    /** Some applications keep data among packaged files, as in /usr/share/elasticsearch/data. */
    private static boolean isUnpackagedData(String real, Disk disk) {
        return AMONG_PACKAGES.matcher(real).matches()
                && disk.isDirectory(real)
                && !disk.belongsToPackage(real);
    }

    /** Whether replicating it would replace files that the other node needs for itself. */
    private static boolean isShared(String real, List<String> ofSafeKit, Disk disk) {
        return NodePaths.holdsFilesOfNode(real)
                || (real.matches("/home/[^/]+") && disk.isHomeDirectory(real))
                || CopyList.isBelow(real, ofSafeKit)
                || Stream.concat(ofSafeKit.stream(), disk.mountPoints().stream())
                        .anyMatch(each -> each.startsWith(real + "/"));
    }

    /** The real paths of a kind. */
    public List<String> paths(Kind kind) {
        return where(each -> each.kind() == kind).stream().map(Use::real).sorted().toList();
    }

    /** The first fitting use of each real path. */
    List<Use> where(Predicate<Use> fits) {
        var seen = new HashSet<String>();
        return uses.stream().filter(fits).filter(each -> seen.add(each.real())).toList();
    }

    /** The links on the way to what can move, each with a tab and its target. */
    public List<String> links(Disk disk) {
        var links = new LinkedHashSet<String>();
        for (Use use : uses) {
            if (use.real().equals(use.path())
                    || !List.of(Kind.DIRECTORY, Kind.FILE, Kind.INNER, Kind.COVERED)
                            .contains(use.kind())) {
                continue;
            }
            String path = use.path() + "/";
            for (int end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) {
                String link = path.substring(0, end);
                if (disk.isLink(link) && disk.realPath(link).matches("\\P{Cc}*")) {
                    links.add(link + "\t" + disk.realPath(link));
                }
            }
        }
        return List.copyOf(links);
    }

    /** What is not replicated, as lines of a module's script {@code report}. */
    public List<String> unreplicated() {
        return where(each ->
                        List.of(Kind.DIRECTORY, Kind.FILE, Kind.UNSAFE).contains(each.kind())
                                || (each.kind() == Kind.SHARED && each.mode() == Mode.WRITES))
                .stream()
                .map(each ->
                        String.join(
                                "\t",
                                "unreplicated",
                                each.real().replaceAll("\\p{Cc}", "\0"),
                                each.user(),
                                switch (each.kind()) {
                                    case SHARED -> "shared";
                                    case UNSAFE -> "unsafe";
                                    default -> "";
                                }))
                .toList();
    }
}
