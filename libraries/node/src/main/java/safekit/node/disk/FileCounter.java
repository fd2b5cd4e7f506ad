package safekit.node.disk;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import safekit.core.config.init.DataSummary;
import safekit.linux.concurrent.Deadline;

/** Counts the files below some directories, without following symbolic links. */
public final class FileCounter extends SimpleFileVisitor<Path> {
    private final Deadline deadline;
    private long files;
    private long bytes;
    private long newest;
    private boolean complete = true;

    private FileCounter(Duration timeout) {
        deadline = Deadline.after(timeout);
    }

    /** Counts until the timeout; the summary says whether it got to the end. */
    public static DataSummary count(List<Path> directories, Duration timeout) throws IOException {
        var counter = new FileCounter(timeout);
        for (Path directory : directories) {
            Files.walkFileTree(directory, counter);
        }
        return new DataSummary(counter.files, counter.bytes, counter.newest, counter.complete);
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
        return next();
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        files++;
        bytes += attributes.isRegularFile() ? attributes.size() : 0;
        newest = Math.max(newest, attributes.lastModifiedTime().toInstant().getEpochSecond());
        return next();
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
        complete &= failure instanceof NoSuchFileException; // The application may still run.
        return next();
    }

    private FileVisitResult next() {
        boolean late = deadline.hasPassed();
        complete &= !late;
        return late ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
    }
}
