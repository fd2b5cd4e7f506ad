package safekit.sim.replica;

import java.util.Optional;
import java.util.Set;
import safekit.core.replication.replica.FeedKind;
import safekit.core.replication.replica.PointRetention;
import safekit.sim.chance.Draw;

/**
 * Runs a pair and its replica through random faults. Every recovery point must equal its primary's
 * state when it was requested. After the faults, new points must appear, and switchovers must cause
 * no full comparison, even if the replica misses them.
 */
public final class ReplicaSimulation {
    private static final int FAULTS = 60;
    private static final int SWITCHOVERS = 5;
    private static final int MAX_STEPS_BETWEEN_FAULTS = 400;

    private enum Fault {
        SWITCHOVER,
        FAILOVER,
        SPLIT_BRAIN,
        PAIR_LINK,
        NODE_RESTART,
        NODE_POWER,
        REPLICA_LINK,
        REPLICA_RESTART,
        REPLICA_POWER,
        EXPIRY
    }

    private final Draw chance;
    private final Store store;
    private final Pair pair;

    private ReplicaSimulation(long seed, Set<Rule> rules) {
        chance = new Draw(seed);
        store = new Store(FeedKind.REPLICA, rules);
        pair = new Pair(chance, store, rules, () -> {});
    }

    /** Returns what has gone wrong with only these rules in force. */
    public static Optional<String> run(long seed, Set<Rule> rules) {
        var simulation = new ReplicaSimulation(seed, rules);
        return simulation.pair.violation(
                seed,
                () -> {
                    simulation.playFaults();
                    simulation.playSwitchovers();
                });
    }

    private void playFaults() {
        for (int i = 0; i < FAULTS; i++) {
            pair.runForAWhile(MAX_STEPS_BETWEEN_FAULTS);
            if (pair.peer.isPrimary && chance.flip()) {
                pair.endSplitBrain();
            }
            inject(Fault.values()[chance.below(Fault.values().length)]);
        }
        if (pair.peer.isPrimary) {
            pair.endSplitBrain();
        }
        recover();
    }

    private void playSwitchovers() {
        int before = store.fullComparisons;
        for (int i = 0; i < SWITCHOVERS; i++) {
            if (chance.flip()) {
                store.losePower(chance);
            }
            store.thin(PointRetention.Space.LOW);
            pair.switchOver();
            pair.runForAWhile(MAX_STEPS_BETWEEN_FAULTS);
        }
        recover();
        pair.requireNoComparisonSince(before);
    }

    private void inject(Fault fault) {
        switch (fault) {
            case SWITCHOVER -> pair.switchOver();
            case FAILOVER -> {
                if (pair.isPaired()) {
                    pair.exchangeRoles();
                    pair.peer = restarted(pair.peer, true);
                }
            }
            case SPLIT_BRAIN -> {
                if (pair.isPaired()) {
                    pair.peer.startApplication();
                }
                pair.primary.stream = null;
            }
            case PAIR_LINK -> pair.primary.stream = null;
            case NODE_RESTART, NODE_POWER -> {
                if (chance.flip()) {
                    pair.primary = restarted(pair.primary, fault == Fault.NODE_POWER);
                    pair.primary.startApplication();
                } else {
                    pair.peer = restarted(pair.peer, fault == Fault.NODE_POWER);
                    pair.primary.stream = null;
                }
            }
            case REPLICA_LINK -> store.disconnect();
            case REPLICA_RESTART -> store.restart();
            case REPLICA_POWER -> store.losePower(chance);
            case EXPIRY -> {
                if (chance.oneIn(3)) {
                    store.prune();
                } else {
                    store.thin(PointRetention.Space.AMPLE);
                }
            }
        }
    }

    private Node restarted(Node node, boolean losesWrites) {
        if (losesWrites) {
            node.disk.loseWrite(chance);
        }
        Node next = pair.ended(node);
        next.isUp = true;
        return next;
    }

    /** Of three more points, the second is both announced and confirmed to the secondary. */
    private void recover() {
        pair.runUntil("the nodes are not paired", pair::isPaired);
        long wanted = store.pointsStored + 3;
        pair.runUntil("there are no new recovery points", () -> store.pointsStored >= wanted);
    }
}
