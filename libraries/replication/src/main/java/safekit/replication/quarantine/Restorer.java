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
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.quarantine.Manifest;
import safekit.core.replication.quarantine.ManifestLine;
import safekit.linux.file.LowerFile;
import safekit.linux.file.PathBytes;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.Scratch;

/**
 * Restores a quarantine into an empty directory: each file under its full path, with its original
 * owner, permissions and time. If a file was saved only in part, the missing ranges become holes.
 */
public final class Restorer {
    private static final int BUFFER = 1 << 20;

    private final Quarantines all;
    private final String id;
    private final Manifest manifest;
    private final Path to;
    private final Consumer<String> tell;

    /**
     * Prepares to restore a quarantine, and writes nothing yet.
     *
     * @param to an empty directory
     * @param tell a line for each file that is not restored whole
     */
    public Restorer(Quarantines all, String id, Path to, Consumer<String> tell) throws IOException {
        this.all = all;
        this.id = id;
        this.manifest = all.read(id);
        this.to = to;
        this.tell = tell;
    }

    /** Writes all files, and returns how many there are. */
    public int restore() throws IOException {
        int files = 0;
        for (ManifestLine.Kept one : manifest.kept().values()) {
            if (one.kind() == ManifestLine.Kind.SPECIAL) {
                tell.accept(
                        Quarantines.path(manifest, one)
                                + ": devices, pipes and sockets are not restored");
            } else {
                files += restore(one);
            }
        }
        for (ManifestLine.Kept one : manifest.kept().values()) {
            if (one.kind() == ManifestLine.Kind.DIRECTORY) {
                attributes(place(one), one);
            }
        }
        return files;
    }

    private int restore(ManifestLine.Kept one) throws IOException {
        Path path = place(one);
        if (one.kind() == ManifestLine.Kind.DIRECTORY) {
            Files.createDirectories(path);
            return 0;
        }
        Files.createDirectories(path.getParent());
        Path free = free(path, one.number());
        if (one.kind() == ManifestLine.Kind.SYMLINK) {
            Files.createSymbolicLink(free, PathBytes.toPath(one.target().toArray()));
            return 1;
        }
        content(free, one);
        attributes(free, one);
        if (!manifest.whole(one.number())) {
            tell.accept(Quarantines.path(manifest, one) + ": " + parts(one));
        }
        return 1;
    }

    /**
     * A path that is still free. Two files may have had the same name one after the other, and must
     * not overwrite each other.
     */
    private static Path free(Path path, int number) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS)
                ? withSuffix(path, "." + number)
                : path;
    }

    private static Path withSuffix(Path path, String suffix) {
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(PathBytes.of(path));
        bytes.writeBytes(suffix.getBytes(StandardCharsets.UTF_8));
        return PathBytes.toPath(bytes.toByteArray());
    }

    private Path place(ManifestLine.Kept one) {
        Bytes root = manifest.roots().get(one.directory());
        Path above =
                root == null
                        ? Path.of("directory" + one.directory())
                        : PathBytes.toPath(root.toArray());
        Path place = to;
        for (Path part : List.of(above, PathBytes.toPath(one.path().toArray()))) {
            for (Path name : part) {
                place = place.resolve(name);
            }
        }
        return place;
    }

    private void content(Path file, ManifestLine.Kept one) throws IOException {
        try (FileChannel from = FileChannel.open(all.content(id));
                FileChannel into =
                        FileChannel.open(
                                file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (ManifestLine.Zone zone : manifest.zones(one.number())) {
                copy(from, zone, into);
            }
            if (into.size() < one.size()) {
                into.write(ByteBuffer.allocate(1), one.size() - 1);
            }
            into.force(true);
        } catch (FileAlreadyExistsException taken) {
            throw new IOException(file + " exists already", taken);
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

    private void extended(Path path, ManifestLine.Kept one) throws IOException {
        List<ManifestLine.Extended> all = manifest.extended(one.number());
        if (all.isEmpty()) {
            return;
        }
        byte[] name = PathBytes.of(path);
        int flags = OpenFlags.PATH | OpenFlags.NO_FOLLOW | OpenFlags.CLOSE_ON_EXEC;
        int descriptor =
                safekit.linux.sys.Files.open(
                        safekit.linux.sys.Files.NO_DIRECTORY, Scratch.mine().path(name), flags, 0);
        if (descriptor < 0) {
            throw new CallFailed("" + path, -descriptor);
        }
        try {
            for (ManifestLine.Extended each : all) {
                String shown = new String(each.name().toArray(), StandardCharsets.UTF_8);
                int result =
                        LowerFile.setExtended(
                                descriptor, each.name().toArray(), each.value().toArray(), 0);
                if (result < 0) {
                    tell.accept(
                            new CallFailed(path + " is without its " + shown, -result)
                                    .getMessage());
                }
            }
        } finally {
            safekit.linux.sys.Files.close(descriptor);
        }
    }

    private String parts(ManifestLine.Kept one) {
        var text = new StringBuilder("only these bytes of " + one.size() + " are kept:");
        for (ManifestLine.Zone zone : manifest.zones(one.number())) {
            text.append(" %d-%d".formatted(zone.offset(), zone.offset() + zone.length() - 1));
        }
        return text.toString();
    }

    private void attributes(Path path, ManifestLine.Kept one) throws IOException {
        var before = Map.of("unix:uid", one.uid(), "unix:gid", one.gid());
        for (Map.Entry<String, Integer> each : before.entrySet()) {
            Files.setAttribute(path, each.getKey(), each.getValue());
        }
        extended(path, one);
        Files.setAttribute(path, "unix:mode", one.mode()); // Setting an ACL has changed the mode.
        Files.setLastModifiedTime(
                path,
                FileTime.from(
                        Instant.ofEpochSecond(one.modified().seconds(), one.modified().nanos())));
    }
}
