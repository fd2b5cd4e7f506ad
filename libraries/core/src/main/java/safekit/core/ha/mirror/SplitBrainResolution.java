package safekit.core.ha.mirror;

import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.ClientUse;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.GenerationComparison.Relation;
import safekit.core.ha.generation.GenerationComparison.Source;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.ReplicaFacts;
import safekit.core.ha.generation.SafetyRule;

/**
 * Ends a split brain in favor of the node that clients used, and afterwards draws the clients back
 * to the node that has won.
 *
 * <p>The two nodes may reject each other's heartbeats, because one of them got another key or
 * cluster during the partition. An active node then also sends its status under the key of their
 * latest pairing. That key may have been replaced for a reason, so the status of such a
 * <i>rival</i> counts only if it names an id of this node's data, and it can only make this node
 * step down (docs/generations.md, section 1).
 */
final class SplitBrainResolution extends Component {
    /** The use is stored when it has doubled, and at least after so many more seconds. */
    private static final long MAX_UNSTORED_SECONDS = 600;

    /** The use in this period of being alone, if it is ahead of the stored one. */
    private ClientUse counted = ClientUse.NONE;

    /** Whether this node has won a split brain, and the peer has not stepped down yet. */
    private boolean won;

    /** Whether this node was active without hearing its peer, which may have been active too. */
    private boolean peerMayHaveServed;

    /** When a rival last reported that it is active; 0 = never. */
    private long rivalHeardAt;

    /** When to announce the virtual addresses again; 0 = there is no need. */
    private long announceAt;

    SplitBrainResolution(Node node) {
        super(node);
    }

    ClientUse use() {
        return counted.any() ? counted : generation().use();
    }

    void onUsed(long epochSecond) {
        if (node.isIn(Phase.ALONE) && obeys(SafetyRule.USE_IS_RECORDED)) {
            counted = use().at(epochSecond);
            long stored = generation().use().seconds();
            long due = stored + Math.clamp(stored, 1, MAX_UNSTORED_SECONDS);
            if (counted.seconds() >= due && !node.disk.hangs()) {
                storeUse();
            }
        }
    }

    void storeUse() {
        persist(generation().with(use()));
        counted = ClientUse.NONE;
    }

    /** The nodes have the same data again. */
    void forgetUse() {
        counted = ClientUse.NONE;
    }

    /**
     * Whether a resync from this peer would overwrite what clients did here, and nobody said so.
     */
    boolean keepsDataFrom(Heartbeat peer, GenerationComparison comparison) {
        GenerationRecord own = generation();
        return settings().replicated()
                && comparison.isDiverged()
                && own.consistent()
                && own.use().any()
                && !peer.generation().overrules(own)
                && obeys(SafetyRule.USED_DATA_WAITS);
    }

    /** Both nodes are active, with different ids. */
    void onActivePeer(Heartbeat peer) {
        long ownId = generation().id();
        if (peer.generation().base() == ownId || peer.generation().offered().contains(ownId)) {
            node.run().stepDownAsStale("the peer serves newer data");
        } else {
            resolve(peer, node.localCopy.compareWith(peer));
        }
    }

    private void resolve(Heartbeat peer, GenerationComparison comparison) {
        // Unrelated data stays until an administrator gives it up, but one node must stop.
        Source winner =
                comparison.relation() == Relation.UNRELATED
                        ? GenerationComparison.ofTwoActive(
                                node.localCopy.facts(), peer.facts(settings().peerName()))
                        : comparison.source();
        if (winner == Source.PEER) {
            log(Message.SPLIT_BRAIN_EXITING.line());
            // One more heartbeat as an active node, so that the winner logs the split brain too.
            node.messenger.sendStatus();
            sendRivalStatus();
            node.run().stepDownAsStale("split brain, the peer goes on: " + comparison.relation());
        } else if (!won) {
            won = true;
            because("split brain, this node goes on: " + comparison.relation());
            log(Message.SPLIT_BRAIN_STAYING.line());
        }
    }

    // ---- rivals

    void sendRivalStatus() {
        if (mayHaveRival()) {
            emit(new Effect.SendRivalStatus(node.messenger.status(0)));
        }
    }

    void onRivalStatus(Heartbeat rival) {
        boolean credible =
                rival.serving()
                        && rival.node() == settings().peerNode()
                        && !node.localCopy.hasSameId(rival)
                        && GenerationComparison.haveCommonId(generation(), rival.generation());
        if (credible && mayHaveRival()) {
            rivalHeardAt = now();
            // Both must come to the same result, but their clusters may name them differently.
            // Each node therefore gets the name that the other one has stored.
            ReplicaFacts self = node.localCopy.facts().named(rival.generation().peer());
            resolve(rival, GenerationComparison.of(self, rival.facts(generation().peer())));
        }
    }

    private boolean mayHaveRival() {
        return obeys(SafetyRule.RIVALS_TELL_EACH_OTHER)
                && node.isServing()
                && node.rejected.provePeerAlive()
                && node.detector.isSuspected();
    }

    // ---- clients and routers may still send to the other node

    void notePeerMayHaveServed() {
        peerMayHaveServed = true;
    }

    void onPeerNotServing() {
        if (won || peerMayHaveServed) {
            announceAddresses();
        }
        won = false;
        peerMayHaveServed = false;
    }

    /** A rival may step down without any message that reaches this node, so this is timed. */
    void onRejectedPeerAppeared() {
        if (peerMayHaveServed) {
            announceAt = now() + settings().suspicionNanos();
        }
    }

    /** Called on each tick while the node is alone. Silence also ends a split brain. */
    void onTick() {
        if (announceAt != 0 && now() >= announceAt) {
            announceAt = 0;
            announceAddresses();
        }
        boolean rivalActive =
                rivalHeardAt != 0 && since(rivalHeardAt) < settings().suspicionNanos();
        if (node.detector.silenceNanos() >= settings().lossNanos() && !rivalActive) {
            if (won) {
                announceAddresses();
            }
            won = false;
            peerMayHaveServed = true;
        }
    }

    void announceAddresses() {
        if (node.tasks.hasAddresses() && obeys(SafetyRule.ADDRESSES_ANNOUNCED_AGAIN)) {
            because("the other node may have had the addresses: announces them again");
            emit(new Effect.AnnounceAddresses());
        }
    }
}
