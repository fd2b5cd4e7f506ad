package safekit.sim.site;

import java.util.List;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.status.Condition;
import safekit.core.ha.generation.Standing;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.protection.ArbiterLock;
import safekit.core.ha.protection.LockRequest;

/** A model of the mirror: who becomes primary, who resyncs, and who wins a split brain. */
final class Pair {
    private final Sites sites;
    private ArbiterLock lock = ArbiterLock.fresh(1);
    private long families = 1;

    Pair(Sites sites) {
        this.sites = sites;
    }

    /** Returns false if the start is refused. */
    boolean start(PairNode node, Command command) {
        PairNode peer = sites.peerOf(node);
        boolean meets = sites.reach(node, peer);
        boolean acceptsAnyVolume = command == Command.primforce || command == Command.second;
        if (node.runs()
                || sites.obstacle(node, command).isPresent()
                || (!acceptsAnyVolume && !node.visible.equals(node.anchored))
                || (command != Command.start && command != Command.second && meets && peer.serves())
                || (command == Command.prim
                        && (!node.isConsistent || (!meets && node.standing != Standing.SOLE)))) {
            return false;
        }
        node.receiving = null;
        node.isFlushed = false;
        node.isInformed = true;
        node.anchored = node.visible;
        node.state = ModuleState.WAIT;
        node.end = Condition.End.RUNS;
        node.wantsFullResync = command == Command.second;
        if (command == Command.prim || command == Command.primforce) {
            node.family = node.family == 0 ? ++families : node.family;
            node.isConsistent = true;
            goAlone(node);
        }
        return true;
    }

    void stop(PairNode node, Condition.End how) {
        PairNode peer = sites.peerOf(node);
        boolean isPaired = node.state == ModuleState.PRIM || node.state == ModuleState.SECOND;
        node.stop(how);
        if (isPaired && sites.reach(node, peer) && peer.runs()) {
            node.standing = Standing.STALE;
            goAlone(peer);
        }
    }

    private void goAlone(PairNode node) {
        if (!node.serves()) {
            node.applicationRuns = !sites.broken.contains(node);
        }
        node.state = ModuleState.ALONE;
        node.standing = Standing.SOLE;
        boolean _ = getsPermit(node);
    }

    /** The arbiter grants nothing while it knows of a promotion, except to the owner. */
    private boolean getsPermit(PairNode node) {
        Server arbiter = sites.arbiter;
        return arbiter != null
                && arbiter.gate(sites.removed).admitsLockOf(node.name)
                && send(node, LockRequest.Type.ASK, ++node.request);
    }

    private boolean send(PairNode node, LockRequest.Type type, long number) {
        if (sites.arbiter == null || !sites.reach(node, sites.arbiter)) {
            return false;
        }
        ArbiterLock.Step step =
                lock.handle(
                        new LockRequest(
                                type,
                                sites.nodes.indexOf(node),
                                number,
                                lock.epoch(),
                                LockRequest.Steps.NONE));
        lock = step.next();
        return step.answer().grants();
    }

    void run() {
        PairNode one = sites.nodes.get(sites.draw.below(2));
        PairNode other = sites.peerOf(one);
        for (PairNode node : List.of(one, other)) {
            if (node.runs() && sites.reach(one, other) && sites.peerOf(node).runs()) {
                meet(node, sites.peerOf(node));
            } else if (node.runs()) {
                withoutPeer(node);
            }
            if (node.runs() && node.standing != Standing.SOLE) {
                boolean _ = send(node, LockRequest.Type.RELEASE, node.request);
            }
        }
    }

    private void withoutPeer(PairNode node) {
        PairNode peer = sites.peerOf(node);
        if (node.state == ModuleState.PRIM || node.state == ModuleState.SECOND) {
            if (sites.arbiter == null || getsPermit(node)) {
                goAlone(node);
            } else {
                node.state = ModuleState.WAIT;
                node.applicationRuns = false;
            }
        } else if (node.state == ModuleState.WAIT && isUsable(node)) {
            // The daemon of a stopped peer answers for it.
            boolean peerIsNewer =
                    sites.reach(node, peer) && isUsable(peer) && peer.standing == Standing.SOLE;
            boolean consents = sites.reach(node, peer) && node.standing == Standing.SHARED;
            if (!peerIsNewer && (node.standing == Standing.SOLE || consents)) {
                peer.standing =
                        consents && peer.standing == Standing.SHARED
                                ? Standing.STALE
                                : peer.standing;
                goAlone(node);
            }
        }
    }

    private static boolean isUsable(PairNode node) {
        return node.isConsistent && node.family != 0 && !node.wantsFullResync;
    }

    private void meet(PairNode node, PairNode peer) {
        if (node.serves() && peer.serves()) {
            sites.referee.losesSplitBrain(node);
            node.state = ModuleState.WAIT;
            node.standing = Standing.STALE;
            node.applicationRuns = false;
        } else if (node.state == ModuleState.WAIT && peer.serves()) {
            if (node.family != peer.family && isUsable(node)) {
                node.stop(Condition.End.BY_ITSELF);
                return;
            }
            if (node.standing == Standing.SOLE) {
                sites.referee.losesSplitBrain(node);
            }
            node.anchored.data = peer.anchored.data;
            node.family = peer.family;
            node.isConsistent = true;
            node.wantsFullResync = false;
            node.state = ModuleState.SECOND;
            peer.state = ModuleState.PRIM;
            node.standing = Standing.SHARED;
            peer.standing = Standing.SHARED;
            sites.referee.resynced(node, peer);
        } else if (!node.serves()
                && !peer.serves()
                && isUsable(node)
                && node.standing != Standing.STALE) {
            if (!isUsable(peer) || peer.standing != Standing.SOLE) {
                goAlone(node);
            }
        }
    }
}
