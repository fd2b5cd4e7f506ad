package safekit.node.module.replication;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.OverwritePlan;
import safekit.core.replication.quarantine.QuarantineReason;
import safekit.node.module.report.Journal;
import safekit.replication.quarantine.QuarantineRequest;
import safekit.replication.quarantine.Quarantines;

/** Tells the replication where to save the files of this node that a resync replaces, and why. */
final class QuarantineRequests {
    private final Quarantines all;
    private final Supplier<List<Path>> directories;
    private final Journal journal;
    private volatile boolean discard;
    private volatile String refusal = "";

    /**
     * @param directories the replicated directories, in the order of the configuration
     * @param discard whether {@code second discard} has started the module
     */
    QuarantineRequests(
            Quarantines all, Supplier<List<Path>> directories, Journal journal, boolean discard) {
        this.all = all;
        this.directories = directories;
        this.journal = journal;
        this.discard = discard;
    }

    /** Why the latest resync could not save something; empty if it could. */
    String refusal() {
        return refusal;
    }

    /** The consent of {@code second discard} does not cover what this node changes from now on. */
    void onCurrent() {
        discard = false;
        refusal = "";
    }

    private boolean mayOverwrite(String why) {
        refusal = discard ? "" : why;
        return refusal.isEmpty();
    }

    /**
     * The request for a resync; empty when the sender has had everything that is overwritten.
     *
     * @param added the positions of the directories that were added since the nodes were last
     *     paired
     * @param differ whether a verification has found differences, which a full resync then replaces
     */
    Optional<QuarantineRequest> forResync(
            OverwritePlan byRecords, List<Integer> added, boolean differ) {
        refusal = "";
        boolean repairs = differ && byRecords.plan() == GenerationComparison.Copy.EVERYTHING;
        OverwritePlan overwriting =
                !added.isEmpty() || repairs ? byRecords.savingEverything() : byRecords;
        if (overwriting.keep() == OverwritePlan.Keep.NOTHING) {
            return Optional.empty();
        }
        QuarantineReason reason =
                added.isEmpty() ? QuarantineReason.REPAIR : QuarantineReason.ADDED_DIRECTORY;
        if (byRecords.keep() != OverwritePlan.Keep.NOTHING) {
            reason = byRecords.givenUp() ? QuarantineReason.GIVEN_UP : QuarantineReason.SPLIT_BRAIN;
        }
        boolean byFile = overwriting.keep() == OverwritePlan.Keep.EVERYTHING;
        boolean onlyAdded = !repairs && byRecords.keep() == OverwritePlan.Keep.NOTHING;
        return Optional.of(
                request(overwriting.own(), overwriting.other(), byFile, reason)
                        .withMayOverwrite(this::mayOverwrite)
                        .covering(each -> !onlyAdded || added.contains(each)));
    }

    /**
     * The request for the files with this fingerprint, which a first resync is about to replace.
     */
    QuarantineRequest forFirstResync(long fingerprint) {
        return request(fingerprint, 0, true, QuarantineReason.FIRST_RESYNC);
    }

    private QuarantineRequest request(
            long own, long other, boolean byFile, QuarantineReason reason) {
        return QuarantineRequest.of(
                all, own, other, byFile, reason, directories.get(), line -> journal.write(line, 0));
    }
}
