package safekit.replication.primary;

import static safekit.linux.sys.Errno.EIO;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.LatencyHistogram;
import safekit.core.replication.Outstanding;
import safekit.linux.fuse.Reply;

/**
 * Holds back the reply to each change of a program until {@link Outstanding} releases it: in a
 * pair, when this node has made the change and, unless it is answered early, the secondary has
 * confirmed it. The reply to an fsync waits for the early changes. Guarded by the sender's lock.
 */
public final class OperationsInFlight {
    /** At most this many operations are in flight. */
    static final int CAPACITY = 4096;

    private final Outstanding outstanding = new Outstanding(CAPACITY);
    private final LongSupplier clock;
    private final LatencyHistogram latencies;
    private final @Nullable Reply[] replies = new Reply[CAPACITY];
    private final ArrayDeque<WaitingSync> syncs = new ArrayDeque<>();

    private record WaitingSync(long barrier, long begun, Reply reply) {}

    /**
     * @param clock in nanoseconds
     * @param latencies records the latency of replicated operations
     */
    OperationsInFlight(LongSupplier clock, LatencyHistogram latencies) {
        this.clock = clock;
        this.latencies = latencies;
    }

    public Outstanding outstanding() {
        return outstanding;
    }

    /**
     * Called when this node has done the operation. The reply is sent when the rule allows it. It
     * is null when nobody waits.
     */
    void done(long sequence, @Nullable Reply reply) {
        replies[index(sequence)] = reply;
        outstanding.localDone(sequence);
    }

    /** Called when this node has done an fsync that waits for this {@link Outstanding#barrier}. */
    void synced(long barrier, long begun, Reply reply) {
        syncs.add(new WaitingSync(barrier, begun, reply));
    }

    /** Whether the reply to this operation is still held back. */
    boolean isReplyPending(long sequence) {
        return sequence != Outstanding.NONE && replies[index(sequence)] != null;
    }

    /** Moves the replies that may be sent now into {@code answers}. */
    void collect(ReplyBatch answers) {
        collectChanges(answers);
        for (int left = syncs.size(); left > 0; left--) {
            WaitingSync sync = syncs.remove();
            if (outstanding.passed(sync.barrier())) {
                answers.add(sync.reply(), 0);
                latencies.record(TimeUnit.NANOSECONDS.toMicros(clock.getAsLong() - sync.begun()));
            } else if (outstanding.rule() == Outstanding.Rule.NOTHING) {
                answers.add(sync.reply(), EIO);
            } else {
                syncs.add(sync);
            }
        }
    }

    private void collectChanges(ReplyBatch answers) {
        long now = Outstanding.NONE;
        for (long sequence = outstanding.take();
                sequence != Outstanding.NONE;
                sequence = outstanding.take()) {
            Reply reply = replies[index(sequence)];
            replies[index(sequence)] = null;
            long sent = outstanding.sentAt(sequence);
            boolean failed = outstanding.finish(sequence);
            if (reply == null) {
                continue;
            }
            answers.add(reply, failed ? EIO : 0);
            if (sent != Outstanding.NONE) {
                now = now == Outstanding.NONE ? clock.getAsLong() : now;
                latencies.record(TimeUnit.NANOSECONDS.toMicros(now - sent));
            }
        }
    }

    private static int index(long sequence) {
        return (int) sequence & (CAPACITY - 1);
    }
}
