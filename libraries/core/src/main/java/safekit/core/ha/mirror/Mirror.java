package safekit.core.ha.mirror;

import java.util.List;
import safekit.core.base.Check;

/**
 * Decides which role one node of a mirror takes, and when. Pure: the same state and event always
 * give the same step. docs/design/state-machine.md is the introduction.
 */
public final class Mirror {
    private Mirror() {}

    /**
     * What follows from an event.
     *
     * @param next the state from now on
     * @param reason why, in words; empty when nothing was decided
     * @param effects what the node does, in this order
     */
    public record Step(MirrorState next, String reason, List<Effect> effects) {}

    /** Decides what an event changes. */
    public static Step step(MirrorState state, Event event) {
        var node = new Node(state.node());
        if (!(event instanceof Event.Started)) {
            Check.that(!node.isIn(Phase.STOPPED), "only a started machine sees events");
            node.clock.advanceTo(event.now());
            node.status.reportPeer();
        }
        dispatch(node, event);
        node.tasks.runNext();
        node.policy.replyIfAbandoned();
        node.agreement.review();
        node.permit.cancelIfUnneeded();
        node.arbiter.update();
        node.witnesses.review();
        node.status.report();
        TakeoverForecast.notifySecondary(state.node(), node);
        return node.transition.build(new MirrorState(node));
    }

    private static void dispatch(Node node, Event event) {
        PhaseState phase = node.phase();
        switch (event) {
            case Event.Started started -> node.start(started);
            case Event.Tick _ -> tick(node);
            case Event.CommandReceived received -> new Commands(node).handle(received);
            case Event.TaskEnded ended -> node.tasks.onEnded(ended);

            // The peer.
            case Event.HeartbeatReceived e -> node.messenger.receive(e.lan(), e.heartbeat());
            case Event.ControlReceived e -> node.messenger.receive(e.control());
            case Event.HeartbeatRejected e -> node.rejected.onRejected(e.why());
            case Event.RivalStatusReceived e -> node.splitBrain.onRivalStatus(e.heartbeat());
            case Event.StreamUp _ -> node.session.onStreamUp();
            case Event.StreamDown e -> node.session.onStreamDown(e.why());
            case Event.StreamActive _ -> node.detector.onStreamActivity();

            // Replication and the disk.
            case Event.DiskSynced e -> node.barrier.onSynced(e.token());
            case Event.SyncFailed e -> node.barrier.onFailed(e.token(), e.why());
            case Event.Drained e -> phase.onDrained(e.token());
            case Event.Copied e -> phase.onCopied(e.session());
            case Event.Checkpointed e -> phase.onCheckpointed(e.token());
            case Event.CheckpointHeld held -> node.session.confirmCheckpoint(held);
            case Event.ActivityGrew _ -> phase.onActivityGrew();
            case Event.Stalled stalled -> node.session.onStalled(stalled);
            case Event.ReplicationFailed e -> phase.replicationFailed(e.why());
            case Event.DiskFailed e -> phase.onDiskFailed(e.why());
            case Event.DamageSuspected _ -> node.localCopy.markSuspect();
            case Event.DamageFound _ -> phase.onDamageFound();
            case Event.DiskProbeStarted probe -> node.disk.onProbeStarted(probe);
            case Event.DiskResponded _ -> node.disk.onResponded();

            // Protection against split brain. An answer may allow a decision at once.
            case Event.WitnessTested tested -> node.witness.onResult(tested);
            case Event.WitnessesFound found -> node.hosts.onFound(found);
            case Event.WitnessAnswered e -> node.hosts.onAnswer(e.address());
            case Event.AddressAnswered _ -> node.tieBreak.onAddressAnswered();
            case Event.QuestionSeen e -> node.tieBreak.onQuestion(e.tag());
            case Event.Used e -> node.splitBrain.onUsed(e.epochSecond());
            case Event.ArbiterAnswered e -> {
                node.arbiter.onAnswer(e.answer());
                tick(node);
            }
            case Event.FenceAgentEnded result -> {
                node.permit.onFenceAgentEnded(result);
                tick(node);
            }

            // Settings and failover rules.
            case Event.FailoverSet e -> node.switches.setFailover(e.on());
            case Event.RolesKept e -> node.switches.keepRoles(e.kept());
            case Event.WaitRule e -> node.switches.setWaitRule(e.label());
            case Event.ResourcesAwaited e -> node.switches.awaitResources(e.awaited());
            case Event.HeartbeatsChanged e -> node.reconfigure(e.heartbeats());
            case Event.Reconfigured e -> phase.onReconfigured(e.directories(), e.scope());
            case Event.NodesRenamed e -> node.rename(e.name(), e.peerName());
            case Event.WitnessConfigured e -> node.witness.configure(e.configured());
            case Event.PolicyRequested request -> node.policy.onRequest(request);
            case Event.SyncDue e -> node.policy.setScheduleDue(e.due());
            case Event.ForceUptodate e -> node.policy.setForceUptodate(e.holds());
        }
    }

    private static void tick(Node node) {
        boolean pulse = node.clock.takePulse();
        if (pulse) {
            node.messenger.sendStatus();
            node.splitBrain.sendRivalStatus();
        }
        node.tasks.watchScript();
        node.disk.onTick();
        node.tieBreak.onTick();
        node.permit.continueFencing();
        node.phase().onTick(pulse);
    }
}
