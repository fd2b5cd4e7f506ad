package safekit.core.ha.mirror;

/**
 * The secondary's side of a switchover. It has accepted the role, and becomes primary when the old
 * primary reports that it is the secondary now. If the old primary falls silent instead, this node
 * takes over like any secondary.
 */
final class AcceptingSwitchoverPhase extends SecondaryRole {
    private final long offerNonce;

    AcceptingSwitchoverPhase(SecondaryPhase previous, long offerNonce) {
        super(previous, false);
        this.offerNonce = offerNonce;
    }

    @Override
    Phase id() {
        return Phase.ACCEPTING_SWITCHOVER;
    }

    @Override
    void onTick(boolean pulse) {
        if (pulse && hasGrant()) {
            node.messenger.send(
                    HeartbeatMessageType.SWAP_ACCEPT, offerNonce, node.session.peerIncarnation());
        }
        super.onTick(pulse);
    }

    @Override
    void onPeerStatus(Heartbeat peer) {
        if (!node.session.includes(peer) || !node.localCopy.hasSameId(peer)) {
            super.onPeerStatus(peer);
        } else if (peer.phase() == Phase.SECONDARY) {
            becomePrimary();
        } else if (peer.phase() == Phase.PRIMARY || peer.phase() == Phase.PRIMARY_STOPPING) {
            because("the primary gave the swap up");
            node.enter(new SecondaryPhase(this));
        }
    }

    @Override
    void onMessage(Heartbeat message) {
        if (!node.session.isSubjectOf(message)) {
            super.onMessage(message);
            return;
        }
        switch (message.messageType()) {
            case SWAP_OFFER -> node.messenger.reply(message, HeartbeatMessageType.SWAP_ACCEPT);
            case CLAIM -> becomePrimary(); // Only a secondary claims.
            default -> super.onMessage(message);
        }
    }

    private void becomePrimary() {
        if (hasGrant()) {
            node.enter(new PrimaryPhase(node)).beginAfterSwitchover();
        }
    }

    /** The old primary may continue alone after this stop. */
    @Override
    void onStop() {
        node.localCopy.markStale();
        super.onStop();
    }
}
