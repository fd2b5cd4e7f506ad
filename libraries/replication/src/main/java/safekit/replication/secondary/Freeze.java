package safekit.replication.secondary;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Refused;
import safekit.replication.settings.FrozenFiles;

/**
 * Keeps the secondary's files unchanged for a backup. Changes are still received and acknowledged,
 * but wait in a {@link Spool}. Checkpoints wait there too, so the primary's extent logs keep
 * covering the spool in case this node crashes. Thread-safe.
 */
final class Freeze implements FrozenFiles {
    private final Spool spool;
    private final Runnable wake;

    /**
     * Null while the files must stay unchanged; then why the freeze was aborted, or an empty text.
     */
    private final AtomicReference<@Nullable String> ending = new AtomicReference<>();

    private volatile boolean begun;
    private volatile boolean finished;

    /** What the applier thread uses of the {@link Secondary}. */
    interface Frames {
        /**
         * The session's next frame. Waits for one while the condition holds, and otherwise returns
         * null.
         */
        @Nullable QueuedFrame poll(BooleanSupplier keepWaiting);

        void apply(QueuedFrame frame) throws IOException, Refused;

        void free(QueuedFrame frame);

        boolean isClosed();
    }

    /**
     * @param wake makes {@link Frames#poll} examine its condition again
     */
    Freeze(Spool spool, Runnable wake) {
        this.spool = spool;
        this.wake = wake;
    }

    @Override
    public boolean hasBegun() {
        return begun;
    }

    @Override
    public boolean isFinished() {
        return finished;
    }

    @Override
    public long spooledBytes() {
        return spool.bytes();
    }

    @Override
    public String failure() {
        return Objects.requireNonNullElse(ending.get(), "");
    }

    @Override
    public void release() {
        abort("");
    }

    @Override
    public void abort(String why) {
        if (ending.compareAndSet(null, why)) {
            wake.run();
        }
    }

    private boolean holds() {
        return ending.get() == null;
    }

    /** Occupies the applier thread until the freeze has ended and the spool is applied. */
    void run(QueuedFrame.Session session, Frames frames) throws IOException, Refused {
        try (spool) {
            session.applier().closeWrittenFiles();
            begun = true;
            QueuedFrame left = null;
            while (holds()) {
                left = store(frames.poll(this::holds), frames);
            }
            catchUp(session, frames, left);
        } finally {
            abort("the secondary cannot write to its disk");
            finished = true;
        }
    }

    /**
     * Spools one new byte for every two that it applies, so the primary is slowed down but never
     * blocked for long, and the spool becomes empty under any load.
     */
    private void catchUp(QueuedFrame.Session session, Frames frames, @Nullable QueuedFrame unstored)
            throws IOException, Refused {
        QueuedFrame left = unstored;
        long credit = 0;
        while (spool.bytes() > 0 && !frames.isClosed()) {
            QueuedFrame oldest = spool.take(session);
            frames.apply(oldest);
            credit += oldest.bytes() / 2;
            while (credit > 0) {
                QueuedFrame next = left != null ? left : frames.poll(() -> false);
                left = store(next, frames);
                credit = next == null || left != null ? 0 : credit - next.bytes();
            }
        }
        if (left != null && !frames.isClosed()) {
            frames.apply(left);
            frames.free(left);
        }
        session.applier().closeWrittenFiles();
    }

    /** Returns the frame if the spool cannot take it. */
    private @Nullable QueuedFrame store(@Nullable QueuedFrame frame, Frames frames) {
        if (frame == null) {
            return null;
        }
        try {
            spool.add(frame);
        } catch (IOException full) {
            abort("the spool cannot take more changes: " + full.getMessage());
            return frame;
        }
        frames.free(frame);
        return null;
    }
}
