package safekit.linux.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes small files so that after a crash each has its old or its new content, never a mixture. In
 * SAFEVAR they use the {@link SpaceReserve} if the disk is full.
 */
public final class DurableFile {
    private static final Set<PosixFilePermission> PRIVATE =
            PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> PUBLIC =
            PosixFilePermissions.fromString("rw-r--r--");

    private interface DraftAction {
        void apply(Path draft) throws IOException;
    }

    private DurableFile() {}

    /** Replaces the file, with mode 0644. On return it is on the disk. */
    public static void write(Path file, String text) throws IOException {
        write(
                file,
                text.getBytes(StandardCharsets.UTF_8),
                _ -> {},
                draft -> Files.setPosixFilePermissions(draft, PUBLIC));
    }

    /**
     * Replaces a file with a secret, with mode 0600 from the beginning. On return it is on the
     * disk.
     */
    public static void writePrivately(Path file, byte[] bytes) throws IOException {
        write(file, bytes, _ -> {}, _ -> {});
    }

    /** Replaces an existing file, and keeps its owner and mode. On return it is on the disk. */
    public static void rewrite(Path file, byte[] bytes) throws IOException {
        write(file, bytes, _ -> {}, draft -> FileTree.copyAccess(file, draft));
    }

    /**
     * Like {@link #writePrivately}, without copy-on-write.
     *
     * @param modified null for the present time
     */
    public static void writeOverwritable(Path file, byte[] bytes, @Nullable FileTime modified)
            throws IOException {
        write(
                file,
                bytes,
                CopyOnWrite::disable,
                draft -> {
                    if (modified != null) {
                        Files.setLastModifiedTime(draft, modified);
                    }
                });
    }

    /** Makes sure that new, changed and deleted names in this directory survive a crash. */
    public static void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static void write(
            Path file, byte[] bytes, DraftAction whileEmpty, DraftAction whenWritten)
            throws IOException {
        SpaceReserve.write(file, () -> replace(file, bytes, whileEmpty, whenWritten));
    }

    private static void replace(
            Path file, byte[] bytes, DraftAction whileEmpty, DraftAction whenWritten)
            throws IOException {
        Path directory = FileTree.parent(file);
        Files.createDirectories(directory);
        Path draft = directory.resolve("." + file.getFileName() + ".new");
        Files.deleteIfExists(draft);
        Set<StandardOpenOption> options =
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try (FileChannel channel =
                FileChannel.open(draft, options, PosixFilePermissions.asFileAttribute(PRIVATE))) {
            whileEmpty.apply(draft);
            ByteBuffer left = ByteBuffer.wrap(bytes);
            while (left.hasRemaining()) {
                channel.write(left);
            }
            whenWritten.apply(draft);
            channel.force(true);
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        syncDirectory(directory);
    }
}
