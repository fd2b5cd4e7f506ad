package safekit.replication.stream;

import java.util.concurrent.atomic.LongAdder;

/** Counts the bytes and refusals of the stream since the start of the process. Thread-safe. */
public final class Traffic {
    private final LongAdder replicated = new LongAdder();
    private final LongAdder copied = new LongAdder();
    private final LongAdder out = new LongAdder();
    private final LongAdder in = new LongAdder();
    private final LongAdder refusals = new LongAdder();

    /** Counts data of the application's writes that is sent. */
    public void replicated(long bytes) {
        replicated.add(bytes);
    }

    /** Counts data that a resync sends. */
    public void copied(long bytes) {
        copied.add(bytes);
    }

    /** Counts bytes that were written to the network. */
    void out(long bytes) {
        out.add(bytes);
    }

    /** Counts bytes that came from the network. */
    void in(long bytes) {
        in.add(bytes);
    }

    /** The bytes so far, in this order: replicated, copied, out, in. */
    public long[] totals() {
        return new long[] {replicated.sum(), copied.sum(), out.sum(), in.sum()};
    }

    /** Counts a message or connection from the network that was dropped. */
    void refused() {
        refusals.increment();
    }

    public long refusals() {
        return refusals.sum();
    }
}
