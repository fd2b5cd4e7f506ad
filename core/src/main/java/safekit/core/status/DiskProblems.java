package safekit.core.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import safekit.core.config.module.replication.Rfs;
import safekit.core.mirror.MirrorState;
import safekit.core.mirror.Phase;
import safekit.core.status.Matter.Level;
import safekit.core.status.Matter.Step;
import safekit.core.status.ReportedProblem.Impact;

/** Describes the problems of a disk that holds replicated directories of this module. */
public record DiskProblems(String module, Rfs.Timeouts timeouts) {
    /** The {@link Condition#rule} of a node that has no role and waits for its disk. */
    public static final String RULE = "disk_hangs";

    private static final Step KERNEL_LOG = new Step("", "dmesg | tail -n 20");

    /** The disk of this directory does not complete writes. */
    public ReportedProblem hangs(String directory, MirrorState state) {
        Duration waited = Duration.ofNanos(state.diskWaitNanos());
        boolean failsOver = state.phase() == Phase.PRIMARY && state.standbyIsReady();
        boolean down = state.serving() && !failsOver && waited.compareTo(timeouts.check()) >= 0;
        var steps = new ArrayList<>(List.of(KERNEL_LOG));
        if (failsOver) {
            steps.add(new Step("To fail over sooner", "", "safekit swap -m " + module));
        }
        var matter =
                new Matter(
                        down ? Level.DOWN : Level.ATTENTION,
                        module,
                        "the disk of %s on %s has completed no write for %d s"
                                .formatted(directory, ReportedProblem.NODE, waited.toSeconds()),
                        "Its file system is frozen (fsfreeze, a snapshot) or its storage does not"
                                + " respond. "
                                + consequence(state, failsOver),
                        steps);
        return new ReportedProblem(matter, Impact.NOT_REPLICATED);
    }

    private String consequence(MirrorState state, boolean failsOver) {
        if (failsOver) {
            return "The secondary takes over after %d s (checktime)."
                    .formatted(timeouts.check().toSeconds());
        }
        if (state.serving()) {
            return "The application's writes wait, and no other node can take over automatically.";
        }
        return state.phase() == Phase.SECONDARY
                ? "This node cannot take over now, and is dropped after %d s (locktimeout)."
                        .formatted(timeouts.lock().toSeconds())
                : "The module continues by itself when the disk responds.";
    }

    /** The disk of this directory rejects writes with this error. */
    public ReportedProblem fails(String directory, String error) {
        var matter =
                new Matter(
                        Level.ATTENTION,
                        module,
                        "the disk of %s on %s rejects writes: %s"
                                .formatted(directory, ReportedProblem.NODE, error),
                        "Stop the module on that node, repair the disk, check and mount its file"
                                + " system, then start the module again.",
                        List.of(KERNEL_LOG));
        return new ReportedProblem(matter, Impact.NOT_REPLICATED);
    }
}
