package safekit.linux.fuse;

import java.time.Duration;

/**
 * How a directory is served.
 *
 * @param workers threads that serve requests, at least 2; each has 2 MiB of buffers and may wait
 *     for a disk
 * @param writeback whether the kernel collects writes: an acknowledged write is safe after fsync
 *     only
 * @param image whether it holds only an image. Direct I/O is then asynchronous, and fsync counts as
 *     fdatasync, which saves a commit of the journal below
 * @param cacheTime how long the kernel keeps names and attributes; long, for nobody else changes
 *     the tree
 * @param requestTimeout after which the kernel ends the connection when a request is not answered,
 *     so that no application waits forever (Linux 6.15; it checks every 15 s): the last resort, and
 *     therefore longer than any wait of ours; 1 second to 18 hours
 * @param maximumWrite bytes of the greatest write that is one change: the kernel cuts greater ones;
 *     4096 to {@link #LARGEST_WRITE}
 */
public record FuseOptions(
        int workers,
        boolean writeback,
        boolean image,
        Duration cacheTime,
        Duration requestTimeout,
        int maximumWrite) {
    /** The most bytes that the kernel puts into one write request. */
    public static final int LARGEST_WRITE = Exchange.MAXIMUM_WRITE;

    /** Write-through, with 8 workers. */
    public static final FuseOptions WRITE_THROUGH =
            new FuseOptions(
                    8, false, false, Duration.ofHours(24), Duration.ofMinutes(10), LARGEST_WRITE);

    /** The longest request timeout that the protocol can express, in seconds. */
    public static final long LONGEST_TIMEOUT = 0xffff;

    public FuseOptions {
        if (workers < 2 || workers > 64) {
            throw new IllegalArgumentException("workers: " + workers + ", expected 2 to 64");
        }
        long seconds = requestTimeout.toSeconds();
        if (seconds < 1 || seconds > LONGEST_TIMEOUT) {
            throw new IllegalArgumentException("requestTimeout: " + requestTimeout);
        }
        if (maximumWrite < 4096 || maximumWrite > LARGEST_WRITE) {
            throw new IllegalArgumentException("maximumWrite: " + maximumWrite);
        }
    }

    /** These options with writeback on or off. */
    public FuseOptions writeback(boolean on) {
        return new FuseOptions(workers, on, image, cacheTime, requestTimeout, maximumWrite);
    }

    public FuseOptions image(boolean on) {
        return new FuseOptions(workers, writeback, on, cacheTime, requestTimeout, maximumWrite);
    }

    /** These options with another request timeout. */
    public FuseOptions requestTimeout(Duration time) {
        return new FuseOptions(workers, writeback, image, cacheTime, time, maximumWrite);
    }

    /** These options with another greatest write. */
    public FuseOptions maximumWrite(int bytes) {
        return new FuseOptions(workers, writeback, image, cacheTime, requestTimeout, bytes);
    }
}
