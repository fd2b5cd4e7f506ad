package safekit.sim.site;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.base.ModuleState;
import safekit.core.ha.generation.Standing;
import safekit.core.replication.replica.Promotion;

/** Knows which writes must survive, and checks the invariants (docs/design/replica.md). */
final class Referee {
    private final Sites sites;
    private int writes;

    /** The acknowledged writes that no administrator has agreed to lose. */
    private long promised;

    /** Whether the nodes of the pair have served at the same time, and have not resynced since. */
    private boolean isSplit;

    /** A broken invariant. */
    static final class Violation extends RuntimeException {
        private static final long serialVersionUID = 1;

        Violation(String message) {
            super(message, null, false, false);
        }
    }

    Referee(Sites sites) {
        this.sites = sites;
    }

    /** The record that all nodes will have in the end. */
    private @Nullable Promotion truth() {
        return sites.servers.stream()
                .map(each -> each.promotion)
                .reduce(Server.Entry::merge)
                .orElseThrow()
                .value();
    }

    /** Clients write wherever the application runs. */
    void write() {
        Promotion truth = truth();
        Replica replica = sites.replica;
        if (replica.applicationRuns && replica.promoted != null && writes < Long.SIZE) {
            replica.promoted |= 1L << writes;
            promised |= 1L << writes++;
        }
        for (PairNode node : sites.nodes) {
            PairNode peer = sites.peerOf(node);
            boolean waits =
                    node.state == ModuleState.PRIM
                            && (!sites.reach(node, peer) || peer.state != ModuleState.SECOND);
            if (node.applicationRuns && !waits && writes < Long.SIZE) {
                long bit = 1L << writes++;
                node.anchored.data |= bit;
                peer.anchored.data |= node.state == ModuleState.PRIM ? bit : 0;
                boolean owns = truth == null ? !node.isOutdated : truth.owner().equals(node.name);
                promised |= owns && (!isSplit || node.hasFailbackData) ? bit : 0;
            }
        }
    }

    /** The pair's own split brain loses one side's changes, but never those of a failback. */
    void losesSplitBrain(PairNode loser) {
        PairNode winner = sites.peerOf(loser);
        if (!loser.isOutdated && !loser.hasFailbackData) {
            promised &= winner.anchored.data;
        }
    }

    void resynced(PairNode node, PairNode source) {
        isSplit = false;
        node.isOutdated = source.isOutdated;
        node.hasFailbackData = false;
        source.hasFailbackData = false;
    }

    /**
     * @param data what the replica starts with
     * @param recorder the node that has recorded the promotion
     */
    void promoted(Promotion promotion, long data, Server recorder) {
        if (!promotion.equals(truth())) {
            return;
        }
        if (!promotion.lossless() || isSplit) {
            promised &= data;
        }
        for (PairNode node : sites.nodes) {
            node.isOutdated = true;
            node.hasFailbackData = false;
            node.isExcused = !node.equals(recorder) && (node.runs() || node.isInformed);
        }
    }

    void returned(PairNode receiver) {
        receiver.isOutdated = false;
        receiver.hasFailbackData = true;
    }

    void check() {
        List<PairNode> nodes = sites.nodes;
        isSplit |=
                nodes.stream()
                        .allMatch(each -> each.isConsistent && each.standing == Standing.SOLE);
        Promotion truth = truth();
        if (sites.replica.serves && (truth == null || truth.returned())) {
            throw new Violation("two owners: the replica runs after the failback");
        }
        for (PairNode node : nodes) {
            if (node.serves() && sites.replica.serves && !node.isExcused) {
                throw new Violation("two owners: " + node.name + " runs beside the replica");
            }
        }
        var copies = new ArrayList<>(sites.replica.points.values());
        copies.add(Objects.requireNonNullElse(sites.replica.promoted, 0L));
        nodes.forEach(node -> Stream.of(node.volumes).forEach(each -> copies.add(each.data)));
        if (copies.stream().noneMatch(this::isComplete)) {
            throw new Violation("lost data: no copy has all promised writes");
        }
    }

    void checkRetention() {
        if (!Collections.disjoint(sites.replica.expiredLater(), sites.replica.demoted)) {
            throw new Violation("lost data: the copy of the promoted replica expires");
        }
    }

    boolean isComplete(long data) {
        return (promised & ~data) == 0;
    }

    /** Whether clients get all promised data from this server. */
    boolean isServing(Server server) {
        return server instanceof PairNode node
                ? node.applicationRuns && isComplete(node.anchored.data)
                : sites.replica.applicationRuns
                        && isComplete(Objects.requireNonNullElse(sites.replica.promoted, 0L));
    }
}
