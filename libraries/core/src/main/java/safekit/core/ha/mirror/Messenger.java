package safekit.core.ha.mirror;

/** Builds the heartbeats of this node, and routes those of the peer to their handlers. */
final class Messenger extends Component {
    /** Takes the place of a network's number for a heartbeat that came on the stream. */
    private static final int STREAM = -1;

    Messenger(Node node) {
        super(node);
    }

    // ---- sending

    /** Sends a heartbeat without a message. */
    void sendStatus() {
        sendStatus(node.session.peerIncarnation());
    }

    void sendStatus(long toIncarnation) {
        send(HeartbeatMessageType.NONE, 0, toIncarnation);
    }

    /** Sends a message to the peer of the session, with the nonce of the current query. */
    void send(HeartbeatMessageType type) {
        send(type, node.queries.nonce(), node.session.peerIncarnation());
    }

    void reply(Heartbeat request, HeartbeatMessageType type) {
        send(type, request.nonce(), request.incarnation());
    }

    /** Answers DROP. The session that it names may have ended on this node already. */
    void confirmDrop(Heartbeat drop) {
        send(HeartbeatMessageType.DROPPED, drop.nonce(), drop.incarnation(), drop.messageSession());
    }

    void send(HeartbeatMessageType type, long nonce, long toIncarnation) {
        send(type, nonce, toIncarnation, node.session.id());
    }

    void send(HeartbeatMessageType type, long nonce, long toIncarnation, long session) {
        emit(new Effect.SendHeartbeat(heartbeat(type, nonce, toIncarnation, session)));
    }

    /** The status goes first, so that the peer ignores older heartbeats that arrive later. */
    void send(Control control) {
        sendStatusOnStream();
        emit(new Effect.SendControl(control));
    }

    void sendStatusOnStream() {
        long peer = node.session.peerIncarnation();
        Heartbeat status = heartbeat(HeartbeatMessageType.NONE, 0, peer, node.session.id());
        emit(new Effect.SendControl(new Control.Pulse(status)));
    }

    /** This node's status, to be included in another message. */
    Heartbeat status(long toIncarnation) {
        return heartbeat(HeartbeatMessageType.NONE, 0, toIncarnation, 0);
    }

    private Heartbeat heartbeat(
            HeartbeatMessageType type, long nonce, long toIncarnation, long session) {
        PhaseState phase = node.phase();
        return new Heartbeat(
                settings().node(),
                node.ids.incarnation(),
                node.ids.nextSequence(),
                toIncarnation,
                phase.id(),
                node.status.localState(),
                node.isServing(),
                phase.isInDoubt(),
                phase.hasGrant(),
                phase instanceof StartupPhase startup && startup.attempt().isReceiverOnly(),
                phase instanceof WaitingPhase waiting && waiting.attempt().isPrim(),
                node.run().isDegraded() || (node.isIn(Phase.SECONDARY) && node.disk.hangs()),
                node.switches.isFailoverOn(),
                node.localCopy.bootHolds(),
                node.localCopy.anchorHolds(),
                node.session.id(),
                generation(),
                0,
                type,
                nonce,
                session,
                node.tieBreak.report());
    }

    // ---- receiving

    /**
     * Handles the peer's status first, and then its message. The status may change the phase, so
     * the two can reach different phases.
     */
    void receive(int lan, Heartbeat heartbeat) {
        if (heartbeat.node() != settings().peerNode()) {
            return;
        }
        if (lan == STREAM) {
            node.detector.onStreamActivity();
        } else if (!heartbeat.fromProxy()) {
            node.links.onHeartbeat(lan);
        }
        if (!node.detector.isNew(heartbeat) || node.agreement.awaitConsent(heartbeat)) {
            return;
        }
        notePeerAlive(heartbeat);
        if (!heartbeat.fromProxy()) {
            node.localCopy.onPeerStatus(heartbeat);
            node.tieBreak.onPeerStatus(heartbeat);
            node.phase().onPeerStatus(heartbeat);
            node.agreement.onPeerStatus(heartbeat);
        } else if (heartbeat.dead() >= node.session.peerIncarnation()) {
            node.phase().onPeerProcessEnded(heartbeat);
        }
        switch (heartbeat.messageType()) {
            case ASK -> node.queries.answer(heartbeat);
            case PROTECTION_ASK -> node.agreement.answer(heartbeat);
            case PROTECTION_ANSWER -> node.agreement.onAnswer(heartbeat);
            case ANSWER -> {
                if (node.queries.isAnsweredBy(heartbeat)) {
                    node.phase().onAnswer(heartbeat);
                }
            }
            default -> node.phase().onMessage(heartbeat);
        }
    }

    private void notePeerAlive(Heartbeat heartbeat) {
        node.detector.onHeartbeat(heartbeat);
        node.obstacles.onPeerStatus(heartbeat);
        node.witness.onPeerHeard();
        node.permit.forgetRefusal();
        node.rejected.onPeerUnderstood();
        node.status.reportPeer();
        if (!heartbeat.serving()) {
            node.splitBrain.onPeerNotServing();
        }
    }

    void receive(Control control) {
        node.detector.onStreamActivity();
        switch (control) {
            case Control.Pulse(Heartbeat status) -> receive(STREAM, status);
            case Control.Join(Heartbeat receiver) -> {
                receive(STREAM, receiver);
                node.phase().onJoin(receiver);
            }
            case Control.Begin begin -> {
                PhaseState before = node.phase();
                receive(STREAM, begin.sender());
                if (before.isCurrent()) {
                    before.onControl(begin);
                }
            }
            default -> node.phase().onControl(control);
        }
    }
}
