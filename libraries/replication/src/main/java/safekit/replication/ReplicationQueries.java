package safekit.replication;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.replication.Extents;
import safekit.replication.primary.ChangeLog;
import safekit.replication.primary.Sender;
import safekit.replication.resync.Resync;
import safekit.replication.resync.ResyncEstimator;
import safekit.replication.settings.ResyncSize;
import safekit.replication.settings.ResyncStatistics;
import safekit.replication.settings.Verification;
import safekit.replication.tree.TreeAccess;
import safekit.replication.verification.Verifications;

/** Answers an administrator's questions about replicated data. Thread-safe. */
public final class ReplicationQueries {
    private final Sender sender;
    private final ChangeLog log;
    private final Resync resync;
    private final Verifications verifications;
    private final Function<Boolean, String> verify;
    private final ResyncEstimator estimate;

    /** Whether the size of the current verification is being counted, or has been. */
    private final AtomicBoolean counted = new AtomicBoolean();

    /**
     * @param verify requests a verification from the primary; returns an error, or an empty text
     */
    ReplicationQueries(
            Sender sender,
            TreeAccess tree,
            ChangeLog log,
            Resync resync,
            Verifications verifications,
            Function<Boolean, String> verify) {
        this.sender = sender;
        this.log = log;
        this.resync = resync;
        this.verifications = verifications;
        this.verify = verify;
        estimate = new ResyncEstimator(tree, sender.extentSize());
    }

    /** The progress of the resync that this primary sends. */
    public ResyncStatistics progress() {
        return resync.progress();
    }

    /** Counts what a resync would have to examine now; see {@link #estimate}. */
    public void beginEstimate(GenerationRecord own) {
        log.runLocked(sender, () -> estimate.begin(log.union(own.logs().changes())));
    }

    /** What {@link #beginEstimate} has counted. */
    public ResyncSize estimate() {
        return estimate.count();
    }

    /** Asks the primary to compare everything. Returns why it cannot be asked, or an empty text. */
    public String verify(boolean slow) {
        counted.set(false);
        return verify.apply(slow);
    }

    /** How far the verification has come. The first call begins to count the files to compare. */
    public ResyncStatistics verificationProgress() {
        if (!counted.getAndSet(true)) {
            var all = new Extents();
            all.addEverything();
            estimate.begin(all);
        }
        return verifications.results().progress(estimate.count());
    }

    /** What the verification has found, with the differences from this number on. */
    public Verification verification(int from) {
        return verifications.results().view(from);
    }
}
