package safekit.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.anonymize.Anonymizer;
import safekit.core.diagnostics.anonymize.CatalogXml;
import safekit.core.diagnostics.anonymize.Identifiers.Entry;
import safekit.core.diagnostics.anonymize.LeakSearch;
import safekit.core.diagnostics.anonymize.SnapshotFiles;

/** Writes the anonymized copy of a snapshot, holding one of its files in memory at a time. */
final class AnonymizedSnapshot {
    private static final String CATALOG = "anoncatalog.xml";
    private static final int MAX_FILE_BYTES = 64 << 20;

    private final Path source;
    private final Anonymizer anonymizer;
    private final List<Pattern> exclusions;
    private final Set<String> omitted = new TreeSet<>();

    AnonymizedSnapshot(Path source, Anonymizer anonymizer, List<Pattern> exclusions) {
        this.source = source;
        this.anonymizer = anonymizer;
        this.exclusions = exclusions;
    }

    /** The names of the files that were left out without being asked for. */
    Set<String> omitted() {
        return omitted;
    }

    /** Both files are private, and appear only if the copy has passed the search for originals. */
    void write(Path target, Path catalog) throws IOException {
        Path draft = draftOf(target);
        try {
            try (OutputStream out = create(draft);
                    ZipFile zip = open()) {
                learn(zip);
                copy(zip, out);
            } catch (ZipException e) {
                throw new IOException(
                        "%s cannot be read as a zip file without a password: %s"
                                .formatted(source, e.getMessage()),
                        e);
            }
            search(draft);
            Files.move(draft, target);
            draft = draftOf(target);
            try (OutputStream out = create(draft)) {
                out.write(CatalogXml.write(anonymizer.identifiers(), true).getBytes(UTF_8));
            }
            Files.move(draft, catalog);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private static Path draftOf(Path target) {
        Path draft = target.resolveSibling(".anontool" + UUID.randomUUID() + ".tmp");
        draft.toFile().deleteOnExit(); // After Ctrl-C.
        return draft;
    }

    /** In one step, because the owner of the directory could replace the file with a link. */
    private static OutputStream create(Path draft) throws IOException {
        var options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        var mode = PosixFilePermissions.fromString("rw-------");
        return Channels.newOutputStream(
                Files.newByteChannel(draft, options, PosixFilePermissions.asFileAttribute(mode)));
    }

    /** Info-ZIP does not mark UTF-8 names, and Windows writes names that are not UTF-8. */
    private ZipFile open() throws IOException {
        Files.newInputStream(source).close(); // Reports a missing permission as such.
        try {
            return new ZipFile(source.toFile(), UTF_8);
        } catch (ZipException notUtf8) {
            return new ZipFile(source.toFile(), ISO_8859_1);
        }
    }

    /** Also learns from excluded files, which may be the only ones to reveal a name. */
    private void learn(ZipFile zip) throws IOException {
        if (zip.getEntry(CATALOG) != null) {
            throw new IOException(source + " is already anonymized");
        }
        var configurations = new ArrayList<String>();
        var owners = new ArrayList<SnapshotFiles.Owner>();
        for (ZipEntry file : files(zip)) {
            SnapshotFiles.Owner owner = SnapshotFiles.owner(file.getName());
            if (owner != null && !owners.contains(owner)) {
                owners.add(owner);
            }
            String text = SnapshotFiles.isConfiguration(file.getName()) ? text(zip, file) : null;
            if (text != null) {
                configurations.add(text);
            }
        }
        if (owners.isEmpty()) {
            throw new IOException(
                    source
                            + " is not a snapshot: it has no directory snapshot_NODE_AM/AM. Make one"
                            + " with safekit snapshot");
        }
        anonymizer.learnConfigurations(owners, configurations);
        for (ZipEntry file : files(zip)) {
            String text = SnapshotFiles.isIncluded(file.getName()) ? text(zip, file) : null;
            if (text != null) {
                anonymizer.learn(file.getName(), text);
            }
        }
    }

    private void copy(ZipFile zip, OutputStream draft) throws IOException {
        var names = new TreeSet<String>();
        try (var out = new ZipOutputStream(new BufferedOutputStream(draft))) {
            for (ZipEntry file : files(zip)) {
                String path = file.getName();
                if (exclusions.stream().anyMatch(each -> each.matcher(path).find())) {
                    continue;
                }
                String text = SnapshotFiles.isIncluded(path) ? text(zip, file) : null;
                if (text == null) {
                    omitted.add(SnapshotFiles.shortName(path));
                    continue;
                }
                String name = anonymizer.anonymize(path);
                while (!names.add(name)) {
                    name += "_"; // Names that differ only in case get the same identifier.
                }
                add(out, name, file.getTime(), anonymizer.anonymize(path, text));
            }
            if (names.isEmpty()) {
                throw new IOException("no file of " + source + " is left after the exclusions");
            }
            String catalog = CatalogXml.write(anonymizer.identifiers(), false);
            add(out, CATALOG, System.currentTimeMillis(), catalog);
        }
    }

    private static void add(ZipOutputStream out, String name, long time, String text)
            throws IOException {
        var entry = new ZipEntry(name);
        entry.setTime(time);
        out.putNextEntry(entry);
        out.write(text.getBytes(UTF_8));
    }

    private void search(Path draft) throws IOException {
        var search = new LeakSearch(anonymizer.identifiers());
        try (var zip = new ZipFile(draft.toFile())) {
            for (ZipEntry file : files(zip)) {
                // The catalog has no originals, but its own words may be among them.
                if (file.getName().equals(CATALOG)) {
                    continue;
                }
                try (InputStream in = zip.getInputStream(file)) {
                    Entry leak =
                            search.find(
                                    file.getName() + "\n" + new String(in.readAllBytes(), UTF_8));
                    if (leak != null) {
                        throw new IOException(
                                ("nothing was written, because '%s' would remain in %s. Leave that"
                                                + " file out with -fileexclusionpattern")
                                        .formatted(leak.original(), file.getName()));
                    }
                }
            }
        }
    }

    private static List<? extends ZipEntry> files(ZipFile zip) {
        return zip.stream()
                .filter(each -> !each.isDirectory())
                .sorted(Comparator.comparing(ZipEntry::getName))
                .toList();
    }

    /** Null for a file that is binary or too large. */
    private static @Nullable String text(ZipFile zip, ZipEntry file) throws IOException {
        try (InputStream in = zip.getInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            return bytes.length > MAX_FILE_BYTES ? null : SnapshotFiles.text(bytes);
        }
    }
}
