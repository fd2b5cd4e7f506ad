package safekit.sim.site;

import org.jspecify.annotations.Nullable;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.diagnostics.status.Condition;
import safekit.core.ha.generation.Standing;

/** A node of the pair. Data is a set of writes, one bit for each. */
final class PairNode extends Server {
    ModuleState state = ModuleState.STOP;
    Condition.End end = Condition.End.ORDERED;
    boolean applicationRuns;
    boolean startsAtBoot;
    long bootTime;

    // Its generation record. Nodes with different families have no id in common.
    long family = 1;
    Standing standing = Standing.SHARED;
    boolean isConsistent = true;
    boolean wantsFullResync;
    long request;

    /** The directory on the root file system, and the volume that can be mounted over it. */
    final Volume[] volumes = {new Volume(), new Volume()};

    Volume visible = volumes[0];
    Volume anchored = volumes[0];
    @Nullable Volume receiving;
    @Nullable Volume received;
    boolean isFlushed;
    String flushedPoint = "";
    boolean isRejoining;

    // What only the referee knows.
    boolean isOutdated;
    boolean hasFailbackData;

    /** Whether the manual admits that it runs beside a promoted replica. */
    boolean isExcused;

    static final class Volume {
        long data;
    }

    PairNode(String name) {
        super(name);
    }

    boolean serves() {
        return isUp && state.serves();
    }

    boolean runs() {
        return isUp && state != ModuleState.STOP;
    }

    void stop(Condition.End how) {
        state = ModuleState.STOP;
        end = how;
        applicationRuns = false;
        wantsFullResync = false;
        isExcused = false;
    }

    Condition condition() {
        Condition.Copy copy =
                family == 0
                        ? Condition.Copy.NEW
                        : !isConsistent
                                ? Condition.Copy.MIXED
                                : switch (state.serves() ? Standing.SOLE : standing) {
                                    case SOLE -> Condition.Copy.GOOD;
                                    case SHARED -> Condition.Copy.SAME;
                                    case STALE -> Condition.Copy.OLD;
                                };
        if (state == ModuleState.STOP) {
            return Condition.stopped(copy, end, "");
        }
        boolean waits = state == ModuleState.WAIT;
        return Condition.running(
                new DisplayState(state, waits ? Substate.NotReady : Substate.Ready),
                copy,
                -1,
                waits ? "rfs_notuptodate_server" : "");
    }
}
