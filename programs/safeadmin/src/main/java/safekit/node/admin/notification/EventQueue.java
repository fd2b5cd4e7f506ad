package safekit.node.admin.notification;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;
import safekit.core.diagnostics.notification.Notification;
import safekit.core.diagnostics.notification.Spool;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.operation.Json;

/** The writing end of the durable queue that safenotif reads. One thread appends and prunes. */
record EventQueue(Path directory) {
    /**
     * The sequence number of the newest event; 0 if there has been none.
     *
     * @param used a number that is known to be used, even if the files were deleted
     */
    long last(long used) throws IOException {
        NavigableSet<Long> files = files();
        return files.isEmpty() ? used : Math.max(used, files.last());
    }

    /** Numbers the events after {@link #last}, and returns the number of the newest. */
    long append(List<Notification> events, long used) throws IOException {
        long sequence = last(used);
        var numbered = new ArrayList<Notification>();
        for (Notification each : events) {
            numbered.add(each.numbered(UUID.randomUUID().toString(), ++sequence));
        }
        DurableFile.write(
                directory.resolve(Spool.queueFile(sequence)),
                Json.write(new Spool.Events(numbered)));
        return sequence;
    }

    /** Deletes what all targets have received. The newest file stays, to continue the numbers. */
    void prune(long delivered) throws IOException {
        NavigableSet<Long> files = files();
        Long newest = files.pollLast();
        if (newest != null) {
            for (long each : files.headSet(Math.max(delivered, newest - Spool.CAPACITY), true)) {
                Files.deleteIfExists(directory.resolve(Spool.queueFile(each)));
            }
        }
    }

    private NavigableSet<Long> files() throws IOException {
        var sequences = new TreeSet<Long>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, Spool.QUEUE_GLOB)) {
            files.forEach(file -> sequences.add(Spool.lastSequence(file.getFileName().toString())));
        }
        return sequences;
    }
}
