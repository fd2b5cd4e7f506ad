package safekit.replication.quarantine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Refused;
import safekit.core.replication.quarantine.Manifest;
import safekit.core.replication.quarantine.ManifestLine;
import safekit.core.replication.quarantine.QuarantineReason;
import safekit.linux.file.DurableFile;

/**
 * All quarantines of one module: {@code SAFEUSERVAR/quarantine/<date>-<id of the data>}, each with
 * a manifest and one file of contents. For root only.
 */
public record Quarantines(Path directory) {
    private static final String MANIFEST = "manifest";
    private static final String CONTENT = "content";
    private static final String ACKNOWLEDGED = "acknowledged";
    private static final int MAX_HEADING_BYTES = 4096;
    private static final Pattern ID = Pattern.compile("[0-9]{8}T[0-9]{6}Z-[0-9a-f]{16}");
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT);

    /** The names of all quarantines, oldest first. */
    public List<String> ids() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> "" + entry.getFileName())
                    .filter(name -> ID.matcher(name).matches())
                    .sorted()
                    .toList();
        }
    }

    /** The quarantine that was already begun for the data with this id. */
    Optional<String> ofData(long own) throws IOException {
        String end = "-" + HexFormat.of().toHexDigits(own);
        return ids().stream().filter(id -> id.endsWith(end)).findFirst();
    }

    /**
     * Whether the quarantine for the data with this id is complete, so that everything was
     * overwritten.
     */
    public boolean complete(long own) throws IOException {
        Optional<String> id = ofData(own);
        return id.isPresent() && complete(id.get());
    }

    /**
     * Whether this quarantine is complete. One that cannot be read is not, for example after a
     * power failure before its first line.
     */
    public boolean complete(String id) {
        try {
            return read(id).complete();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Creates an empty quarantine on the disk, and returns its name. */
    String create(long own, Instant now) throws IOException {
        var secret = PosixFilePermissions.fromString("rwx------");
        Files.createDirectories(directory);
        Files.setPosixFilePermissions(directory, secret);
        String id =
                DATE.format(now.atOffset(ZoneOffset.UTC)) + "-" + HexFormat.of().toHexDigits(own);
        Path made = Files.createDirectory(directory.resolve(id));
        Files.setPosixFilePermissions(made, secret);
        return id;
    }

    Path manifest(String id) {
        return directory.resolve(id).resolve(MANIFEST);
    }

    Path content(String id) {
        return directory.resolve(id).resolve(CONTENT);
    }

    /**
     * Reads what a quarantine holds. A line that is incomplete after a power failure is left out.
     */
    public Manifest read(String id) throws IOException {
        String text = Files.readString(manifest(id), StandardCharsets.US_ASCII);
        var lines = new ArrayList<>(List.of(text.split("\n", -1)));
        lines.removeLast();
        try {
            return Manifest.of(lines);
        } catch (Refused refused) {
            throw new IOException(manifest(id) + ": " + refused.getMessage(), refused);
        }
    }

    /**
     * Why a quarantine was made. Reads only the first line of its manifest. Empty when the power
     * failed before that line was written, so that the quarantine holds nothing.
     */
    public Optional<QuarantineReason> reason(String id) throws IOException {
        byte[] start;
        try (InputStream in = Files.newInputStream(manifest(id))) {
            start = in.readNBytes(MAX_HEADING_BYTES);
        } catch (NoSuchFileException notBegun) {
            return Optional.empty();
        }
        String[] lines = new String(start, StandardCharsets.US_ASCII).split("\n", 2);
        if (lines.length < 2) {
            return Optional.empty();
        }
        try {
            return Optional.of(QuarantineReason.of(Manifest.of(List.of(lines[0])).heading()));
        } catch (Refused damaged) {
            return Optional.of(QuarantineReason.SPLIT_BRAIN); // It may hold anything.
        }
    }

    /** Records that an administrator has seen what the quarantine holds now. */
    public void acknowledge(String id) throws IOException {
        Files.writeString(
                acknowledgement(id),
                manifestLength(id),
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
        DurableFile.syncDirectory(directory.resolve(id));
    }

    /** Whether the quarantine was acknowledged, and nothing has been added to it since. */
    public boolean isAcknowledged(String id) throws IOException {
        try {
            return Files.readString(acknowledgement(id), StandardCharsets.ISO_8859_1)
                    .equals(manifestLength(id));
        } catch (NoSuchFileException never) {
            return false;
        }
    }

    private Path acknowledgement(String id) {
        return directory.resolve(id).resolve(ACKNOWLEDGED);
    }

    private String manifestLength(String id) throws IOException {
        return (Files.exists(manifest(id)) ? Files.size(manifest(id)) : 0) + "\n";
    }

    /**
     * Deletes what a crash has left of attempts to save files before a first resync. No resync
     * follows such an attempt, so the files themselves were not touched.
     */
    public void purgeUnfinishedFirstResyncs() throws IOException {
        for (String id : ids()) {
            if (reason(id).equals(Optional.of(QuarantineReason.FIRST_RESYNC))
                    && !read(id).complete()) {
                purge(id);
            }
        }
    }

    /** Deletes a quarantine forever. */
    public void purge(String id) throws IOException {
        Files.deleteIfExists(acknowledgement(id));
        Files.deleteIfExists(manifest(id));
        Files.deleteIfExists(content(id));
        Files.delete(directory.resolve(id));
    }

    /** The path of a saved file as text for display: bytes that are not UTF-8 are replaced. */
    public static String path(Manifest manifest, ManifestLine.Kept kept) {
        return path(manifest, kept.directory(), kept.path());
    }

    /** The path of a name that this node had removed and that came back, as text for display. */
    public static String path(Manifest manifest, ManifestLine.Removed name) {
        return path(manifest, name.directory(), name.path());
    }

    private static String path(Manifest manifest, int directory, Bytes path) {
        var root = manifest.roots().get(directory);
        String above = root == null ? "?" : text(root.toArray());
        return above + "/" + text(path.toArray());
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
