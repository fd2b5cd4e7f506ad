package safekit.core.ha.mirror;

import safekit.core.base.DisplayState;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.protection.Trust;

/**
 * Refuses commands that are not possible in the current state, and begins the others.
 * docs/manual/states.md says what each does.
 */
final class Commands extends Component {
    Commands(Node node) {
        super(node);
    }

    void handle(Event.CommandReceived received) {
        ModuleCommand request = received.request();
        String refusal = refusal(request);
        emit(new Effect.Reply(received.reply(), refusal));
        if (refusal.isEmpty()) {
            log(request.line());
            because("command " + request.command());
            begin(request);
        }
    }

    /** Empty if the command is accepted. */
    private String refusal(ModuleCommand request) {
        DisplayState state = node.status.localState();
        String started = "the module is already started (" + state + ")";
        return switch (request.command()) {
            case second ->
                    node.phase() instanceof WaitingPhase waiting
                                    && waiting.awaitsSecond()
                                    && request.since() == 0
                            ? ""
                            : started;
            case start, prim, primforce -> started;
            case stop, shutdown, forcestop -> "";
            case stopstart, wait ->
                    node.run().isStopping() ? "the module is stopping (" + state + ")" : "";
            case restart ->
                    node.phase().id().hasRole() && node.isStable()
                            ? ""
                            : "restart needs a Ready state, not " + state;
            case keep -> keepRefusal();
            case swap -> switchoverRefusal(request.nosync());
        };
    }

    private String keepRefusal() {
        if (node.run().isStopping()) {
            return "the module is stopping (" + node.status.localState() + ")";
        }
        boolean lostPeer = node.detector.isSuspected();
        return switch (node.phase()) {
            case AlonePhase _, PromotingPhase _, TakingOverPhase _ -> "";
            case PrimaryPhase _ when !lostPeer -> "";
            case PrimaryPhase _, SwitchingOverPhase _, SecondaryPhase _ when lostPeer ->
                    keepConflict();
            case StartupPhase _ when !PrimCheck.obstacleToKeep(node).isEmpty() ->
                    PrimCheck.obstacleToKeep(node);
            case StartupPhase _ -> keepConflict();
            default -> PrimCheck.peerIsActive(settings());
        };
    }

    private String keepConflict() {
        if (node.tieBreak.isAddressTaken()) {
            return PrimCheck.ADDRESS_TAKEN;
        }
        boolean active = !node.detector.isSuspected() && node.detector.peerIs(Heartbeat::serving);
        return active ? PrimCheck.peerIsActive(settings()) : "";
    }

    private void keep(ModuleCommand request) {
        switch (node.phase()) {
            case AlonePhase _ -> node.localCopy.overrulePeer();
            case PromotingPhase promoting -> promoting.attempt().continueWith(request);
            case StartupPhase startup -> {
                startup.attempt().continueWith(request);
                node.queries.startNew();
            }
            case PrimaryRole _ when node.detector.isSuspected() -> {
                node.arbiter.trustDisk(Trust.OVERRIDES);
                node.barrier.syncFor(SyncBarrier.Purpose.ALONE_WITH_CONSENT);
            }
            case SecondaryPhase _ -> {
                node.arbiter.trustDisk(Trust.OVERRIDES);
                node.enter(new TakingOverPhase(node)).leaveSession(Message.ALONE_NO_HEARTBEAT);
            }
            default -> {}
        }
    }

    private String switchoverRefusal(boolean nosync) {
        boolean primary = node.isIn(Phase.PRIMARY);
        if (!(primary || node.phase().isStandby()) || !node.isStable()) {
            return "swap needs PRIM Ready and SECOND Ready, not " + node.status.localState();
        }
        if (primary ? node.detector.peerIs(Heartbeat::degraded) : node.disk.hangs()) {
            return "swap is refused because the disk of %s hangs; see safekit status"
                    .formatted(primary ? settings().peerName() : settings().name());
        }
        boolean failover =
                primary ? node.detector.peerIs(Heartbeat::failover) : node.switches.isFailoverOn();
        return !nosync || failover ? "" : "swap nosync needs failover on on the secondary";
    }

    private void begin(ModuleCommand request) {
        switch (request.command()) {
            case stop, shutdown -> node.run().stop(StopMode.STOP);
            case stopstart -> node.run().stop(StopMode.STOPSTART);
            case wait -> node.run().stop(StopMode.WAIT);
            case forcestop -> node.run().abort();
            case restart -> node.scripts.restart(request.services());
            case swap -> switchOver(request.nosync());
            case second -> ((WaitingPhase) node.phase()).attempt().continueWith(request);
            case keep -> keep(request);
            case start, prim, primforce -> throw new AssertionError("refused before");
        }
    }

    private void switchOver(boolean nosync) {
        if (node.phase() instanceof PrimaryPhase primary) {
            primary.requestSwitchover(nosync);
        } else {
            log(Message.SWAP_BEGUN.line());
            node.messenger.send(
                    nosync ? HeartbeatMessageType.SWAP_ASK_NOSYNC : HeartbeatMessageType.SWAP_ASK,
                    0,
                    node.session.peerIncarnation());
        }
    }
}
