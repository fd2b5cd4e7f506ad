package safekit.node.admin.coverage;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import safekit.linux.file.PinnedPath;
import safekit.linux.process.Program;
import safekit.node.admin.platform.module.OptionalFiles;

/**
 * Reads the database of dpkg or rpm. That is slow, so results are kept until it changes. Its list
 * of files can be larger than our heap. Thread-safe.
 */
public final class Packages {
    /** The prefix for a program whose directory is unknown. */
    public static final String ANY_BIN = "/*bin/";

    private static final Path DPKG = Path.of("/var/lib/dpkg/status");
    private static final Path RPM = Path.of("/var/lib/rpm");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int MAX_SETTINGS_BYTES = 4 << 20;
    private static final Pattern SETTING =
            Pattern.compile(" (/.*?) (\\S+)( obsolete| remove-on-upgrade)*");
    private static final Pattern MERGED = Pattern.compile("/(lib|s?bin/)");
    private static final Pattern LAYOUT =
            Pattern.compile("/etc/.*|.*\\.service|(/usr/lib|/usr/share|/var/[^/]+|/[^/]+)?/[^/]+");

    /** rpm has no priorities. */
    private static final Pattern BASE_SYSTEM =
            Pattern.compile("bash|filesystem|setup|(coreutils|glibc|openssl|systemd|util-linux).*");

    private static final Cache<Map<String, Installed>> INSTALLED = new Cache<>();
    private static final Cache<Map<String, Set<String>>> SHIPPERS = new Cache<>();
    private static final Cache<Set<String>> NAMES = new Cache<>();

    /**
     * @param state as dpkg names it, such as half-installed
     * @param source the source package from which it was built
     * @param dependencies as the package manager lists them
     * @param settings its configuration files, each with its MD5 sum, which rpm leaves empty
     */
    public record Installed(
            String name,
            String version,
            String state,
            String priority,
            String source,
            String dependencies,
            Map<String, String> settings) {}

    /** The package of a file, and whether the file differs from what that has installed. */
    public record Owner(String name, boolean edited) {}

    private interface Query<T> {
        T run() throws IOException;
    }

    private static final class Cache<T> {
        private final Map<Object, T> results = new HashMap<>();
        private String version = "";

        synchronized T get(Object key, Query<T> query) throws IOException {
            String now = databaseVersion();
            if (!now.equals(version)) {
                results.clear();
                version = now;
            }
            T result = results.get(key);
            if (result == null) {
                result = query.run();
                results.put(key, result);
            }
            return result;
        }
    }

    private Packages() {}

    /** A text that changes whenever packages are installed or removed. */
    public static String databaseVersion() {
        // A dpkg that is killed leaves its changes in the journal only.
        long journal = DPKG.resolveSibling("updates").toFile().lastModified();
        return Stream.of("rpmdb.sqlite", "rpmdb.sqlite-wal", "Packages", "Packages.db")
                .map(name -> " " + RPM.resolve(name).toFile().lastModified())
                .reduce(journal + " " + DPKG.toFile().lastModified(), String::concat);
    }

    /** Whether apt or dpkg is running. Trying to take their lock could make them fail. */
    public static boolean isLocked() throws IOException {
        Path lock = DPKG.resolveSibling("lock-frontend");
        if (!Files.exists(lock)) {
            return false;
        }
        // The device is not compared, because on btrfs it differs from the one that stat reports.
        String inode = ":" + Files.getAttribute(lock, "unix:ino") + " 0 EOF";
        return Files.readAllLines(Path.of("/proc/locks")).stream()
                .anyMatch(line -> line.contains("POSIX") && line.endsWith(inode));
    }

    public static String installer() {
        return Files.exists(DPKG)
                ? "apt-get"
                : Files.exists(Path.of("/usr/bin/zypper")) ? "zypper" : "dnf";
    }

    /** By their names. Some may be unfinished. */
    public static Map<String, Installed> installed() throws IOException {
        return INSTALLED.get("", Packages::readInstalled);
    }

