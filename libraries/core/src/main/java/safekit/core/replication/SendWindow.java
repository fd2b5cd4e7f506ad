package safekit.core.replication;

import java.time.Duration;
import java.util.ArrayDeque;

/**
 * Limits the bytes that the secondary has not confirmed during a resync. Nothing waits for a
 * confirmation at that time, so without a limit the resync and the application would fill every
 * buffer on the way, and each further change would wait for them to drain.
 *
 * <p>The limit is what the stream delivers in one round trip plus {@link #TARGET_DELAY}, which is
 * enough to keep any link busy. It applies to each {@link Flow} separately, so that none can starve
 * another. It is derived from ordinary confirmations, which secondaries of all releases send.
 *
 * <p>Times are nanoseconds of a monotonic clock. Single-threaded.
 */
@SuppressWarnings("EnumOrdinal") // It only indexes the counters in memory.
public final class SendWindow {
    /** The kinds of traffic that share the stream. */
    public enum Flow {
        RESYNC,
        LARGE_WRITES,
        SMALL_CHANGES;

        /** The flow of a change of the application that carries this many bytes. */
        public static Flow ofChange(long bytes) {
            return bytes >= LARGE_WRITE ? LARGE_WRITES : SMALL_CHANGES;
        }
    }

    static final long MIN_LIMIT = 64 << 10;
    static final long TARGET_DELAY = Duration.ofMillis(200).toNanos();
    static final long STALL = Duration.ofSeconds(3).toNanos();

    private static final long LARGE_WRITE = 32 << 10;

    /** Tiny operations share a sample until they add up to this, which bounds the memory. */
    private static final long SAMPLE_BYTES = 4096;

    /**
     * The state of the stream just after an operation was sent.
     *
     * @param sent the bytes of each flow since the session began
     * @param inFlight the unconfirmed bytes of all flows
     * @param demand the same, plus the reserved bytes
     */
    @SuppressWarnings("ArrayRecordComponent") // Private, and never compared.
    private record Sample(long sequence, long sentAt, long[] sent, long inFlight, long demand) {}

    private final ArrayDeque<Sample> samples = new ArrayDeque<>();
    private final long[] sent = new long[Flow.values().length];
    private final boolean liftsWhenStalled;
    private long[] confirmed = sent.clone();
    private long unsampled;
    private long reserved;
    private long limit = MIN_LIMIT;
    private long roundTrip = Long.MAX_VALUE;
    private long lastProgress;

    public SendWindow() {
        this(true);
    }

    /**
     * @param liftsWhenStalled see {@link #isStalled}; not needed if only the resync is limited
     */
    public SendWindow(boolean liftsWhenStalled) {
        this.liftsWhenStalled = liftsWhenStalled;
    }

    /**
     * The limit after a confirmation. It grows at most to twice the demand, because a traffic
     * shaper lets a short burst through at any speed. It shrinks at most by the confirmed bytes,
     * because a few late bytes say little about the bandwidth.
     *
     * @param fitting the bytes that the stream would deliver in the allowed time, at the rate that
     *     this confirmation shows
     * @param late whether the confirmation took longer than the allowed time
     */
    static long nextLimit(long limit, long fitting, long demand, long confirmed, boolean late) {
        return late
                ? Math.clamp(Math.max(fitting, limit - confirmed), MIN_LIMIT, limit)
                : Math.max(limit, Math.min(fitting, 2 * demand));
    }

    /** Whether this flow must wait before it sends more. */
    public boolean isFull(Flow flow, long now) {
        long inFlight = sent[flow.ordinal()] - confirmed[flow.ordinal()];
        return inFlight + (flow == Flow.RESYNC ? reserved : 0) >= limit && !isStalled(now);
    }

    /**
     * Whether confirmations have stopped. The limit is then lifted: a dead secondary must not block
     * the application, and {@code sendtimeout} detects it only once the socket is full.
     */
    public boolean isStalled(long now) {
        return liftsWhenStalled && !samples.isEmpty() && now - lastProgress > STALL;
    }

    /** The most that the resync should send at once, so that two pieces fit into the limit. */
    public long pieceBytes() {
        return limit / MIN_LIMIT * MIN_LIMIT / 2;
    }

    /** Counts data that the resync is about to read, until {@link #release}. */
    public void reserve(long bytes) {
        reserved += bytes;
    }

    public void release(long bytes) {
        reserved -= bytes;
    }

    /** Records an operation that was queued for the secondary. */
    public void sent(Flow flow, long sequence, long bytes, long now) {
        sent[flow.ordinal()] += bytes;
        unsampled += bytes;
        if (samples.isEmpty()) {
            lastProgress = now;
        } else if (unsampled < SAMPLE_BYTES) {
            return;
        }
        unsampled = 0;
        long inFlight = sum(sent) - sum(confirmed);
        samples.add(new Sample(sequence, now, sent.clone(), inFlight, inFlight + reserved));
    }

    /** Records that the secondary has confirmed all operations up to this number. */
    public void confirmed(long upTo, long now) {
        while (!samples.isEmpty() && samples.element().sequence() <= upTo) {
            Sample sample = samples.remove();
            long delay = Math.max(1, now - sample.sentAt());
            // A delay that remains when almost nothing is in flight is the path's own latency.
            boolean drained = limit == MIN_LIMIT && sample.inFlight() <= 4 * MIN_LIMIT;
            roundTrip = drained ? delay : Math.min(roundTrip, delay);
            long allowed = roundTrip + TARGET_DELAY;
            long fitting = (long) ((double) sample.inFlight() * allowed / delay);
            long bytes = sum(sample.sent()) - sum(confirmed);
            limit = nextLimit(limit, fitting, sample.demand(), bytes, delay > allowed);
            confirmed = sample.sent();
            lastProgress = now;
        }
    }

    private static long sum(long[] flows) {
        long sum = 0;
        for (long bytes : flows) {
            sum += bytes;
        }
        return sum;
    }
}
