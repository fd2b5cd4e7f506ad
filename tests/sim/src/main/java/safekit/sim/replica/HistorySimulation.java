package safekit.sim.replica;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.replica.FeedKind;
import safekit.core.replication.replica.PointRetention;
import safekit.sim.chance.Draw;

/**
 * Runs a pair with a history through rollbacks and random faults, which may follow any step of a
 * rollback. After the faults, a rollback must succeed, and neither it nor a switchover of the quiet
 * application may cause a full comparison.
 */
public final class HistorySimulation {
    private static final int FAULTS = 60;
    private static final int MAX_STEPS_BETWEEN_FAULTS = 160;
    private static final int ROLLBACK_STEPS_PER_FAULT = 12;
    private static final Fault[] FAULT_KINDS = Fault.values();

    private enum Fault {
        SWITCHOVER,
        PAIR_LINK,
        STORE_LINK,
        PROCESS_CRASH,
        POWER_LOSS,
        SAFEADMIN_CRASH,
        CANCELLATION,
        EARLY_START,
        THINNING
    }

    private final Draw chance;
    private final Set<Rule> rules;
    private final Store store;
    private final Pair pair;

    /** That of the node with the store, whatever its role is. */
    private final Disk storeDisk;

    private @Nullable Rollback rollback;
    private boolean hasFaults = true;

    private HistorySimulation(long seed, Set<Rule> rules) {
        this.rules = rules;
        chance = new Draw(seed);
        store = new Store(FeedKind.HISTORY, rules);
        pair = new Pair(chance, store, rules, this::advanceRollback);
        storeDisk = anyNode().disk;
    }

    /** Returns what has gone wrong with only these rules in force. */
    public static Optional<String> run(long seed, Set<Rule> rules) {
        var simulation = new HistorySimulation(seed, rules);
        return simulation.pair.violation(
                seed,
                () -> {
                    simulation.playFaults();
                    simulation.playWithoutFaults();
                });
    }

    private void playFaults() {
        for (int i = 0; i < FAULTS; i++) {
            pair.isQuiet = chance.oneIn(3);
            pair.runForAWhile(MAX_STEPS_BETWEEN_FAULTS);
            repair();
            if (chance.oneIn(3)) {
                beginRollback();
            } else if (rollback == null || chance.oneIn(3)) {
                injectFault();
            }
        }
    }

    private void playWithoutFaults() {
        hasFaults = false;
        pair.isQuiet = false;
        start(pair.primary);
        start(pair.peer);
        pair.runUntil("a rollback does not end", () -> rollback == null);
        if (pair.peer.isPrimary) {
            pair.endSplitBrain();
        }
        settle();

        int comparisons = store.fullComparisons;
        long target = beginRollback();
        long[] wanted = Objects.requireNonNull(store.read(target));
        pair.runUntil("a rollback does not end", () -> rollback == null);
        settle();
        if (!Arrays.equals(pair.peer.data, wanted)) {
            throw new AssertionError("a rollback without faults has failed");
        }
        pair.switchOver();
        settle();
        pair.requireNoComparisonSince(comparisons);
    }

    /** Ends the changes, and runs until the secondary and the store have everything. */
    private void settle() {
        pair.isQuiet = true;
        pair.runUntil("the nodes are not paired", pair::isSettled);
        long skipped = store.pointsSkipped;
        pair.runUntil("a quiet module gets points", () -> store.pointsSkipped > skipped);
    }

    /** Returns the id of the wanted point. */
    private long beginRollback() {
        long target = store.anyPoint(chance);
        boolean isKnownWhere = pair.primary.disk.isPowered && !pair.peer.isPrimary;
        if (rollback == null && isKnownWhere && store.read(target) != null) {
            rollback = new Rollback(pair, store, rules, target);
        }
        return target;
    }

    private void advanceRollback() {
        if (!chance.oneIn(3)) {
            return;
        }
        boolean hasAdvanced;
        if (rollback != null && chance.flip()) {
            hasAdvanced = rollback.advance();
            if (rollback.hasEnded()) {
                endRollback(true);
            }
        } else {
            Mount mount = anyNode().mount;
            hasAdvanced = mount != null && mount.advance();
        }
        if (hasAdvanced && hasFaults && chance.oneIn(ROLLBACK_STEPS_PER_FAULT)) {
            injectFault();
        }
    }

    private void endRollback(boolean startsPeer) {
        if (rollback != null) {
            rollback.deleteDrafts();
            rollback = null;
            pair.peer.isUp |= startsPeer && pair.peer.disk.isPowered;
        }
    }

    private void injectFault() {
        switch (FAULT_KINDS[chance.below(FAULT_KINDS.length)]) {
            case SWITCHOVER -> pair.switchOver();
            case PAIR_LINK -> pair.primary.stream = null;
            case STORE_LINK -> store.disconnect();
            case PROCESS_CRASH -> crash(anyNode());
            case POWER_LOSS -> losePower(anyNode());
            case SAFEADMIN_CRASH -> endSafeadmin(anyNode().disk);
            case CANCELLATION -> endRollback(true);
            case EARLY_START -> start(pair.peer);
            case THINNING -> thin();
        }
    }

    private void thin() {
        if (store.isOn) {
            store.name(store.anyPoint(chance), pair.now);
            store.expireNames(pair.now);
            if (chance.oneIn(3)) {
                store.prune();
            } else {
                store.thin(PointRetention.Space.AMPLE);
            }
        }
    }

    private void crash(Node node) {
        if (node.equals(pair.primary)) {
            boolean failsOver = pair.isPaired() || pair.peer.isPrimary;
            if (!failsOver) {
                pair.primary = pair.ended(node);
                return;
            }
            pair.exchangeRoles();
        }
        pair.endPeer();
    }

    private void losePower(Node node) {
        boolean isInUse = node.equals(pair.primary) ? node.isRunning() : pair.isPaired();
        endSafeadmin(node.disk);
        crash(node);
        if (isInUse) {
            node.disk.loseWrite(chance);
        }
        node.disk.powerOff(chance);
        if (node.disk.equals(storeDisk)) {
            store.losePower(chance);
            store.isOn = false;
        }
    }

    private void endSafeadmin(Disk disk) {
        if (rollback != null && rollback.node.disk.equals(disk)) {
            endRollback(false);
        }
        if (disk.equals(storeDisk)) {
            store.restart();
        }
    }

    /**
     * An administrator may give up on the primary, and start the peer instead. The former primary
     * returns later: as a secondary, or as a second primary if it does not reach the other node.
     */
    private void repair() {
        Node peer = pair.peer;
        if (peer.isPrimary && chance.flip()) {
            pair.endSplitBrain();
        } else if (!pair.primary.isUp && peer.disk.isConsistent && chance.flip()) {
            start(peer);
            pair.exchangeRoles();
        } else if (!pair.primary.isUp && !chance.oneIn(4)) {
            start(pair.primary);
        } else if (!peer.isUp && rollback == null && chance.flip()) {
            start(peer);
            if (peer.disk.isConsistent && chance.oneIn(4)) {
                peer.startApplication();
            }
        }
        if (!storeDisk.isPowered && chance.flip()) {
            start(storeDisk.equals(pair.peer.disk) ? pair.peer : pair.primary);
        }
    }

    private void start(Node node) {
        node.disk.isPowered = true;
        store.isOn = storeDisk.isPowered;
        node.isUp = true;
        if (node.equals(pair.primary)) {
            node.startApplication();
        }
    }

    private Node anyNode() {
        return chance.flip() ? pair.primary : pair.peer;
    }
}