    private static Map<String, Installed> readInstalled() throws IOException {
        var all = new ArrayList<Installed>();
        boolean isDpkg = Files.exists(DPKG);
        query(
                List.of(
                        "-W",
                        "-f=${Package}\\t${Version}\\t${db:Status-Status}\\t${Priority}\\t${source:Package}\\t${Depends}\\n${Conffiles}\\n"),
                List.of(
                        "-qa",
                        "--queryformat=%{NAME}\\t%{EVR}\\tinstalled\\t\\t%{SOURCERPM}\\t[%{REQUIRENAME},]\\n[%{FILEFLAGS:fflags} %{FILENAMES}\\n]"),
                line -> {
                    String[] fields = line.split("\t", -1);
                    Matcher setting = SETTING.matcher(line);
                    if (fields.length == 6 && !fields[0].contains(" ")) {
                        var files = new TreeMap<String, String>();
                        all.add(
                                new Installed(
                                        fields[0], fields[1], fields[2], fields[3], fields[4],
                                        fields[5], files));
                    } else if (isDpkg && setting.matches()) {
                        all.getLast().settings().put(setting.group(1), setting.group(2));
                    } else if (line.startsWith("c")) {
                        all.getLast().settings().put(line.substring(line.indexOf(' ') + 1), "");
                    }
                });
        all.removeIf(each -> each.state().matches("not-installed|config-files"));
        var byName = new TreeMap<String, Installed>();
        all.forEach(each -> byName.putIfAbsent(each.name(), each));
        return byName;
    }

    /** Whether every machine has it, so that using it says nothing about an application. */
    static boolean isBaseSystem(String name) throws IOException {
        Installed found = installed().get(name);
        return BASE_SYSTEM.matcher(name).matches()
                || (found != null && found.priority().matches("required|important|standard"));
    }

    /**
     * These packages, and those that they require from the same source. Distributions split a
     * server, and put its settings into a package such as firebird3.0-common.
     */
    static Set<String> withParts(Set<String> names, Map<String, Installed> installed) {
        var all = new HashSet<>(names);
        var open = new ArrayDeque<>(names);
        while (!open.isEmpty()) {
            Installed whole = installed.get(open.remove());
            if (whole == null) {
                continue;
            }
            for (String word : whole.dependencies().split("[\\s,|:(]+", -1)) {
                Installed part = installed.get(word);
                if (part != null && part.source().equals(whole.source()) && all.add(word)) {
                    open.add(word);
                }
            }
        }
        return all;
    }

    /** The first word of a service's name: {@code redis} for redis-server.service. */
    public static String family(String service) {
        return service.replaceFirst("(?s)[^A-Za-z0-9_].*", "");
    }

    /**
     * The packages that own these files of the service, and those of the same family: the unit of
     * PostgreSQL belongs to postgresql-common, but the server is in postgresql-15.
     */
    public static List<Installed> of(String service, List<String> files) throws IOException {
        if (Files.notExists(DPKG) && Files.notExists(RPM)) {
            throw new IOException("neither dpkg nor rpm is in use");
        }
        Set<String> owners = files.isEmpty() ? Set.of() : NAMES.get(files, () -> lookUp(files));
        String family = family(service).isEmpty() ? service : family(service);
        Predicate<String> isRelative = name -> (name + "-").startsWith(family + "-");
        return installed().values().stream()
                .filter(each -> owners.contains(each.name()) || isRelative.test(each.name()))
                .toList();
    }

    private static Set<String> lookUp(List<String> files) throws IOException {
        var dpkg = new ArrayList<>(List.of("-S", "--"));
        var rpm = new ArrayList<>(List.of("-qf", "--queryformat=%{NAME}: /\\n"));
        for (String file : files) {
            // With a merged /usr, dpkg knows a file under only one of its two paths.
            dpkg.addAll(
                    List.of(file, file.startsWith("/usr/") ? file.substring(4) : "/usr" + file));
            rpm.addAll(
                    file.startsWith(ANY_BIN)
                            ? programs(file.substring(ANY_BIN.length()))
                            : List.of(file));
        }
        var names = new HashSet<String>();
        query(dpkg, rpm, line -> names.add(line.replaceFirst("[:,].*", "")));
        return names;
    }

    /** Unlike dpkg, rpm accepts no pattern. */
    private static List<String> programs(String name) throws IOException {
        var paths =
                new ArrayList<>(
                        List.of("/usr/bin/" + name, "/usr/sbin/" + name, "/usr/libexec/" + name));
        for (String parent : List.of("/usr", "/opt")) {
            OptionalFiles.list(Path.of(parent), "*").stream()
                    .map(each -> each.resolve("bin").resolve(name))
                    .filter(Files::exists)
                    .forEach(each -> paths.add(each.toString()));
        }
        return paths;
    }

