package safekit.node.admin.coverage;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import safekit.linux.process.Program;
import safekit.node.admin.install.OptionalFiles;

/** Looks files up in the database of dpkg or rpm. */
final class PackagedFiles {
    private static final Path DPKG = Path.of("/var/lib/dpkg/info");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /**
     * A package gives its files the time of its build, so a file that is newer than its
     * installation was edited.
     */
    record Owner(String name, long installedMillis) {
        boolean hasSupplied(String file) {
            return new File(file).lastModified() <= installedMillis;
        }
    }

    private PackagedFiles() {}

    /** The owners of those paths that have one. */
    static Map<String, Owner> owners(Set<String> paths) throws IOException {
        var owners = new HashMap<String, Owner>();
        for (Path list : OptionalFiles.list(DPKG, "*.list")) {
            var owner = new Owner(nameOf(list), list.toFile().lastModified());
            new String(Files.readAllBytes(list), StandardCharsets.UTF_8)
                    .lines()
                    .forEach(path -> add(owners, paths, path, owner));
        }
        if (Files.notExists(DPKG)) {
            var owner = new Owner("", 0);
            for (String line : rpm("%{INSTALLTIME} %{NAME}\\n[%{FILENAMES}\\n]")) {
                if (line.startsWith("/")) {
                    add(owners, paths, line, owner);
                } else if (line.matches("\\d+ .+")) {
                    String[] fields = line.split(" ", 2);
                    owner = new Owner(fields[1], Long.parseLong(fields[0]) * 1000);
                }
            }
        }
        return owners;
    }

    /** With a merged /usr, a package may list /usr/lib as /lib. */
    private static void add(
            Map<String, Owner> owners, Set<String> wanted, String path, Owner owner) {
        String real = path.startsWith("/usr/") || wanted.contains(path) ? path : "/usr" + path;
        if (wanted.contains(real)) {
            owners.put(real, owner);
        }
    }

    static List<String> installed() throws IOException {
        return Files.exists(DPKG)
                ? OptionalFiles.list(DPKG, "*.md5sums").stream().map(PackagedFiles::nameOf).toList()
                : rpm("%{NAME}\\n");
    }

    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("(:\\w+)?\\.\\w+$", "");
    }

    private static List<String> rpm(String format) throws IOException {
        if (Files.notExists(Path.of("/var/lib/rpm"))) {
            return List.of();
        }
        Program.Result result = Program.of("rpm", "-qa", "--queryformat=" + format).run(TIMEOUT);
        if (!result.succeeded()) {
            throw new IOException("rpm failed: " + result.errors().strip());
        }
        return result.output().lines().toList();
    }
}
