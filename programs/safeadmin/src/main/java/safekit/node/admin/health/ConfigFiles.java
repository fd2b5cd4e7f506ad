package safekit.node.admin.health;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import safekit.core.diagnostics.health.Fact;
import safekit.node.admin.platform.module.EditableFiles;
import safekit.node.admin.platform.module.OptionalFiles;

/** Computes the digests of a service's configuration files outside the replicated directories. */
final class ConfigFiles {
    private static final int MAX_FILES = 2000;
    private static final int MAX_BYTES_PER_FILE = 1 << 20;

    /** Directories of /etc that hold files of many packages, besides those that end in ".d". */
    private static final Set<String> SHARED =
            Set.of(
                    "apparmor",
                    "apt",
                    "bash_completion",
                    "cron",
                    "dbus-1",
                    "default",
                    "dhcp",
                    "init",
                    "logcheck",
                    "network",
                    "NetworkManager",
                    "ppp",
                    "resolvconf",
                    "security",
                    "ssl",
                    "sv",
                    "sysconfig",
                    "systemd",
                    "udev",
                    "ufw",
                    "xdg");

    private ConfigFiles() {}

    /**
     * The directory of /etc that the application has to itself, such as /etc/mysql for
     * /etc/mysql/mariadb.cnf; otherwise the file itself. Administrators add files there that no
     * package declares.
     */
    static Path ownDirectory(Path file) {
        if (!file.startsWith("/etc") || file.getNameCount() < 3) {
            return file;
        }
        String name = file.getName(1).toString();
        boolean shared = name.endsWith(".d") || SHARED.contains(name.replaceFirst("\\..*", ""));
        return shared ? file : Path.of("/etc", name);
    }

    /** The digests of these files, and of all files in these directories. */
    static List<Fact> of(String service, Collection<Path> roots, List<Path> replicated)
            throws IOException {
        var files = new TreeSet<Path>();
        for (Path root : new TreeSet<>(roots)) {
            collect(root, replicated, files);
        }
        var facts = new ArrayList<Fact>();
        for (Path file : files) {
            facts.add(new Fact.ConfigFile(service, file.toString(), digest(file)));
        }
        return facts;
    }

    /** Walks in sorted order, so that all nodes stop at the same file if there are too many. */
    private static void collect(Path path, List<Path> replicated, Set<Path> files)
            throws IOException {
        if (files.size() >= MAX_FILES || replicated.stream().anyMatch(path::startsWith)) {
            return;
        }
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (Path entry : OptionalFiles.list(path, "*")) {
                collect(entry, replicated, files);
            }
        } else if (Files.isSymbolicLink(path) || Files.isRegularFile(path)) {
            files.add(path);
        }
    }

    private static String digest(Path file) throws IOException {
        if (Files.isSymbolicLink(file)) {
            String link = "link to " + Files.readSymbolicLink(file);
            return EditableFiles.signature(link.getBytes(StandardCharsets.UTF_8));
        }
        try (InputStream in = Files.newInputStream(file)) {
            return EditableFiles.signature(in.readNBytes(MAX_BYTES_PER_FILE));
        }
    }
}
