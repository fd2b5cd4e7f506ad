package safekit.replication.secondary;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import safekit.core.replication.FileId;

/**
 * Sends written data to the disk while it arrives. The kernel would keep it in memory for half a
 * minute, and clients would wait for all of it in a switchover or failover, which syncs the disk.
 * Used by the applier thread.
 */
final class EarlyWriteback {
    static final int BATCH_BYTES = 32 << 20;

    /** Small files are often deleted before the kernel would write them. */
    static final int SMALL_FILE_BYTES = 128 << 10;

    private static final int MAX_FILES = 1024;

    private final Consumer<FileId> startWriteback;
    private final Executor executor;
    private final Set<FileId> files = new HashSet<>();
    private long bytes;
    private volatile boolean running;

    /**
     * @param executor runs {@code startWriteback}, which may wait for a busy disk
     */
    EarlyWriteback(Consumer<FileId> startWriteback, Executor executor) {
        this.startWriteback = startWriteback;
        this.executor = executor;
    }

    void written(FileId file, long offset, int length) {
        if (offset + length > SMALL_FILE_BYTES && files.size() < MAX_FILES) {
            files.add(file);
        }
        bytes += length;
        if (bytes >= BATCH_BYTES && !running) {
            List<FileId> batch = List.copyOf(files);
            files.clear();
            bytes = 0;
            running = true;
            executor.execute(() -> {
                batch.forEach(startWriteback);
                running = false;
            });
        }
    }
}
