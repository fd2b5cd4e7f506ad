package safekit.core.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which file systems of a server are copied.
 *
 * @param local the mount points of those that are
 * @param excluded the paths on them that are not
 * @param network the types of the network file systems, by their mount points
 * @param skipped the other mount points whose files stay behind
 */
public record ServerFiles(
        List<String> local,
        List<String> excluded,
        Map<String, String> network,
        List<String> skipped,
        List<String> objections) {
    private static final List<String> NEVER_COPIED =
            List.of(
                    "/var/safekit-history",
                    "/var/safekit-replicas",
                    "/var/lib/safekit-servers",
                    "/var/lib/safekit-engines",
                    "/etc/safekit-moved",
                    "/lost+found");

    private static final String UNMOUNTED = "unmounted";
    private static final Pattern OF_THE_SYSTEM =
            Pattern.compile("(?s)/|/(proc|sys|dev|run)(/.*)?|/snap/.*");
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\x{FFFD}]");
    private static final Pattern NETWORK =
            Pattern.compile("nfs4?|cifs|smb3|ceph|glusterfs|davfs|autofs|fuse(\\..*)?");
    private static final Pattern WITHOUT_FILES =
            Pattern.compile(
                    "tmpfs|ramfs|overlay|nsfs|proc|sysfs|devtmpfs|devpts|mqueue|cgroup.*|rpc_pipefs");
    private static final Pattern NOT_COPIED =
            Pattern.compile("squashfs|iso9660|udf|ocfs2|gfs2|" + UNMOUNTED);

    private record Mount(String type, String device) {}

    /**
     * The paths that the administrator has excluded. The source still has to resolve their links.
     */
    public static List<String> chosen(ImportSettings settings) {
        return settings.excluded().stream()
                .map(each -> each.stripLeading().replaceFirst("[/ ]+$", ""))
                .filter(path -> path.startsWith("/"))
                .toList();
    }

    /**
     * The files that the copy must not have under any path: SafeKit with its keys, the data of the
     * machine's modules, and swap files. The source still has to resolve their links.
     */
    public static List<String> forbidden(ServerFacts facts, List<String> ofSafeKit) {
        Stream<String> swapFiles =
                Stream.concat(
                        facts.rows("swap", 2).stream()
                                .filter(row -> row.get(1).equals("file"))
                                .map(row -> row.getFirst().replace("\\040", " ")),
                        facts.rows("fstab", 3).stream()
                                .filter(row -> row.get(1).equals("swap"))
                                .map(row -> ServerFacts.unescape(row.get(2)))
                                .filter(path -> !path.startsWith("/dev/")));
        return Stream.of(
                        ofSafeKit.stream(),
                        NEVER_COPIED.stream(),
                        facts.moduleElements("replicated").map(each -> each.value("dir")),
                        swapFiles)
                .flatMap(each -> each)
                .filter(path -> path.startsWith("/"))
                .distinct()
                .toList();
    }

    /**
     * The other paths that show these files, because a file system is mounted more than once.
     *
     * @param paths without links
     */
    public static List<String> aliases(ServerFacts facts, List<String> paths) {
        List<View> views = facts.rows("view", 3).stream().map(View::of).toList();
        var aliases = new TreeSet<String>();
        for (String path : paths) {
            for (View own : views.stream().filter(each -> isIn(path, each.point())).toList()) {
                String inside = own.root() + path.substring(own.point().length());
                for (View other :
                        views.stream()
                                .filter(each -> each.device().equals(own.device()))
                                .toList()) {
                    if (isIn(inside, other.root())) {
                        aliases.add(other.point() + inside.substring(other.root().length()));
                    } else if (isIn(other.root(), inside)) {
                        aliases.add(other.point());
                    }
                }
            }
        }
        aliases.remove("");
        aliases.removeAll(paths);
        return List.copyOf(aliases);
    }

    /** A mount that shows a directory of a file system. The top directory is the empty path. */
    private record View(String point, String device, String root) {
        static View of(List<String> row) {
            return new View(path(row.get(0)), row.get(1), path(row.get(2)));
        }

        private static String path(String escaped) {
            return escaped.equals("/") ? "" : ServerFacts.unescape(escaped);
        }
    }

    private static boolean isIn(String path, String directory) {
        return CopyList.isBelow(path, List.of(directory));
    }

    /**
     * @param unwanted the {@link #chosen} and {@link #forbidden} paths without links, and the
     *     {@link #aliases} of the latter
     */
    public static ServerFiles of(ServerFacts facts, List<String> unwanted) {
        var files =
                new ServerFiles(
                        new ArrayList<>(List.of("/")),
                        new ArrayList<>(unwanted),
                        new TreeMap<>(),
                        new ArrayList<>(),
                        new ArrayList<>());
        List<String> binds =
                facts.rows("fstab", 4).stream()
                        .filter(row -> row.get(3).matches("(.*,)?r?bind(,.*)?"))
                        .map(List::getFirst)
                        .toList();
        mounts(facts)
                .forEach((escaped, mount) -> {
                    String point = ServerFacts.unescape(escaped);
                    if (OF_THE_SYSTEM.matcher(point).matches()) {
                        return;
                    }
                    if (UNPRINTABLE.matcher(point).find()) {
                        files.objections.add(
                                "the mount point %s has a control character or is not UTF-8. Unmount it"
                                        .formatted(escaped));
                    } else if (!CopyList.isBelow(point, unwanted)) {
                        files.add(point, mount, binds.contains(escaped));
                    }
                });
        return files;
    }

    /** The last line of each mount point counts, so one that is only in /etc/fstab is unmounted. */
    private static Map<String, Mount> mounts(ServerFacts facts) {
        var mounts = new TreeMap<String, Mount>();
        for (List<String> row : facts.rows("fstab", 1)) {
            if (row.getFirst().startsWith("/")) {
                mounts.put(row.getFirst(), new Mount(UNMOUNTED, ""));
            }
        }
        for (List<String> row : facts.rows("mounted", 2)) {
            mounts.put(row.getFirst(), new Mount(row.get(1), row.size() > 2 ? row.get(2) : ""));
        }
        return mounts;
    }

    private void add(String point, Mount mount, boolean isBind) {
        String type = mount.type();
        if (isBind) {
            excluded.add(point);
        } else if (NETWORK.matcher(type).matches()) {
            // Root may not even be able to look at its mount point.
            network.put(point, type);
            excluded.add(point);
        } else if (!WITHOUT_FILES.matcher(type).matches()) {
            boolean isOnDisk = type.equals("zfs") || mount.device().startsWith("/dev/");
            (isOnDisk && !NOT_COPIED.matcher(type).matches() ? local : skipped).add(point);
        }
    }
}
