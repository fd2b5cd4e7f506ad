package safekit.node.admin.platform.proxy;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.Boot;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.Standing;
import safekit.linux.concurrent.Deadline;

/**
 * Finds changes to replicated data, by ctime, from a time without write protection: between boot
 * and the start of safeadmin, or after a manual unmount. The search is breadth-first, because a
 * starting program usually creates or removes a file near the top. It has a timeout, so that a huge
 * tree does not delay the start.
 */
final class UnprotectedChanges {
    /**
     * A pair writes its generation records at least this often. So changes up to this long after
     * the last generation record can be its own.
     */
    private static final Duration PAIRED = Duration.ofSeconds(12);

    private UnprotectedChanges() {}

    /**
     * The first changed file that was found.
     *
     * @param written when the generation record was last written
     */
    static Optional<Path> change(
            GenerationRecord generation, Instant written, List<Path> directories, Duration timeout)
            throws IOException {
        Instant protectedUntil = protectedUntil(generation, written);
        if (protectedUntil == null) {
            return Optional.empty();
        }
        try {
            return search(directories, FileTime.from(protectedUntil), Deadline.after(timeout));
        } catch (NoSuchFileException gone) { // Somebody works there now.
            return Optional.of(Path.of(gone.getFile()));
        } catch (DirectoryIteratorException broken) {
            throw broken.getCause();
        }
    }

    /** The moment until which only the module changed the data; null when nobody knows. */
    private static @Nullable Instant protectedUntil(GenerationRecord generation, Instant written) {
        if (generation.boot().equals(Boot.CLEAN)) {
            return written;
        }
        return generation.standing() == Standing.SHARED ? written.plus(PAIRED) : null;
    }

    private static Optional<Path> search(List<Path> directories, FileTime since, Deadline deadline)
            throws IOException {
        var left = new ArrayDeque<Path>(directories);
        while (!left.isEmpty()) {
            Path directory = left.poll();
            if (changed(directory, since)) {
                return Optional.of(directory);
            }
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
                for (Path entry : entries) {
                    if (deadline.hasPassed()) {
                        return Optional.empty();
                    }
                    if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                        left.add(entry);
                    } else if (changed(entry, since)) {
                        return Optional.of(entry);
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static boolean changed(Path path, FileTime since) throws IOException {
        return Files.getAttribute(path, "unix:ctime", LinkOption.NOFOLLOW_LINKS)
                        instanceof FileTime changed
                && changed.compareTo(since) > 0;
    }
}