    /** The packages that list each unit, each path in /etc, and the directories near the top. */
    public static Map<String, Set<String>> layout() throws IOException {
        return SHIPPERS.get("", Packages::readLayout);
    }

    private static Map<String, Set<String>> readLayout() throws IOException {
        var shippers = new TreeMap<String, Set<String>>();
        eachFile(
                LAYOUT.asMatchPredicate(),
                (name, path, _) -> shippers.computeIfAbsent(path, _ -> new HashSet<>()).add(name));
        return shippers;
    }

    /** The owners of those paths that have one. */
    public static Map<String, Owner> owners(Set<String> paths) throws IOException {
        var owners = new HashMap<String, Owner>();
        eachFile(
                paths::contains,
                (name, path, latest) -> {
                    boolean isNewer = new File(path).lastModified() > latest;
                    boolean isLink = Files.isSymbolicLink(Path.of(path));
                    owners.put(path, new Owner(name, isNewer && !isLink));
                });
        // The edit of a conffile outlasts upgrades, and so may be older than its package.
        for (Installed each : installed().values()) {
            for (var setting : each.settings().entrySet()) {
                if (owners.containsKey(setting.getKey()) && setting.getValue().length() == 32) {
                    boolean edited = !md5(Path.of(setting.getKey())).equals(setting.getValue());
                    owners.put(setting.getKey(), new Owner(each.name(), edited));
                }
            }
        }
        return owners;
    }

    /** An account may own the file. A huge one, or its link, counts as edited. */
    static String md5(Path file) throws IOException {
        try {
            return Files.isRegularFile(file)
                    ? DigestUtils.md5Hex(PinnedPath.read(file, MAX_SETTINGS_BYTES))
                    : "";
        } catch (PinnedPath.UntrustedLink _) {
            return "";
        }
    }

    private interface Visitor {
        /**
         * @param latest the latest time that the package can have given the file
         */
        void visit(String name, String path, long latest);
    }

    private static void eachFile(Predicate<String> wanted, Visitor visitor) throws IOException {
        // With a merged /usr, a package may list /usr/lib as /lib.
        boolean isMerged = Files.isSymbolicLink(Path.of("/lib"));
        Visitor listed =
                (name, path, latest) -> {
                    String real =
                            isMerged && MERGED.matcher(path).lookingAt() ? "/usr" + path : path;
                    if (wanted.test(real)) {
                        visitor.visit(name, real, latest);
                    }
                };
        if (Files.notExists(DPKG)) {
            query(
                    List.of(),
                    List.of("-qa", "--queryformat=[%{=NAME} %{FILEMTIMES} %{FILENAMES}\\n]"),
                    line -> {
                        String[] fields = line.split(" ", 3);
                        if (fields.length == 3 && fields[1].matches("\\d+")) {
                            listed.visit(fields[0], fields[2], Long.parseLong(fields[1]) * 1000);
                        }
                    });
        }
        for (Path list : OptionalFiles.list(DPKG.resolveSibling("info"), "*.list")) {
            String name = String.valueOf(list.getFileName()).replaceFirst("(:\\w+)?\\.list$", "");
            long installed = list.toFile().lastModified();
            eachLine(list, path -> listed.visit(name, path, installed));
        }
    }

    /** Runs the program that this node has. A search that finds nothing is no failure. */
    private static void query(List<String> dpkg, List<String> rpm, Consumer<String> lines)
            throws IOException {
        if (Files.notExists(DPKG) && Files.notExists(RPM)) {
            return;
        }
        String program = Files.exists(DPKG) ? "dpkg-query" : "rpm";
        List<String> arguments = Files.exists(DPKG) ? dpkg : rpm;
        Path output = Files.createTempFile("safekit-packages", "");
        try {
            Program redirected =
                    Program.of("sh", "-c", "LC_ALL=C exec \"$@\" >\"$0\"", "" + output, program);
            Program.Result result = redirected.arguments(arguments).run(TIMEOUT);
            if (result.killed()
                    || (!result.succeeded() && !arguments.getFirst().matches("-S|-qf"))) {
                throw new IOException(program + " failed: " + result.errors().strip());
            }
            eachLine(output, lines);
        } finally {
            Files.delete(output);
        }
    }

    /** Unlike Files.lines, this accepts names that are not UTF-8. */
    private static void eachLine(Path file, Consumer<String> lines) throws IOException {
        try (var text = new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8)) {
            new BufferedReader(text).lines().forEach(lines);
        }
    }
}
