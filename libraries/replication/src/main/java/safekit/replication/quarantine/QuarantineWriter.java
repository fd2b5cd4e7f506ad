package safekit.replication.quarantine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import safekit.core.replication.quarantine.Manifest;
import safekit.core.replication.quarantine.ManifestLine;
import safekit.linux.file.DurableFile;

/**
 * Fills one quarantine: first the content of a file, then the lines of the manifest that name it.
 * All of it is on the disk when a method returns. Not thread-safe.
 */
public final class QuarantineWriter {
    private final String id;
    private final Manifest manifest;
    private final Path lines;
    private final Path content;
    private final long maxBytes;
    private long lineBytes;
    private long contentBytes;

    private QuarantineWriter(
            Quarantines all, String id, Manifest manifest, long lineBytes, long contentBytes)
            throws IOException {
        this.id = id;
        this.manifest = manifest;
        this.lineBytes = lineBytes;
        this.contentBytes = contentBytes;
        lines = all.manifest(id);
        content = all.content(id);
        maxBytes = (Files.getFileStore(all.directory()).getUsableSpace() + size()) / 2;
    }

    /**
     * Opens the quarantine for the data with this heading: a new one, or the one that an
     * interrupted resync has begun.
     */
    public static QuarantineWriter open(
            Quarantines all, ManifestLine.Heading heading, List<ManifestLine.Root> roots)
            throws IOException {
        Optional<String> before = all.ofData(heading.own());
        if (before.isPresent()) {
            long whole = completeLinesLength(all.manifest(before.get()));
            if (whole > 0) {
                return reopen(all, before.get(), whole);
            }
            all.purge(before.get());
        }
        String id = all.create(heading.own(), Instant.parse(heading.begun()));
        var writer = new QuarantineWriter(all, id, new Manifest(heading), 0, 0);
        var first = new ArrayList<ManifestLine>();
        first.add(heading);
        first.addAll(roots);
        writer.append(first);
        DurableFile.syncDirectory(all.directory().resolve(id));
        DurableFile.syncDirectory(all.directory());
        return writer;
    }

    /**
     * How many bytes of the manifest are whole lines. The last line may be incomplete after a power
     * failure.
     */
    private static long completeLinesLength(Path manifest) throws IOException {
        return Files.exists(manifest)
                ? 1 + Files.readString(manifest, StandardCharsets.US_ASCII).lastIndexOf('\n')
                : 0;
    }

    private static QuarantineWriter reopen(Quarantines all, String id, long whole)
            throws IOException {
        long content = Files.exists(all.content(id)) ? Files.size(all.content(id)) : 0;
        return new QuarantineWriter(all, id, all.read(id), whole, content);
    }

    public String id() {
        return id;
    }

    /** What the quarantine holds. */
    public Manifest manifest() {
        return manifest;
    }

    /** How many bytes the quarantine takes on the disk. */
    public long size() {
        return lineBytes + contentBytes;
    }

    /**
     * Whether this many more bytes may be saved. The quarantine may take half of the free space.
     */
    public boolean hasRoomFor(long bytes) {
        return size() + bytes <= maxBytes;
    }

    /** The position at which the next content will begin. */
    public long contentPosition() {
        return contentBytes;
    }

    /** Appends content to the quarantine, then these lines, which may name it, to the manifest. */
    public void save(ByteBuffer bytes, List<ManifestLine> entries) throws IOException {
        contentBytes = write(content, contentBytes, bytes);
        append(entries);
    }

    /** Appends these lines to the manifest. */
    public void append(List<ManifestLine> entries) throws IOException {
        var text = new StringBuilder();
        entries.forEach(entry -> text.append(entry.text()).append('\n'));
        ByteBuffer bytes = StandardCharsets.US_ASCII.encode(text.toString());
        lineBytes = write(lines, lineBytes, bytes);
        entries.forEach(manifest::add);
    }

    /**
     * Writes bytes at this position, and returns where they end. What a crash has left there is
     * overwritten.
     */
    private static long write(Path file, long at, ByteBuffer bytes) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.truncate(at).position(at);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(false);
            return channel.position();
        }
    }
}
