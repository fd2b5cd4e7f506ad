package safekit.core.diagnostics.status;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.mirror.MirrorState;
import safekit.core.ha.mirror.Phase;
import safekit.core.ha.mirror.Settings;

/** Reports that the last known state of a module may no longer be true, and how old it is. */
public final class StaleState {
    /** Shown for a running process until it has reported its condition. */
    public static final Condition UNREPORTED =
            Condition.running(
                    new DisplayState(ModuleState.WAIT, Substate.Transient),
                    Condition.Copy.NONE,
                    -1,
                    "");

    /** The {@link Condition#rule} of a module whose killed process has not exited yet. */
    static final String KILLED = "process_killed";

    /** A busy machine can delay heartbeats for so long, whatever the pulse is. */
    private static final Duration SHORTEST_SILENCE = Duration.ofSeconds(2);

    private StaleState() {}

    /** The problem of a primary or secondary that misses heartbeats; empty otherwise. */
    public static List<Problem> ofPeer(String module, MirrorState state) {
        Duration silence = Duration.ofNanos(state.peerSilenceNanos());
        boolean paired = state.phase() == Phase.PRIMARY || state.phase() == Phase.SECONDARY;
        if (!paired || !state.missesHeartbeats() || silence.compareTo(SHORTEST_SILENCE) < 0) {
            return List.of();
        }
        Settings settings = state.settings();
        long remaining = Duration.ofNanos(settings.takeoverNanos()).minus(silence).toSeconds();
        long timeout = Duration.ofNanos(settings.lossNanos()).toSeconds();
        Problem problem =
                state.wouldTakeOver()
                        ? ProblemCode.FAILOVER_PENDING
                                .here()
                                .with("remaining", Math.max(0, remaining))
                        : ProblemCode.HEARTBEAT_MISSING.here().with("timeout", timeout);
        return List.of(
                problem.in(module)
                        .about(settings.peerName())
                        .with("seconds", silence.toSeconds())
                        .with(settings.replicated() ? Impact.NOT_REPLICATED : Impact.NONE)
                        .fixedBy("safekit state -v -m " + module));
    }

    /** The heartbeat networks that are down while the peer is heard on another one. */
    public static List<Problem> ofNetworks(
            String module, MirrorState state, UnaryOperator<String> resources) {
        List<String> networks = state.settings().lanIdents();
        if (!state.peerRuns()
                || state.missesHeartbeats()
                || networks.stream().noneMatch(state::hearsOn)) {
            return List.of();
        }
        Problem down = ProblemCode.HEARTBEAT_DOWN.problem().in(module).fixedBy("ip -brief link");
        return networks.stream()
                .filter(ident -> resources.apply("heartbeat." + ident).equals(Resources.DOWN))
                .map(down::about)
                .toList();
    }

    /**
     * The problem of a module process that does not answer safeadmin.
     *
     * @param last what the process reported last, or {@link #UNREPORTED}
     * @param killed whether safeadmin has killed it for that
     */
    public static Problem ofProcess(
            String module, Condition last, Duration silence, boolean killed) {
        return ProblemCode.MODULE_NOT_RESPONDING
                .here()
                .in(module)
                .with("seconds", silence.toSeconds())
                .with("outlook", killed ? phrase("process.killed") : phrase("process.stale"))
                .with(last.copy() == Condition.Copy.NONE ? Impact.NONE : Impact.NOT_REPLICATED)
                .fixedBy("dmesg | tail -n 20");
    }

    /** The condition of a module whose process was killed and has not exited yet. */
    public static Condition killed(Condition last) {
        var waits = new DisplayState(ModuleState.WAIT, Substate.NotReady);
        return Condition.running(waits, last.copy(), -1, KILLED);
    }
}
