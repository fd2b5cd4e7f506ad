package safekit.node.admin.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import safekit.core.diagnostics.health.Fact;
import safekit.node.admin.platform.module.OptionalFiles;

/**
 * Finds the packages of a service with dpkg or rpm. The queries are slow, so their results are kept
 * until the package database changes. Thread-safe.
 */
final class Packages {
    /** The prefix for a program whose directory is unknown. */
    static final String ANY_BIN = "/*bin/";

    private static final Path DPKG = Path.of("/var/lib/dpkg/status");
    private static final Path RPM = Path.of("/var/lib/rpm");
    private static final int NOT_FOUND = 1;
    private static final List<String> UNFINISHED =
            List.of("half-installed", "unpacked", "half-configured");

    private final Map<List<String>, Installed> cache = new ConcurrentHashMap<>();
    private volatile Unfinished unfinished = new Unfinished("", Map.of());

    private record Unfinished(String databaseVersion, Map<String, String> states) {}

    /**
     * The packages of one service.
     *
     * @param configFiles the configuration files that these packages declare
     */
    record Installed(String databaseVersion, List<Fact> packages, List<String> configFiles) {}

    /** Without the distribution's revision, which does not change how text is sorted. */
    static Fact glibc() throws IOException {
        String version =
                String.join("", query(List.of("getconf"), List.of("GNU_LIBC_VERSION")))
                        .replace("glibc ", "");
        return new Fact.InstalledPackage(Fact.GLIBC, Fact.GLIBC, version, "");
    }

    /** A text that changes whenever packages are installed or removed. */
    static String databaseVersion() {
        // A dpkg that is killed leaves its changes in the journal only.
        long journal = DPKG.resolveSibling("updates").toFile().lastModified();
        return Stream.of("rpmdb.sqlite", "rpmdb.sqlite-wal", "Packages", "Packages.db")
                .map(name -> " " + RPM.resolve(name).toFile().lastModified())
                .reduce(journal + " " + DPKG.toFile().lastModified(), String::concat);
    }

    /** Whether apt or dpkg is running. Trying to take their lock could make them fail. */
    static boolean isLocked() throws IOException {
        Path lock = DPKG.resolveSibling("lock-frontend");
        if (!Files.exists(lock)) {
            return false;
        }
        // The device is not compared, because on btrfs it differs from the one that stat reports.
        String inode = ":" + Files.getAttribute(lock, "unix:ino") + " 0 EOF";
        return Files.readAllLines(Path.of("/proc/locks")).stream()
                .anyMatch(line -> line.contains("POSIX") && line.endsWith(inode));
    }

    /**
     * All packages that dpkg has not completely installed, with their states. rpm has no such
     * states.
     */
    Map<String, String> unfinished() throws IOException {
        String version = databaseVersion();
        Unfinished known = unfinished;
        if (!known.databaseVersion().equals(version) && Files.exists(DPKG)) {
            var states = new TreeMap<String, String>();
            for (String line :
                    query(
                            List.of("dpkg-query", "-W"),
                            List.of("-f=${Package} ${db:Status-Status}\\n"))) {
                String[] fields = line.split(" ", -1);
                if (fields.length == 2 && UNFINISHED.contains(fields[1])) {
                    states.put(fields[0], fields[1]);
                }
            }
            known = new Unfinished(version, states);
            unfinished = known;
        }
        return known.states();
    }

    /** The first word of a service's name: {@code redis} for redis-server.service. */
    static String family(String service) {
        return service.replaceFirst("(?s)[^A-Za-z0-9_].*", "");
    }

    /**
     * The packages that own these files of the service, and those of the same family: the unit of
     * PostgreSQL belongs to postgresql-common, but the server is in postgresql-15.
     */
    Installed of(String service, List<String> files) throws IOException {
        List<String> key = Stream.concat(Stream.of(service), files.stream()).toList();
        String version = databaseVersion();
        Installed known = cache.get(key);
        if (known == null || !known.databaseVersion().equals(version)) {
            if (Files.exists(DPKG)) {
                known = fromDpkg(version, service, files);
            } else if (Files.exists(RPM)) {
                known = fromRpm(version, service, files);
            } else {
                throw new IOException("neither dpkg nor rpm is in use");
            }
            cache.put(key, known);
        }
        return known;
    }

