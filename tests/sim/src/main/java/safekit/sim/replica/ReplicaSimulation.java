package safekit.sim.replica;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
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
    private static final int MAX_STEPS_TO_RECOVER = 1_000_000;
    private static final long STEP_MILLIS = 100;
    private static final Activity[] ACTIVITIES = Activity.values();

    private enum Activity {
        BEGIN_CHANGE,
        ADVANCE_CHANGE,
        RESYNC,
        SECONDARY_RECEIVES,
        FEED,
        REPLICA_RECEIVES
    }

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
    private final Set<Rule> rules;
    private final Store store;
    private final int maxRecords;

    /** Each activity takes one in this many of its turns, so that any of them can lag. */
    private final int[] slowness = new int[ACTIVITIES.length];

    private Node primary;

    /** The secondary, or the second primary of a split brain. */
    private Node peer;

    private long now;

    private ReplicaSimulation(long seed, Set<Rule> rules) {
        this.rules = rules;
        chance = new Draw(seed);
        store = new Store(rules);
        maxRecords = chance.oneIn(4) ? Node.EXTENTS / 2 : Node.EXTENTS;
        primary = new Node(new long[Node.EXTENTS], maxRecords);
        peer = new Node(primary.data, maxRecords);
        primary.isPrimary = true;
    }

    /** Returns what has gone wrong with only these rules in force. */
    public static Optional<String> run(long seed, Set<Rule> rules) {
        var simulation = new ReplicaSimulation(seed, rules);
        try {
            simulation.playFaults();
            simulation.playSwitchovers();
            return Optional.empty();
        } catch (AssertionError violation) {
            return Optional.of(
                    "seed %d, step %d: %s"
                            .formatted(seed, simulation.now / STEP_MILLIS, violation.getMessage()));
        }
    }

    private void playFaults() {
        for (int i = 0; i < FAULTS; i++) {
            runForAWhile();
            if (peer.isPrimary && chance.flip()) {
                endSplitBrain();
            }
            inject(Fault.values()[chance.below(Fault.values().length)]);
        }
        if (peer.isPrimary) {
            endSplitBrain();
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
            switchOver();
            runForAWhile();
        }
        recover();
        boolean canOverflow = maxRecords < Node.EXTENTS;
        if (store.fullComparisons > before && !canOverflow) {
            throw new AssertionError("a switchover has caused a full comparison");
        }
    }

    private void inject(Fault fault) {
        switch (fault) {
            case SWITCHOVER -> switchOver();
            case FAILOVER -> {
                if (isPaired()) {
                    exchangeRoles();
                    peer = restarted(peer, true);
                }
            }
            case SPLIT_BRAIN -> {
                peer.isPrimary |= isPaired();
                primary.stream = null;
            }
            case PAIR_LINK -> primary.stream = null;
            case NODE_RESTART, NODE_POWER -> {
                if (chance.flip()) {
                    primary = restarted(primary, fault == Fault.NODE_POWER);
                    primary.isPrimary = true;
                } else {
                    peer = restarted(peer, fault == Fault.NODE_POWER);
                    primary.stream = null;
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
        var next = new Node(node.data, maxRecords);
        if (losesWrites) {
            next.data[chance.below(Node.EXTENTS)] = chance.any();
        }
        return next;
    }

    private boolean isPaired() {
        return primary.stream != null && primary.stream.isPaired;
    }

    private void switchOver() {
        Node.PairStream old = primary.stream;
        if (old != null && old.isPaired) {
            primary.stopApplication(chance);
            old.frames.forEach(frame -> frame.accept(peer));
            exchangeRoles();
            primary.stream = new Node.PairStream();
            primary.stream.resynced = Node.EXTENTS;
            primary.stream.isPaired = true;
        }
    }

    /** Either node may lose. It keeps its process, and so its log. */
    private void endSplitBrain() {
        if (chance.flip()) {
            exchangeRoles();
        }
        peer.stopApplication(chance);
    }

    private void exchangeRoles() {
        Node former = primary;
        former.stream = null;
        primary = peer;
        primary.isPrimary = true;
        peer = former;
    }

    private void runForAWhile() {
        Arrays.setAll(slowness, _ -> chance.oneIn(4) ? 10 : 1);
        for (int steps = chance.below(MAX_STEPS_BETWEEN_FAULTS); steps > 0; steps--) {
            step();
        }
    }

    /** Of three more points, the second is both announced and confirmed to the secondary. */
    private void recover() {
        Arrays.fill(slowness, 1);
        runUntil("the nodes are not paired", this::isPaired);
        long wanted = store.pointsStored + 3;
        runUntil("there are no new recovery points", () -> store.pointsStored >= wanted);
    }

    private void runUntil(String otherwise, BooleanSupplier condition) {
        for (int steps = 0; !condition.getAsBoolean(); steps++) {
            if (steps == MAX_STEPS_TO_RECOVER) {
                throw new AssertionError(otherwise);
            }
            step();
        }
    }

    private void step() {
        now += STEP_MILLIS;
        int turn = chance.below(ACTIVITIES.length);
        if (!chance.oneIn(slowness[turn])) {
            return;
        }
        Node node = peer.isPrimary && chance.flip() ? peer : primary;
        switch (ACTIVITIES[turn]) {
            case BEGIN_CHANGE -> node.beginChange(chance.below(Node.EXTENTS), now);
            case ADVANCE_CHANGE -> node.advanceChange(chance);
            case RESYNC -> resync();
            case SECONDARY_RECEIVES -> {
                if (primary.stream != null && !primary.stream.frames.isEmpty()) {
                    primary.stream.frames.remove().accept(peer);
                }
            }
            case FEED -> feed(node);
            case REPLICA_RECEIVES -> store.receive();
        }
    }

    /** A primary takes a while to notice that its connection has ended. */
    private void feed(Node node) {
        if ((node.feed == null || !node.feed.isConnected())
                && chance.oneIn(peer.isPrimary ? 12 : 3)) {
            node.feed = new Feed(node, store, rules);
        } else if (node.feed != null) {
            node.feed.advance(now);
        }
    }

    private void resync() {
        Node.PairStream stream = primary.stream;
        if (stream == null) {
            primary.stream = peer.isPrimary ? null : new Node.PairStream();
        } else if (stream.resynced < Node.EXTENTS && !primary.isLocked(stream.resynced)) {
            int extent = stream.resynced++;
            long value = primary.data[extent];
            stream.frames.add(secondary -> {
                if (secondary.data[extent] != value && rules.contains(Rule.RECORD_RESYNC)) {
                    secondary.write(extent, value);
                }
                secondary.data[extent] = value;
                stream.isPaired = extent == Node.EXTENTS - 1;
            });
        }
    }
}
