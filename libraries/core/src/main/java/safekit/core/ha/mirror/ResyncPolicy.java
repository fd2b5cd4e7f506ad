package safekit.core.ha.mirror;

import java.util.ArrayList;
import java.util.List;
import safekit.core.base.DisplayState;
import safekit.core.base.Substate;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.PolicyTransitions;
import safekit.core.ha.generation.SyncPolicy;
import safekit.core.ha.mirror.SyncBarrier.Purpose;

/**
 * Applies what administrators and schedules say about a resync: compare everything, start from a
 * backup or a date, run at a certain time, or wait for the command {@code second}
 * (docs/manual/replication.md).
 */
final class ResyncPolicy extends Component {
    /** The rule that holds a node after {@code swap nosync}. SafeKit 8 has no such rule. */
    static final String NOSYNC_RULE = "rfs_nosync_wait";

    /** The rule that holds a node until its scheduled resync. */
    static final String SCHEDULE_RULE = "rfs_syncat_wait";

    /** The rule that lets a node become primary because it was resynced recently. */
    static final String FORCE_RULE = "rfs_forceuptodate";

    private boolean scheduleDue;
    private boolean forceUptodate;

    /** The {@code rfssync} command that waits for the disk; 0 = none. */
    private long pendingReply;

    ResyncPolicy(Node node) {
        super(node);
    }

    void setScheduleDue(boolean due) {
        scheduleDue = due;
    }

    void setForceUptodate(boolean holds) {
        forceUptodate = holds;
    }

    /** The rule that keeps an ordinary start from joining an active peer; empty if none does. */
    String ruleAgainstJoining() {
        if (generation().policy().kind() == SyncPolicy.Kind.HELD) {
            return NOSYNC_RULE;
        }
        boolean wasPaired = !generation().peer().isEmpty();
        return settings().scheduled() && wasPaired && !scheduleDue ? SCHEDULE_RULE : "";
    }

    /** Whether {@code syncdelta} lets this node start although the peer may have newer data. */
    boolean acceptsOlderData() {
        GenerationRecord own = generation();
        boolean hasData = own.id() != 0 && own.consistent() && !own.policy().adopts();
        return forceUptodate && !node.permit.isRequired() && hasData;
    }

    /** Makes a secondary leave after its scheduled resync. Returns true if it does. */
    boolean leaveAfterScheduledResync() {
        boolean ready =
                node.tasks.isDone() && node.status.localState().substate() == Substate.Ready;
        if (!node.run().hasScheduledResyncEnded() || !ready) {
            return false;
        }
        scheduleDue = false;
        because("the scheduled synchronization is done");
        log(Message.ACTION_FROM_RULE.line("wait", SCHEDULE_RULE));
        node.run().stop(StopMode.WAIT);
        return true;
    }

    // ---- the command rfssync

    void onRequest(Event.PolicyRequested request) {
        String refusal = refusal(request.kind());
        if (!refusal.isEmpty()) {
            emit(new Effect.Reply(request.reply(), refusal));
        } else if (request.kind() == SyncPolicy.Kind.FULL) {
            because("an administrator wants a full synchronization");
            persist(PolicyTransitions.full(generation()));
            emit(new Effect.Reply(request.reply(), ""));
        } else {
            int log = generation().logs().next();
            because("a backup begins: " + request.uid());
            persist(PolicyTransitions.backsUp(generation(), request.uid(), request.checked(), log));
            emit(new Effect.Track(log));
            emit(new Effect.ForgetLogs(generation()));
            pendingReply = request.reply();
            emit(new Effect.Capture(node.barrier.await(Purpose.BACKUP_POINT)));
        }
    }

    private String refusal(SyncPolicy.Kind kind) {
        DisplayState state = node.status.localState();
        return switch (kind) {
            case FULL ->
                    node.phase().id().hasRole() || node.isIn(Phase.WAITING)
                            ? ""
                            : "rfssync full is not possible in " + state + ": try again";
            case PRIM ->
                    node.phase() instanceof AlonePhase alone && alone.canBeginBackup()
                            ? ""
                            : "rfssync external prim needs STOP NotReady or ALONE Ready, not "
                                    + state;
            default -> "this needs a stopped module, not " + state;
        };
    }

    /** All earlier changes are on the disk, so the backup may begin. */
    void onBackupPointSynced() {
        persist(PolicyTransitions.backupMayBegin(generation()));
        reply("");
    }

    void onBackupPointFailed(String why) {
        reply(why);
    }

    /** After each step: answers a command whose sync a change of state has cancelled. */
    void replyIfAbandoned() {
        if (pendingReply != 0 && !node.barrier.isPending(Purpose.BACKUP_POINT)) {
            reply("the module changed its state meanwhile (" + node.status.localState() + ")");
        }
    }

    private void reply(String error) {
        emit(new Effect.Reply(pendingReply, error));
        pendingReply = 0;
    }

    /** The resources that show the policy, the last resync and the schedule. */
    List<Effect.SetResource> resources() {
        SyncPolicy policy = generation().policy();
        boolean usable = policy.stage().usable() && !node.run().hasPolicyConflict();
        String failed = Boolean.toString(node.retry.hasLastFailed());
        var resources = new ArrayList<Effect.SetResource>();
        resources.add(userSetting("rfssyncmode", policy.mode()));
        resources.add(userSetting("rfssyncrole", policy.role()));
        resources.add(userSetting("rfssyncuid", policy.uidShown()));
        resources.add(new Effect.SetResource("rfs.rfssync", upOrDown(usable), "set_rfssync"));
        resources.add(new Effect.SetResource(ResyncRetry.FAILED, failed, ResyncRetry.BY));
        if (settings().scheduled()) {
            resources.add(new Effect.SetResource("rfs.syncat", upOrDown(scheduleDue), "syncat"));
        }
        return resources;
    }

    private static Effect.SetResource userSetting(String name, String value) {
        return new Effect.SetResource("usersetting." + name, value, "rfssync");
    }
}
