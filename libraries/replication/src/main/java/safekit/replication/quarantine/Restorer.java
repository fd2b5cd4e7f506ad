package safekit.replication.quarantine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Moment;
import safekit.core.replication.quarantine.Manifest;
import safekit.core.replication.quarantine.ManifestLine;
import safekit.linux.file.LowerFile;
import safekit.linux.file.PathBytes;
import safekit.linux.file.PinnedPath;
import safekit.linux.sys.AttributeCalls;
import safekit.linux.sys.CallFailed;

/**
 * Restores a quarantine into an empty directory: each file under its full path, with its original
 * owner, permissions and time. If a file was saved only in part, the missing ranges become holes.
 */
public final class Restorer {
    private static final int BUFFER = 1 << 20;

    private final Quarantines all;
    private final String id;
    private final Manifest manifest;
    private final PinnedPath to;
    private final Consumer<String> warnings;

    /**
     * Prepares to restore a quarantine, and writes nothing yet.
     *
     * @param to an empty directory that only root can enter
     * @param warnings a line for each file that is not restored whole
     */
    public Restorer(Quarantines all, String id, PinnedPath to, Consumer<String> warnings)
            throws IOException {
        this.all = all;
        this.id = id;
        this.manifest = all.read(id);
        this.to = to;
        this.warnings = warnings;
    }

    /** Writes all files, and returns how many there are. */
    public int restore() throws IOException {
        // With all directories in place, no restored link can become the parent of another entry.
        for (ManifestLine.Kept saved : manifest.kept().values()) {
            Path path = relativePath(saved);
            Path directory = saved.kind() == ManifestLine.Kind.DIRECTORY ? path : path.getParent();
            if (directory != null && saved.kind() != ManifestLine.Kind.SPECIAL) {
                to.resolveOrCreate(directory, 0755).close();
            }
        }
        int files = 0;
        for (ManifestLine.Kept saved : manifest.kept().values()) {
            if (saved.kind() == ManifestLine.Kind.SPECIAL) {
                warnings.accept(
                        Quarantines.path(manifest, saved)
                                + ": devices, pipes and sockets are not restored");
            } else if (saved.kind() != ManifestLine.Kind.DIRECTORY) {
                restore(saved);
                files++;
            }
        }
        for (ManifestLine.Kept saved : manifest.kept().values()) {
            if (saved.kind() == ManifestLine.Kind.DIRECTORY) {
                restoreAttributes(relativePath(saved), saved);
            }
        }
        return files;
    }

    private void restore(ManifestLine.Kept saved) throws IOException {
        Path free = unusedPath(relativePath(saved), saved.number());
        if (saved.kind() == ManifestLine.Kind.SYMLINK) {
            Files.createSymbolicLink(
                    to.path().resolve(free), PathBytes.toPath(saved.target().toArray()));
            return;
        }
        restoreContent(free, saved);
        restoreAttributes(free, saved);
        if (!manifest.whole(saved.number())) {
            warnings.accept(Quarantines.path(manifest, saved) + ": " + describeRanges(saved));
        }
    }

    /**
     * A path that is still free. Two files may have had the same name one after the other, and must
     * not overwrite each other.
     */
    private Path unusedPath(Path path, int number) {
        return Files.exists(to.path().resolve(path), LinkOption.NOFOLLOW_LINKS)
                ? withSuffix(path, "." + number)
                : path;
    }

    private static Path withSuffix(Path path, String suffix) {
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(PathBytes.of(path));
        bytes.writeBytes(suffix.getBytes(StandardCharsets.UTF_8));
        return PathBytes.toPath(bytes.toByteArray());
    }

    private Path relativePath(ManifestLine.Kept saved) {
        Bytes root = manifest.roots().get(saved.directory());
        Path above =
                root == null
                        ? Path.of("directory" + saved.directory())
                        : PathBytes.toPath(root.toArray());
        Path place = Path.of("");
        for (Path part : List.of(above, PathBytes.toPath(saved.path().toArray()))) {
            for (Path name : part) {
                place = place.resolve(name);
            }
        }
        return place;
    }

    private void restoreContent(Path file, ManifestLine.Kept saved) throws IOException {
        try (FileChannel from = FileChannel.open(all.content(id));
                FileChannel into =
                        FileChannel.open(
                                to.path().resolve(file),
                                StandardOpenOption.CREATE_NEW,
                                StandardOpenOption.WRITE)) {
            for (ManifestLine.Zone zone : manifest.zones(saved.number())) {
                copy(from, zone, into);
            }
            if (into.size() < saved.size()) {
                into.write(ByteBuffer.allocate(1), saved.size() - 1);
            }
            into.force(true);
        } catch (FileAlreadyExistsException taken) {
            throw new IOException(to.realPath().resolve(file) + " exists already", taken);
        }
    }

    private static void copy(FileChannel from, ManifestLine.Zone zone, FileChannel into)
            throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(BUFFER, zone.length()));
        for (long done = 0; done < zone.length(); done += buffer.limit()) {
            buffer.clear().limit((int) Math.min(BUFFER, zone.length() - done));
            while (buffer.hasRemaining()) {
                if (from.read(buffer, zone.at() + done + buffer.position()) < 0) {
                    throw new IOException("the content of the quarantine is cut off");
                }
            }
            buffer.flip();
            while (buffer.hasRemaining()) {
                into.write(buffer, zone.offset() + done + buffer.position());
            }
        }
    }

    private void restoreExtended(PinnedPath file, ManifestLine.Kept saved) {
        for (ManifestLine.Extended each : manifest.extended(saved.number())) {
            String shown = new String(each.name().toArray(), StandardCharsets.UTF_8);
            int result =
                    LowerFile.setExtended(
                            file.descriptor(), each.name().toArray(), each.value().toArray(), 0);
            if (result < 0) {
                warnings.accept(
                        new CallFailed(file + " is without its " + shown, -result).getMessage());
            }
        }
    }

    private String describeRanges(ManifestLine.Kept saved) {
        var text = new StringBuilder("only these bytes of " + saved.size() + " are kept:");
        for (ManifestLine.Zone zone : manifest.zones(saved.number())) {
            if (zone.length() > 0) {
                text.append(" %d-%d".formatted(zone.offset(), zone.offset() + zone.length() - 1));
            }
        }
        return text.toString();
    }

    private void restoreAttributes(Path path, ManifestLine.Kept saved) throws IOException {
        try (PinnedPath file = to.resolve(path)) {
            file.setAccess(saved.uid(), saved.gid(), saved.mode());
            restoreExtended(file, saved);
            file.setMode(saved.mode()); // Setting an ACL has changed the mode.
            Moment time = saved.modified();
            int result =
                    LowerFile.setTimes(
                            file.descriptor(),
                            0,
                            AttributeCalls.OMIT,
                            time.seconds(),
                            time.nanos());
            if (result < 0) {
                throw new CallFailed("the time of " + file + " cannot be set", -result);
            }
        }
    }
}
