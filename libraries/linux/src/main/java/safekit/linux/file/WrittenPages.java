package safekit.linux.file;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import safekit.linux.sys.Files;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.ResourceLimits;

/**
 * Removes written data from the page cache below a mount, which caches it too. Only clean pages can
 * be removed, so it works in batches: a full batch is sent to the disk, and evicted when two more
 * have followed it.
 *
 * <p>All calls are hints, whose failure only leaves pages in the cache. None may wait for
 * writeback: that would consume a disk error, which the application's next fsync must report. So a
 * page that could not be written is evicted too, and {@link LostWrites} fails the reads of its
 * file. Thread-safe.
 */
public final class WrittenPages {
    private static final long BATCH_BYTES = 16 << 20;
    private static final int BATCHES_IN_FLIGHT = 2;

    /** Bounds the memory while the disk holds up an earlier batch. */
    private static final long MAX_BATCH_BYTES = 16 * BATCH_BYTES;

    /**
     * Smaller files are not worth opening again, and are often deleted before they reach the disk.
     */
    private static final long LARGE_BYTES = 128 << 10;

    private static final int PAGE_MASK = ResourceLimits.pageSize() - 1;

    private record Range(long from, long to) {}

    private final LowerTree tree;
    private final ReentrantLock evicting = new ReentrantLock();

    /** Guarded by {@link #evicting}. */
    private final ArrayDeque<Map<InodeId, List<Range>>> inFlight = new ArrayDeque<>();

    // Guarded by this.
    private Map<InodeId, List<Range>> batch = new HashMap<>();
    private long bytes;

    public WrittenPages(LowerTree tree) {
        this.tree = tree;
    }

    /** May wait for the disk, so the write should have been answered. */
    public void written(InodeId file, long offset, int length) {
        // A program that overwrites parts of pages would have to wait until they are read again.
        boolean wholePages = ((offset | length) & PAGE_MASK) == 0 || length >= LARGE_BYTES;
        if (wholePages
                && offset + length > LARGE_BYTES
                && add(file, Math.max(offset, LARGE_BYTES), offset + length)
                && evicting.tryLock()) {
            try {
                advance();
            } finally {
                evicting.unlock();
            }
        }
    }

    /** Returns whether the batch is full. */
    private synchronized boolean add(InodeId file, long from, long to) {
        if (bytes < MAX_BATCH_BYTES) {
            List<Range> ranges = batch.computeIfAbsent(file, _ -> new ArrayList<>());
            boolean continues =
                    !ranges.isEmpty()
                            && ranges.getLast().from <= from
                            && from <= ranges.getLast().to;
            Range last = continues ? ranges.removeLast() : new Range(from, from);
            ranges.add(new Range(last.from, Math.max(to, last.to)));
            bytes += Math.max(0, to - last.to);
        }
        return bytes >= BATCH_BYTES;
    }

    private synchronized Map<InodeId, List<Range>> takeBatch() {
        var full = batch;
        batch = new HashMap<>();
        bytes = 0;
        return full;
    }

    private void advance() {
        var full = takeBatch();
        inFlight.add(full);
        full.keySet()
                .forEach(file ->
                        withFile(file, descriptor -> Files.startWriteback(descriptor, 0, 0)));
        if (inFlight.size() > BATCHES_IN_FLIGHT) {
            inFlight.remove()
                    .forEach((file, ranges) ->
                            withFile(file, descriptor -> evict(descriptor, ranges)));
        }
    }

    private static void evict(int descriptor, List<Range> ranges) {
        // An inode without pages is reclaimed early, together with a write error that it has to
        // report.
        int _ = Files.cacheFirstPage(descriptor);
        ranges.forEach(range -> Files.forgetCached(descriptor, range.from, range.to - range.from));
    }

    private void withFile(InodeId file, IntConsumer use) {
        int descriptor = tree.open(file, OpenFlags.READ_ONLY | OpenFlags.CLOSE_ON_EXEC);
        if (descriptor >= 0) {
            use.accept(descriptor);
            Files.close(descriptor);
        }
    }
}
