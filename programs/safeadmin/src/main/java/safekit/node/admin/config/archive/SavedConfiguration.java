package safekit.node.admin.config.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * A configuration that {@link History} keeps, for reading without unpacking it.
 *
 * @param date such as {@code 2026-12-20_03-10-00}
 */
public record SavedConfiguration(String date, Path archive) {
    /** Receives each file. */
    public interface Visitor {
        /**
         * @param name the path below the module's directory
         * @param restricted whether its mode, or that of a directory, keeps other users from it
         */
        void visit(String name, boolean restricted, InputStream content) throws IOException;
    }

    public boolean wasApplied() throws IOException {
        try (var zip = new ZipFile(archive.toFile(), ArchiveEntries.OEM)) {
            String author = zip.getComment();
            return author == null || !author.endsWith(History.NOT_APPLIED);
        }
    }

    public void read(Visitor visitor) throws IOException {
        try (var zip = new ZipFile(archive.toFile(), ArchiveEntries.OEM)) {
            List<? extends ZipEntry> entries = Collections.list(zip.entries());
            List<String> closedDirectories =
                    entries.stream()
                            .filter(entry -> entry.isDirectory() && denies(entry, 'x'))
                            .map(SavedConfiguration::prefix)
                            .toList();
            for (ZipEntry entry : entries) {
                if (!entry.isDirectory()) {
                    String name = name(entry);
                    boolean restricted =
                            denies(entry, 'r')
                                    || closedDirectories.stream().anyMatch(name::startsWith);
                    try (InputStream in = zip.getInputStream(entry)) {
                        visitor.visit(name, restricted, in);
                    }
                }
            }
        }
    }

    private static String name(ZipEntry entry) {
        return new String(ArchiveEntries.name(entry), UTF_8);
    }

    /** The beginning of the names of all files in a directory; empty for the module's own. */
    private static String prefix(ZipEntry directory) {
        String name = name(directory);
        return name.equals("./") ? "" : name.endsWith("/") ? name : name + "/";
    }

    /** Whether users other than the owner and the group lack this permission. */
    private static boolean denies(ZipEntry entry, char permission) {
        ArchiveEntries.Access access = ArchiveEntries.access(entry);
        return access != null && access.mode().indexOf(permission, 6) < 0;
    }
}
