package safekit.core.ha.mirror;

import safekit.core.base.ModuleState;
import safekit.core.ha.mirror.SyncBarrier.Purpose;
import safekit.core.ha.script.Action;

/**
 * The end of every run: the remaining stop scripts, the unmount, and a last sync of the disk. All
 * decisions about the data have been stored before.
 */
final class StoppingPhase extends PhaseState {
    /** Users see the previous role until its stop scripts have ended. */
    private ModuleState role;

    /** The session whose secondary has accepted this node's role; 0 = none. */
    private long handedOverSession;

    StoppingPhase(Node node, ModuleState previousRole) {
        super(node);
        role = node.scripts.isInRole() ? previousRole : ModuleState.WAIT;
    }

    @Override
    Phase id() {
        return Phase.STOPPING;
    }

    @Override
    ModuleState role() {
        return role;
    }

    void begin(Action action) {
        node.tasks.keepOnlyScripts();
        if (node.scripts.isInRole()) {
            node.scripts.leaveRole(action);
            node.tasks.add(Task.Milestone.APPLICATION_STOPPED);
        }
        if (node.tasks.needsUnmount()) {
            node.scripts.unmount();
        }
        node.scripts.hook("_rfs_poststop");
        node.scripts.changeTo(ModuleState.STOP, action);
        node.tasks.add(Task.Milestone.STOPPED);
    }

    /** Repeats STOPPED on each pulse, in case the secondary has missed it. */
    void repeatStopped(long session) {
        handedOverSession = session;
    }

    @Override
    void onTick(boolean pulse) {
        if (pulse && handedOverSession != 0) {
            node.messenger.send(
                    HeartbeatMessageType.STOPPED,
                    node.queries.nonce(),
                    node.session.peerIncarnation(),
                    handedOverSession);
        }
    }

    @Override
    void onMilestone(Task.Milestone milestone) {
        if (milestone == Task.Milestone.APPLICATION_STOPPED) {
            role = ModuleState.WAIT;
        } else if (milestone == Task.Milestone.STOPPED) {
            node.barrier.syncFor(Purpose.END_RUN);
        }
    }

    @Override
    void onSynced(Purpose purpose) {
        node.run().finish();
    }

    @Override
    void onSyncFailed(Purpose purpose, String why) {
        node.localCopy.markPossiblyIncomplete();
        node.run().finish();
    }

    @Override
    void onReplicationFailed(String why) {
        node.localCopy.markPossiblyIncomplete();
    }
}
