package safekit.replication.resync;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import safekit.core.replication.Extents;
import safekit.linux.concurrent.Threads;
import safekit.replication.settings.FileLimit;
import safekit.replication.settings.ResyncSize;
import safekit.replication.tree.FailureMessages;
import safekit.replication.tree.TreeAccess;

/** Counts in the background how much a resync would have to examine. Thread-safe. */
public final class ResyncEstimator {
    private final TreeAccess tree;
    private final int extentSize;

    /**
     * The number of the current count. It grows with each new count, and when nobody wants the
     * answer any more.
     */
    private final AtomicLong current = new AtomicLong();

    private volatile ResyncSize count = ResyncSize.UNKNOWN;

    public ResyncEstimator(TreeAccess tree, int extentSize) {
        this.tree = tree;
        this.extentSize = extentSize;
    }

    /** Begins a new count, and ends the one that runs. */
    public void begin(Extents changed) {
        begin(changed, _ -> {});
    }

    /** The same, and reports on the counting thread if there are too many files to replicate. */
    void begin(Extents changed, Consumer<IOException> tooMany) {
        long me = current.incrementAndGet();
        count = ResyncSize.UNKNOWN;
        Threads.start("replication counts", () -> run(me, changed, tooMany));
    }

    private void run(long me, Extents changed, Consumer<IOException> tooMany) {
        ResyncSize result;
        try {
            var sum = new ChangedFiles(tree, extentSize, () -> current.get() == me).sum(changed);
            result = new ResyncSize(true, sum.everything(), sum.files(), sum.bytes(), "");
        } catch (IOException failed) {
            result = new ResyncSize(true, false, 0, 0, FailureMessages.reason(failed));
            if (failed instanceof FileLimit.Exceeded && current.get() == me) {
                tooMany.accept(failed);
            }
        } catch (RuntimeException | Error bug) { // No data depends on an estimate.
            result = new ResyncSize(true, false, 0, 0, "" + bug);
        }
        if (current.get() == me) {
            count = result;
        }
    }

    /** Ends the count that runs, because nobody wants the answer any more. */
    void end() {
        current.incrementAndGet();
    }

    public ResyncSize count() {
        return count;
    }
}