    private static List<String> patterns(String service) {
        String family = family(service);
        return family.isEmpty() ? List.of(service) : List.of(family, family + "-*");
    }

    private static Installed fromDpkg(String version, String service, List<String> files)
            throws IOException {
        var names = new LinkedHashSet<>(patterns(service));
        // With a merged /usr, dpkg knows a file under only one of its two paths.
        var paths = new ArrayList<String>();
        for (String file : files) {
            paths.add(file);
            paths.add(file.startsWith("/usr/") ? file.substring(4) : "/usr" + file);
        }
        if (!paths.isEmpty()) {
            query(List.of("dpkg-query", "-S", "--"), paths).stream()
                    .filter(line -> line.contains(": /") && !line.startsWith("diversion "))
                    .forEach(line -> names.add(line.replaceFirst("[:,].*", "")));
        }
        String format = "-f=${db:Status-Status}\\t${Package}\\t${Version}\\n${Conffiles}\\n";
        var packages = new ArrayList<Fact>();
        var configFiles = new ArrayList<String>();
        boolean installed = false;
        for (String line : query(List.of("dpkg-query", "-W", format, "--"), List.copyOf(names))) {
            String[] fields = line.split("\t", -1);
            if (fields.length == 3) {
                installed = !fields[0].equals("not-installed") && !fields[0].equals("config-files");
                if (installed) {
                    packages.add(
                            new Fact.InstalledPackage(service, fields[1], fields[2], "apt-get"));
                }
            } else if (installed && line.startsWith(" /")) {
                configFiles.add(
                        line.strip().replaceFirst(" \\S+( obsolete| remove-on-upgrade)*$", ""));
            }
        }
        return new Installed(version, packages, configFiles);
    }

    private static Installed fromRpm(String version, String service, List<String> files)
            throws IOException {
        String format = "--queryformat=%{NAME}\\t%{EVR}\\n";
        var lines =
                new LinkedHashSet<>(query(List.of("rpm", "-qa", format, "--"), patterns(service)));
        for (String file : files) {
            for (String path : expanded(file)) {
                lines.addAll(query(List.of("rpm", "-qf", format), List.of(path)));
            }
        }
        String installer = Files.exists(Path.of("/usr/bin/zypper")) ? "zypper" : "dnf";
        var packages = new ArrayList<Fact>();
        var names = new ArrayList<String>();
        for (String line : lines) {
            String[] fields = line.split("\t", -1);
            if (fields.length == 2) {
                packages.add(new Fact.InstalledPackage(service, fields[0], fields[1], installer));
                names.add(fields[0]);
            }
        }
        List<String> listed = names.isEmpty() ? List.of() : query(List.of("rpm", "-qc"), names);
        return new Installed(
                version, packages, listed.stream().filter(line -> line.startsWith("/")).toList());
    }

    /** Unlike dpkg, rpm accepts no pattern. */
    private static List<String> expanded(String file) throws IOException {
        if (!file.startsWith(ANY_BIN)) {
            return List.of(file);
        }
        var directories =
                new ArrayList<>(OptionalFiles.list(Path.of("/usr"), "{bin,sbin,libexec}"));
        for (String parent : List.of("/usr", "/opt")) {
            OptionalFiles.list(Path.of(parent), "*")
                    .forEach(each -> directories.add(each.resolve("bin")));
        }
        return directories.stream()
                .map(each -> each.resolve(file.substring(ANY_BIN.length())))
                .filter(Files::exists)
                .map(Path::toString)
                .toList();
    }

    private static List<String> query(List<String> command, List<String> arguments)
            throws IOException {
        return SystemQuery.output(NOT_FOUND, command, arguments).lines().toList();
    }
}
