package safekit.replication.resync;

import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.Extents;
import safekit.core.replication.LogRecord;
import safekit.core.replication.ResyncPlan;
import safekit.replication.primary.ResyncCounters;
import safekit.replication.primary.Sender;
import safekit.replication.settings.ResyncSize;
import safekit.replication.settings.ResyncStatistics;
import safekit.replication.tree.TreeAccess;

/**
 * Tracks the progress of the current resync. The total is counted in the background. Thread-safe.
 */
final class ResyncMeter {
    private final Sender sender;
    private final ResyncEstimator total;

    /** The resync that runs. */
    private @Nullable Copier work;

    private long begun;
    private ResyncStatistics last = ResyncStatistics.NONE;

    ResyncMeter(Sender sender, TreeAccess tree) {
        this.sender = sender;
        total = new ResyncEstimator(tree, sender.extentSize());
    }

    /**
     * Called when a resync begins.
     *
     * @param tooMany called if the count finds too many files, long before the copy would
     */
    synchronized void begin(Copier copier, ResyncPlan plan, Consumer<IOException> tooMany) {
        work = copier;
        begun = System.nanoTime();
        total.begin(all(plan), tooMany);
    }

    private static Extents all(ResyncPlan plan) {
        var all = new Extents();
        for (ResyncPlan.Work piece : plan.work()) {
            switch (piece) {
                case ResyncPlan.Everything e -> all.addEverything();
                case ResyncPlan.OneName(var entry) -> all.add(new LogRecord.NameOf(entry));
                case ResyncPlan.Data(var file, long first, long count) ->
                        all.add(new LogRecord.Data(file, first, count));
                case ResyncPlan.Tail(var file, long first) ->
                        all.add(new LogRecord.Tail(file, first));
                case ResyncPlan.AttributesOf a -> {}
            }
        }
        return all;
    }

    /** Called when the resync has ended, complete or not. */
    synchronized void end() {
        ResyncStatistics now = progress();
        work = null;
        total.end();
        last =
                new ResyncStatistics(
                        false,
                        now.bytesDone(),
                        now.bytesDone(),
                        now.filesDone(),
                        now.filesDone(),
                        now.seconds());
    }

    /** How far the current resync is, or how far the last one came. */
    synchronized ResyncStatistics progress() {
        Copier copier = work;
        if (copier == null) {
            return last;
        }
        double seconds = (System.nanoTime() - begun) / 1e9;
        ResyncSize count = total.count();
        boolean known = count.done() && count.problem().isEmpty();
        var now = new ResyncStatistics[1];
        sender.locked(() -> {
            ResyncCounters done = copier.count();
            now[0] =
                    new ResyncStatistics(
                            true,
                            done.bytesDone(),
                            known ? Math.max(count.bytes(), done.bytesDone()) : -1,
                            done.filesDone(),
                            known ? Math.max(count.files(), done.filesDone()) : -1,
                            seconds);
        });
        return now[0];
    }
}
