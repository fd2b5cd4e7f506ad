package safekit.api.control;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Printer;
import safekit.api.Problem.Code;
import safekit.api.Result;
import safekit.core.base.DisplayState;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Condition.Copy;
import safekit.core.diagnostics.status.StaleState;
import safekit.core.diagnostics.status.UseText;
import safekit.core.ha.generation.ClientUse;

/**
 * What an administrator needs to know about one node of a mirror to choose whose data is kept.
 *
 * @param state such as {@code WAIT NotReady}; {@code UNKNOWN Unknown} if the node is unreachable
 * @param copy how good its data is; absent if the node is unreachable
 * @param blocked whether it still shows PRIM or SECOND, but may not continue alone
 * @param stoppedOnRequest whether an administrator has stopped the module there
 * @param lastPrimary when its log last shows it as primary; absent if the log does not
 * @param use by clients, since the nodes separated
 * @param replaced whether its files are on another volume than before, or its image was repaired
 * @param obstacle why the node could not start the application now; absent if nothing is known
 */
public record KeepFacts(
        String node,
        String state,
        @Nullable Copy copy,
        boolean blocked,
        boolean stoppedOnRequest,
        @Nullable String lastPrimary,
        ClientUse use,
        boolean replaced,
        @Nullable String obstacle)
        implements Result {

    /** Fails with BUSY until the module process has reported, because it may have any data. */
    public static KeepFacts of(String node, Condition condition, @Nullable Instant lastPrimary)
            throws CommandFailed {
        if (condition.equals(StaleState.UNREPORTED)) {
            throw new CommandFailed(Code.BUSY, "its module process is starting or does not answer");
        }
        return new KeepFacts(
                node,
                condition.state().toString(),
                condition.copy(),
                condition.isBlocked(),
                condition.end() == Condition.End.ORDERED,
                lastPrimary == null ? null : lastPrimary.toString(),
                condition.use(),
                false,
                condition.localHold());
    }

    public KeepFacts withObstacle(@Nullable String why) {
        return new KeepFacts(
                node, state, copy, blocked, stoppedOnRequest, lastPrimary, use, replaced, why);
    }

    public KeepFacts asReplaced() {
        return new KeepFacts(
                node, state, copy, blocked, stoppedOnRequest, lastPrimary, use, true, obstacle);
    }

    public static KeepFacts unreachable(String node) {
        return new KeepFacts(
                node,
                DisplayState.PEER_UNKNOWN.toString(),
                null,
                false,
                false,
                null,
                ClientUse.NONE,
                false,
                null);
    }

    /** The first word of the state. */
    public String role() {
        return state.split(" ", 2)[0];
    }

    /** Whether the node runs the application. */
    public boolean serves() {
        return role().equals("PRIM") || role().equals("ALONE");
    }

    @Override
    public void print(Printer out) {
        out.line("%s is %s".formatted(node, copy == null ? "unreachable" : state));
        if (copy == null) {
            return;
        }
        out.line(
                replaced
                        ? "  Its volume was replaced or its image repaired, so its data is unknown."
                        : switch (copy) {
                            case NONE -> "  The module replicates no data.";
                            case NEW ->
                                    "  It has never been primary, and has never received the data.";
                            case GOOD ->
                                    "  Its data is complete, and may have changes that the other node lacks.";
                            case SAME ->
                                    "  It had the same data as the other node when they separated.";
                            case OLD ->
                                    use.any()
                                            ? "  Its data has diverged from that of the other node."
                                            : "  Its data is older than that of the other node.";
                            case MIXED ->
                                    "  Its data is incomplete, because a resync was interrupted.";
                        });
        if (serves()) {
            out.line("  It is primary now.");
        } else if (lastPrimary == null) {
            out.line("  Its recent log does not show it as primary.");
        } else {
            String time = UseText.time(Instant.parse(lastPrimary));
            out.line("  Its log last shows it as primary at %s.".formatted(time));
        }
        out.line("  " + UseText.describe(use, node).english());
    }
}
