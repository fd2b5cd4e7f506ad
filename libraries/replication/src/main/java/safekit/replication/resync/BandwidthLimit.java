package safekit.replication.resync;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits how fast a resync sends its data ({@code reiallowedbw}). A resync that had to wait may not
 * catch up in a burst. Used by the copying thread.
 */
public final class BandwidthLimit {
    private static final long MAX_BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MIN_CHUNK_BYTES = 64 << 10;

    private final long bytesPerSecond;
    private final LongSupplier clock;
    private long freeAt;

    /**
     * Creates a limit that counts from now.
     *
     * @param bytesPerSecond 0 = no limit
     * @param clock nanoseconds
     */
    public BandwidthLimit(long bytesPerSecond, LongSupplier clock) {
        this.bytesPerSecond = bytesPerSecond;
        this.clock = clock;
        freeAt = clock.getAsLong();
    }

    /**
     * Charges these bytes against the limit. Returns the nanoseconds to wait before they are sent.
     */
    public synchronized long reserve(long bytes) {
        if (bytesPerSecond == 0) {
            return 0;
        }
        long now = clock.getAsLong();
        freeAt = Math.max(freeAt, now - MAX_BURST_NANOS);
        long wait = Math.max(0, freeAt - now);
        freeAt += bytes * TimeUnit.SECONDS.toNanos(1) / bytesPerSecond;
        return wait;
    }

    /** How many bytes to send at once: about a quarter of a second's worth, up to {@code limit}. */
    long chunkSize(long limit) {
        long quarter =
                Math.max(MIN_CHUNK_BYTES, bytesPerSecond / 4 / MIN_CHUNK_BYTES * MIN_CHUNK_BYTES);
        return bytesPerSecond == 0 ? limit : Math.min(quarter, limit);
    }
}
