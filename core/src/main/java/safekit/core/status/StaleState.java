package safekit.core.status;

import java.time.Duration;
import java.util.List;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.mirror.MirrorState;
import safekit.core.mirror.Phase;
import safekit.core.mirror.Settings;
import safekit.core.status.Matter.Level;
import safekit.core.status.Matter.Step;
import safekit.core.status.ReportedProblem.Impact;

/** Reports that the last known state of a module may no longer be true, and how old it is. */
public final class StaleState {
    /** The {@link Condition#rule} of a module whose killed process has not exited yet. */
    static final String KILLED = "process_killed";

    /** A busy machine can delay heartbeats for so long, whatever the pulse is. */
    private static final Duration SHORTEST_SILENCE = Duration.ofSeconds(2);

    private StaleState() {}

    /** The problem of a primary or secondary that misses heartbeats; empty otherwise. */
    public static List<ReportedProblem> ofPeer(String module, MirrorState state) {
        Duration silence = Duration.ofNanos(state.peerSilenceNanos());
        boolean paired = state.phase() == Phase.PRIMARY || state.phase() == Phase.SECONDARY;
        if (!paired || !state.missesHeartbeats() || silence.compareTo(SHORTEST_SILENCE) < 0) {
            return List.of();
        }
        Settings settings = state.settings();
        var matter =
                new Matter(
                        Level.ATTENTION,
                        module,
                        "%s has received no heartbeat from %s for %d s"
                                .formatted(
                                        ReportedProblem.NODE,
                                        settings.peerName(),
                                        silence.toSeconds()),
                        ("%s may be down or unreachable, and its last known state may be out of"
                                        + " date. It counts as lost after the heartbeat timeout of"
                                        + " %d s.")
                                .formatted(
                                        settings.peerName(),
                                        Duration.ofNanos(settings.timeoutNanos()).toSeconds()),
                        List.of(new Step("", "safekit state -v -m " + module)));
        return List.of(
                new ReportedProblem(
                        matter, settings.replicated() ? Impact.NOT_REPLICATED : Impact.NONE));
    }

    /**
     * The problem of a module process that does not answer safeadmin.
     *
     * @param last what the process reported last
     * @param killed whether safeadmin has killed it for that
     */
    public static ReportedProblem ofProcess(
            String module, Condition last, Duration silence, boolean killed) {
        String consequence =
                killed
                        ? "safeadmin has killed it and removed its virtual IP addresses. The module"
                                + " restarts by itself when the kernel releases the process."
                        : "The state shown is the last one that it reported.";
        var matter =
                new Matter(
                        Level.ATTENTION,
                        module,
                        "the module process on %s has not answered for %d s"
                                .formatted(ReportedProblem.NODE, silence.toSeconds()),
                        "The disk of SAFEVAR may be frozen or hanging, or the machine overloaded. "
                                + consequence,
                        List.of(new Step("", "dmesg | tail -n 20")));
        boolean replicates = last.copy() != Condition.Copy.NONE;
        return new ReportedProblem(matter, replicates ? Impact.NOT_REPLICATED : Impact.NONE);
    }

    /** The condition of a module whose process was killed and has not exited yet. */
    public static Condition killed(Condition last) {
        var waits = new DisplayState(ModuleState.WAIT, Substate.NotReady);
        return Condition.running(waits, last.copy(), -1, KILLED);
    }
}
