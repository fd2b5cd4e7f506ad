package safekit.core.ha.mirror;

import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.GenerationComparison.Relation;
import safekit.core.ha.generation.GenerationComparison.Source;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.generation.Standing;

/** Finds the reasons to refuse the command {@code prim} on a node whose peer has answered. */
record PrimCheck(Node node, Heartbeat peer, GenerationComparison comparison) {

    static final String ADDRESS_TAKEN =
            "another machine answers for the virtual IP address; if that is the other node, stop the module there or power it off";

    static String peerIsActive(Settings settings) {
        return "%1$s is active; stop it first with: safekit -H %1$s stop -m %2$s"
                .formatted(settings.peerName(), LogLine.MODULE);
    }

    /**
     * What keeps this node from starting the application, whatever its data; empty if nothing does.
     */
    static String obstacleToKeep(Node node) {
        String rule = node.switches.waitRule();
        if (!rule.isEmpty()) {
            return "the failover rule %s holds this node; see: safekit status -m %s"
                    .formatted(rule, LogLine.MODULE);
        }
        return node.disk.hangs() ? DiskMonitor.HANGS : "";
    }

    static String forceAdvice(Node node) {
        return "force it with: safekit keep %s -m %s"
                .formatted(node.settings().name(), LogLine.MODULE);
    }

    /** Why even {@code primforce} is refused, or null. */
    @Nullable String conflictWithPeer() {
        if (peer.serving() && node.obstacles.isPeerObstructed()) {
            return "the other server has the role and cannot serve now; safekit start is enough,"
                    + " this one gets the role then";
        }
        boolean busy =
                switch (peer.phase()) {
                    case STOPPED, STARTING, WAITING, RESYNCING, SECONDARY_STOPPING, STOPPING ->
                            false;
                    default -> true;
                };
        if (peer.serving() || busy) {
            return "the peer is " + peer.state();
        }
        if (peer.prim() && node.settings().node() > peer.node()) {
            return "prim was given on both nodes: the first node goes on";
        }
        return null;
    }

    /** What {@code prim} would lose, or null. {@code primforce} accepts that. */
    @Nullable String dataLoss() {
        if (!node.settings().obeys(SafetyRule.PRIM_NEEDS_NEWEST_DATA)) {
            return null;
        }
        if (isPeerAhead()) {
            return "the peer holds newer data (%s), which this command would discard; start the peer instead, or %s"
                    .formatted(comparison.relation(), forceAdvice(node));
        }
        if (node.settings().replicated() && mayLackWrites()) {
            return "the peer may have writes that this node lacks; start the peer instead, or "
                    + forceAdvice(node);
        }
        return null;
    }

    private boolean isPeerAhead() {
        GenerationRecord own = node.localCopy.record();
        boolean restored = comparison.relation() == Relation.WENT_BACK;
        // If neither node wins, each may have what the other lacks, and this command decides. But a
        // node whose own disk was restored may lack weeks of work, so there it must be forced.
        boolean ownRestored = restored && GenerationComparison.wasReverted(own, peer.generation());
        boolean undecided = restored && !ownRestored && comparison.source() == Source.NOBODY;
        boolean lacksChanges =
                ownRestored || (!undecided && GenerationComparison.lacks(own, peer.generation()));
        return (comparison.source() == Source.PEER && (!node.localCopy.hasSameId(peer) || restored))
                || (node.settings().replicated() && lacksChanges);
    }

    /**
     * Whether the peer's data is better although the ids do not show it: only this node has lost
     * unsynced writes, a resync to it was never confirmed, or its disk is older than any common id.
     */
    private boolean mayLackWrites() {
        GenerationRecord other = peer.generation();
        boolean onlyThisNodeLostWrites = peer.bootHolds() && !node.localCopy.bootHolds();
        boolean behind =
                comparison.source() == Source.PEER
                        && (onlyThisNodeLostWrites || other.standing() == Standing.SOLE);
        boolean restored =
                GenerationComparison.wasReverted(node.localCopy.record(), other)
                        && other.consistent()
                        && other.peer().equals(node.settings().name());
        return behind || restored;
    }
}
