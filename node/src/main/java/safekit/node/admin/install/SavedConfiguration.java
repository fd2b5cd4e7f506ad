package safekit.node.admin.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Collections;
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
         * @param restricted whether its mode keeps other users from reading it
         */
        void visit(String name, boolean restricted, InputStream content) throws IOException;
    }

    public void read(Visitor visitor) throws IOException {
        try (var zip = new ZipFile(archive.toFile(), ArchiveEntries.OEM)) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (!entry.isDirectory()) {
                    ArchiveEntries.Access access = ArchiveEntries.access(entry);
                    boolean restricted = access != null && !access.mode().matches(".{6}r..");
                    try (InputStream in = zip.getInputStream(entry)) {
                        visitor.visit(
                                new String(ArchiveEntries.name(entry), UTF_8), restricted, in);
                    }
                }
            }
        }
    }
}
