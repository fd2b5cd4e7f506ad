package safekit.node.admin.coverage;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.linux.file.PinnedPath;
import safekit.linux.process.Program;
import safekit.node.admin.platform.module.OptionalFiles;

/** Looks files up in the database of dpkg or rpm, which can be larger than our heap. */
public final class PackagedFiles {
    private static final Path DPKG = Path.of("/var/lib/dpkg/info");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Pattern CONFFILE = Pattern.compile(" (/.*) (\\p{XDigit}{32})");

    /** rpm has no priorities. */
    private static final Pattern BASE_SYSTEM =
            Pattern.compile("bash|filesystem|setup|(coreutils|glibc|openssl|systemd|util-linux).*");

    private static final int MAX_CONFFILE_BYTES = 4 << 20;

    record Owner(String name, boolean edited) {}

    private PackagedFiles() {}

    /** The owners of those paths that have one. */
    static Map<String, Owner> owners(Set<String> paths) throws IOException {
        var owners = new HashMap<String, Owner>();
        eachFile((name, path, latest) -> add(owners, paths, path, name, latest));
        if (Files.notExists(DPKG)) {
            return owners;
        }
        // The edit of a conffile outlasts upgrades, and so may be older than its package.
        var digests = new HashMap<String, String>();
        eachLine(
                DPKG.resolveSibling("status"),
                line -> {
                    Matcher conffile = CONFFILE.matcher(line);
                    if (conffile.matches() && paths.contains(conffile.group(1))) {
                        digests.put(conffile.group(1), conffile.group(2));
                    }
                });
        for (var each : digests.entrySet()) {
            boolean edited = !md5(Path.of(each.getKey())).equals(each.getValue());
            owners.computeIfPresent(each.getKey(), (_, owner) -> new Owner(owner.name(), edited));
        }
        return owners;
    }

    private interface Visitor {
        /**
         * @param latest the latest time that the package can have given the file
         */
        void visit(String name, String path, long latest);
    }

    private static void eachFile(Visitor visitor) throws IOException {
        if (Files.notExists(DPKG)) {
            rpm(
                    "[%{=NAME} %{FILEMTIMES} %{FILENAMES}\\n]",
                    line -> {
                        String[] fields = line.split(" ", 3);
                        if (fields.length == 3 && fields[1].matches("\\d+")) {
                            visitor.visit(fields[0], fields[2], Long.parseLong(fields[1]) * 1000);
                        }
                    });
        }
        for (Path list : OptionalFiles.list(DPKG, "*.list")) {
            String name = nameOf(list);
            long installed = list.toFile().lastModified();
            eachLine(list, path -> visitor.visit(name, path, installed));
        }
    }

    /** The packages that list each of the wanted paths. Many can share a directory. */
    public static Map<String, Set<String>> shippers(Predicate<String> isWanted) throws IOException {
        var shippers = new TreeMap<String, Set<String>>();
        eachFile(
                (name, path, _) -> {
                    // With a merged /usr, a package may list /usr/lib as /lib.
                    String real = path.startsWith("/lib/") ? "/usr" + path : path;
                    if (isWanted.test(real)) {
                        shippers.computeIfAbsent(real, _ -> new HashSet<>()).add(name);
                    }
                });
        return shippers;
    }

    /** Those that every machine has, so that using one says nothing about an application. */
    static Set<String> withoutBaseSystem(Set<String> names) throws IOException {
        var others = new TreeSet<>(names);
        others.removeIf(BASE_SYSTEM.asMatchPredicate());
        Path status = DPKG.resolveSibling("status");
        if (Files.exists(status)) {
            var current = new StringBuilder();
            eachLine(
                    status,
                    line -> {
                        if (line.startsWith("Package: ")) {
                            current.replace(0, current.length(), line.substring(9));
                        } else if (line.startsWith("Priority: ")
                                && line.matches("Priority: (required|important|standard)")) {
                            others.remove(current.toString());
                        }
                    });
        }
        return others;
    }

    private static void add(
            Map<String, Owner> owners, Set<String> wanted, String path, String name, long latest) {
        // With a merged /usr, a package may list /usr/lib as /lib.
        String real = path.startsWith("/usr/") || wanted.contains(path) ? path : "/usr" + path;
        if (wanted.contains(real)) {
            owners.put(
                    real,
                    new Owner(
                            name,
                            new File(real).lastModified() > latest
                                    && !Files.isSymbolicLink(Path.of(real))));
        }
    }

    /** An account may own the file. A huge one, or its link, counts as edited. */
    static String md5(Path file) throws IOException {
        try {
            return Files.isRegularFile(file)
                    ? HexFormat.of()
                            .formatHex(
                                    MessageDigest.getInstance("MD5")
                                            .digest(PinnedPath.read(file, MAX_CONFFILE_BYTES)))
                    : "";
        } catch (PinnedPath.UntrustedLink _) {
            return "";
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(e);
        }
    }

    static List<String> installed() throws IOException {
        var names = new ArrayList<String>();
        if (Files.exists(DPKG)) {
            OptionalFiles.list(DPKG, "*.md5sums").forEach(each -> names.add(nameOf(each)));
        } else {
            rpm("%{NAME}\\n", names::add);
        }
        return names;
    }

    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("(:\\w+)?\\.\\w+$", "");
    }

    private static void rpm(String format, Consumer<String> lines) throws IOException {
        if (Files.notExists(Path.of("/var/lib/rpm"))) {
            return;
        }
        Path output = Files.createTempFile("safekit-rpm", "");
        try {
            Program.Result result =
                    Program.of(
                                    "sh",
                                    "-c",
                                    "exec rpm -qa --queryformat=\"$0\" >\"$1\"",
                                    format,
                                    output.toString())
                            .run(TIMEOUT);
            if (!result.succeeded()) {
                throw new IOException("rpm failed: " + result.errors().strip());
            }
            eachLine(output, lines);
        } finally {
            Files.delete(output);
        }
    }

    /** Unlike Files.lines, this accepts names that are not UTF-8. */
    private static void eachLine(Path file, Consumer<String> lines) throws IOException {
        try (var reader =
                new BufferedReader(
                        new InputStreamReader(
                                Files.newInputStream(file), StandardCharsets.UTF_8))) {
            reader.lines().forEach(lines);
        }
    }
}
