package safekit.core.ha.mirror;

/**
 * The pairing of this run of the module with one run of the peer, and its replication stream. A
 * session begins with a resync, survives switchovers, and ends when either node leaves it.
 */
final class Session extends Component {
    static final String NETWORK_DOWN = "the replication network fails, another heartbeat does not";

    /** 0 = there is no session. */
    private long id;

    /** The peer of the latest session or request to join. */
    private long peerIncarnation;

    private boolean streamUp;

    /** Since when the stream to an active peer cannot be connected; 0 = it can. */
    private long connectFailsSince;

    private boolean failureReported;

    Session(Node node) {
        super(node);
    }

    long id() {
        return id;
    }

    boolean isOpen() {
        return id != 0;
    }

    long peerIncarnation() {
        return peerIncarnation;
    }

    boolean isStreamUp() {
        return streamUp;
    }

    /** Whether the heartbeat comes from the run of the peer with which the session was made. */
    boolean isWithSenderOf(Heartbeat heartbeat) {
        return heartbeat.incarnation() == peerIncarnation;
    }

    /** Whether the sender of the heartbeat is still in this session. */
    boolean includes(Heartbeat heartbeat) {
        return isWithSenderOf(heartbeat) && heartbeat.session() == id;
    }

    /** Whether the message in the heartbeat is about this session. */
    boolean isSubjectOf(Heartbeat heartbeat) {
        return isOpen() && heartbeat.messageSession() == id;
    }

    // ---- opening and ending

    /** On the receiver: connects a new stream, on which it will ask to join. */
    void connectTo(Heartbeat sender) {
        peerIncarnation = sender.incarnation();
        closeStream();
        emit(new Effect.OpenStream());
    }

    /** On the sender: opens a session with the node that has asked to join. */
    void openWith(Heartbeat receiver) {
        id = node.ids.nextRandom();
        peerIncarnation = receiver.incarnation();
        streamUp = true;
        node.detector.onStreamActivity();
    }

    /** On the receiver: enters the session that the sender has opened. */
    void join(long session) {
        id = session;
        connectFailsSince = 0;
    }

    /** The resync is complete, so a later failure of the stream is reported again. */
    void onPaired() {
        connectFailsSince = 0;
        failureReported = false;
    }

    void end() {
        if (isOpen()) {
            emit(new Effect.EndSession());
        }
        closeStream();
        id = 0;
    }

    private void closeStream() {
        if (streamUp) {
            emit(new Effect.CloseStream());
        }
        streamUp = false;
    }

    // ---- the stream

    void onStreamUp() {
        streamUp = true;
        node.detector.onStreamActivity();
        node.phase().onStreamUp();
    }

    void onStreamDown(String why) {
        streamUp = false;
        node.phase().onStreamDown(why);
    }

    void onStalled(Event.Stalled stalled) {
        if (stalled.session() == id) {
            node.phase().onStalled(stalled.why());
        }
    }

    /**
     * Confirms a checkpoint that is on this node's disk. The primary will forget the changes before
     * it, so it must be able to detect a later revert of this disk. This node therefore stores and
     * reports one more step first. A resync needs none: if it breaks off, all of it is repeated.
     */
    void confirmCheckpoint(Event.CheckpointHeld held) {
        if (held.session() == id && !node.isIn(Phase.RESYNCING)) {
            node.localCopy.step();
            node.messenger.sendStatusOnStream();
        }
        emit(new Effect.Confirm(held.session(), held.number()));
    }

    // ---- failures of the stream while the peer is alive

    void reportConnectFailure(String why) {
        if (connectFailsSince == 0) {
            connectFailsSince = now();
        } else if (since(connectFailsSince) > timeout() / 2) {
            reportFailure("the replication stream cannot be connected (" + why + ")");
        }
    }

    void reportSilentStream() {
        if (!node.detector.isSilent()) {
            reportFailure("its replication stream brings nothing any more");
        }
    }

    void reportNetworkDown() {
        reportFailure("nothing comes from it on the replication network");
    }

    private void reportFailure(String what) {
        if (!failureReported) {
            failureReported = true;
            emit(new Effect.ReportStreamFailure(settings().peerName() + " is heard, but " + what));
        }
    }
}
