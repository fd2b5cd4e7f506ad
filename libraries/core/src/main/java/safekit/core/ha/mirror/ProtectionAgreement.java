package safekit.core.ha.mirror;

import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.generation.Standing;
import safekit.core.ha.generation.StoredProtection;
import safekit.core.ha.protection.Trust;

/**
 * Maintains what the two nodes have agreed on about continuing alone. Both facts are in the
 * generation record, so they survive a restart and every heartbeat reports them
 * (docs/design/arbiter-and-fencing.md).
 *
 * <p><b>The protection.</b> An arbiter or fencing excludes the peer only if the peer uses the same.
 * After a change, a node gets no permit until the peer has answered a new query with the same
 * protection.
 *
 * <p><b>Consent.</b> A node may continue without a permit if its peer consents, for example by
 * reporting that its process has ended. A <i>candidate</i> has not consented, so it may request a
 * permit even after a restart. It withdraws on its disk as soon as it hears its peer outside a
 * session.
 */
final class ProtectionAgreement extends Component {
    /** Identifies the query about the latest change. */
    private long nonce;

    ProtectionAgreement(Node node) {
        super(node);
    }

    /** Whether this node was paired, and its peer may have another protection. */
    boolean isUnconfirmed() {
        return !stored().confirmed()
                && !generation().peer().isEmpty()
                && obeys(SafetyRule.PROTECTION_IS_CONFIRMED);
    }

    /** Whether neither node is unconfirmed, as far as the peer's last heartbeat shows. */
    boolean isConfirmedByBoth() {
        return !isUnconfirmed()
                && !node.detector.peerIs(peer -> isPending(peer.generation().protection()));
    }

    private boolean isPending(StoredProtection peer) {
        return peer.isKnown() && (!peer.confirmed() || peer.id() != stored().id());
    }

    /** After each step: stores a changed protection, and whether this node is a candidate. */
    void review() {
        boolean paired =
                node.isIn(Phase.PRIMARY) || (node.phase().isStandby() && !node.run().isStopping());
        if (stored().id() != settings().protection().id()) {
            storeChange();
        } else if (paired) {
            node.arbiter.trustDisk(Trust.MET_PEER);
            // With fencing it is no candidate: a node cannot know that it was fenced.
            setCandidate(node.arbiter.detectsRestoredDisks());
        } else if (node.permit.hasLeftRoleAfterRefusal() && !settings().protection().isArbiter()) {
            setCandidate(true);
        }
    }

    private void storeChange() {
        // A pair that an older release has run keeps its protection.
        boolean upgraded = !stored().isKnown() && !generation().peer().isEmpty();
        nonce = node.ids.nextToken();
        if (stored().isKnown()
                && node.phase().id().isIdle()
                && NoDataRules.yieldsSole(settings())
                && generation().standing() == Standing.SOLE) {
            node.localCopy.markStale(); // Without protection, the peer may be SOLE too.
        }
        store(new StoredProtection(settings().protection().id(), upgraded, 0));
    }

    private void setCandidate(boolean wanted) {
        boolean peerAwaitsConsent =
                node.detector.peerIs(peer -> peer.generation().protection().isKnown());
        boolean candidate = wanted && peerAwaitsConsent && !isUnconfirmed();
        store(stored().withCandidateBoot(candidate ? node.localCopy.bootId() : 0));
    }

    private StoredProtection stored() {
        return generation().protection();
    }

    private void store(StoredProtection next) {
        if (!next.equals(stored())) {
            persist(generation().with(next));
        }
    }

    // ---- consent

    /**
     * Returns true if this heartbeat must be ignored: the peer has left the session, but is still a
     * candidate. It withdraws when it receives the status that is sent here. If it cannot, it
     * counts as silent.
     */
    boolean awaitConsent(Heartbeat peer) {
        boolean paired =
                node.phase() instanceof PrimaryRole || node.phase() instanceof SecondaryRole;
        boolean awaits =
                paired
                        && (peer.phase().isIdle() || peer.phase() == Phase.PROMOTING)
                        && peer.generation().isCandidate()
                        && obeys(SafetyRule.CONSENT_IS_DURABLE);
        if (awaits) {
            node.messenger.sendStatus(peer.incarnation());
        }
        return awaits;
    }

    /** Consents that the peer continues without a permit. */
    void withdrawCandidacy() {
        if (obeys(SafetyRule.CONSENT_IS_DURABLE)) {
            persist(generation().withdrawn());
        }
    }

    // ---- heartbeats

    void onPeerStatus(Heartbeat heartbeat) {
        boolean outsideSession = node.phase().id().isIdle() || node.isIn(Phase.SECONDARY_STOPPING);
        if (generation().isCandidate() && outsideSession) {
            withdrawCandidacy();
            node.messenger.sendStatus(heartbeat.incarnation());
        }
        StoredProtection own = stored();
        StoredProtection peer = heartbeat.generation().protection();
        if (!peer.isKnown()) {
            confirm(); // The peer's record is new, or from before its upgrade.
        } else if (peer.id() != own.id()) {
            // Both can be confirmed and differ after an upgrade, or with a restored disk.
            if (own.confirmed() && peer.confirmed()) {
                nonce = node.ids.nextToken();
                store(new StoredProtection(own.id(), false, 0));
            }
        } else if (!own.confirmed() && !isAnswer(heartbeat)) {
            node.messenger.send(
                    HeartbeatMessageType.PROTECTION_ASK, nonce, heartbeat.incarnation());
        }
    }

    /** A decision to become primary that is under way may rely on the previous protection. */
    void answer(Heartbeat query) {
        if (!node.phase().id().isBecomingPrimary()) {
            node.messenger.reply(query, HeartbeatMessageType.PROTECTION_ANSWER);
        }
    }

    void onAnswer(Heartbeat answer) {
        if (isAnswer(answer) && answer.generation().protection().id() == stored().id()) {
            confirm();
        }
    }

    private boolean isAnswer(Heartbeat heartbeat) {
        return heartbeat.messageType() == HeartbeatMessageType.PROTECTION_ANSWER
                && heartbeat.toIncarnation() == node.ids.incarnation()
                && heartbeat.nonce() == nonce;
    }

    private void confirm() {
        if (!stored().confirmed()) {
            store(new StoredProtection(stored().id(), true, 0));
        }
    }
}
