package safekit.sim.replica;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import safekit.sim.chance.Draw;

/** The two nodes, with their roles, their resyncs and the order of their steps. */
final class Pair {
    private static final int MAX_STEPS_TO_RECOVER = 1_000_000;
    private static final long STEP_MILLIS = 100;
    private static final Activity[] ACTIVITIES = Activity.values();

    private enum Activity {
        BEGIN_CHANGE,
        ADVANCE_CHANGE,
        RESYNC,
        SECONDARY_RECEIVES,
        FEED,
        STORE_RECEIVES
    }

    /** The node with the current data, even while it is down. */
    Node primary;

    /** The secondary, or the second primary of a split brain. */
    Node peer;

    long now;

    /** Whether the application begins no changes. */
    boolean isQuiet;

    private final Draw chance;
    private final Store store;
    private final Set<Rule> rules;
    private final Runnable beforeStep;
    private final int maxRecords;

    /** Each activity takes one in this many of its turns, so that any of them can lag. */
    private final int[] slowness = new int[ACTIVITIES.length];

    Pair(Draw chance, Store store, Set<Rule> rules, Runnable beforeStep) {
        this.chance = chance;
        this.store = store;
        this.rules = rules;
        this.beforeStep = beforeStep;
        maxRecords = chance.oneIn(4) ? Node.EXTENTS / 2 : Node.EXTENTS;
        primary = new Node(new Disk(), maxRecords, rules);
        peer = new Node(new Disk(), maxRecords, rules);
        peer.isUp = true;
        primary.startApplication();
    }

    Optional<String> violation(long seed, Runnable play) {
        try {
            play.run();
            return Optional.empty();
        } catch (AssertionError violation) {
            return Optional.of(
                    "seed %d, step %d: %s"
                            .formatted(seed, now / STEP_MILLIS, violation.getMessage()));
        }
    }

    void requireNoComparisonSince(int fullComparisons) {
        boolean canOverflow = maxRecords < Node.EXTENTS;
        if (store.fullComparisons > fullComparisons && !canOverflow) {
            throw new AssertionError("a switchover or a rollback has caused a full comparison");
        }
    }

    /** The node's next process, which has not started yet. */
    Node ended(Node node) {
        return new Node(node.disk, maxRecords, rules);
    }

    void endPeer() {
        peer = ended(peer);
        primary.stream = null;
    }

    /** As {@code stopstart} does, or {@code prim} for a stopped module. */
    void restartApplication() {
        if (primary.isRunning()) {
            primary.stopApplication(chance);
        }
        primary.startApplication();
    }

    boolean isPaired() {
        return primary.stream != null && primary.stream.isPaired;
    }

    /** Whether the application runs, and the secondary has all its changes. */
    boolean isSettled() {
        Node.PairStream stream = primary.stream;
        return stream != null
                && stream.isPaired
                && stream.frames.isEmpty()
                && primary.isRunning()
                && primary.hasEndedUpTo(primary.begun());
    }

    void switchOver() {
        Node.PairStream old = primary.stream;
        if (old != null && old.isPaired && primary.isRunning()) {
            primary.stopApplication(chance);
            old.frames.forEach(frame -> frame.accept(peer));
            var next = new Node.PairStream(new BitSet());
            next.resynced = Node.EXTENTS;
            next.isPaired = true;
            peer.stream = next;
            exchangeRoles();
        }
    }

    /** Either node may lose. It keeps its process, and so its log. */
    void endSplitBrain() {
        if (chance.flip()) {
            exchangeRoles();
        }
        peer.stopApplication(chance);
    }

    void exchangeRoles() {
        Node former = primary;
        former.stream = null;
        primary = peer;
        primary.startApplication();
        peer = former;
    }

    void runForAWhile(int maxSteps) {
        Arrays.setAll(slowness, _ -> chance.oneIn(4) ? 10 : 1);
        for (int steps = chance.below(maxSteps); steps > 0; steps--) {
            step();
        }
    }

    void runUntil(String otherwise, BooleanSupplier condition) {
        Arrays.fill(slowness, 1);
        for (int steps = 0; !condition.getAsBoolean(); steps++) {
            if (steps == MAX_STEPS_TO_RECOVER) {
                throw new AssertionError(otherwise);
            }
            step();
        }
    }

    private void step() {
        now += STEP_MILLIS;
        beforeStep.run();
        int turn = chance.below(ACTIVITIES.length);
        if (!chance.oneIn(slowness[turn])) {
            return;
        }
        Node node = peer.isPrimary && chance.flip() ? peer : primary;
        switch (ACTIVITIES[turn]) {
            case BEGIN_CHANGE -> {
                if (!isQuiet) {
                    node.beginChange(chance.below(Node.EXTENTS), now);
                }
            }
            case ADVANCE_CHANGE -> node.advanceChange(chance);
            case RESYNC -> resync();
            case SECONDARY_RECEIVES -> {
                if (primary.stream != null && !primary.stream.frames.isEmpty()) {
                    primary.stream.frames.remove().accept(peer);
                }
            }
            case FEED -> feed(node);
            case STORE_RECEIVES -> store.receive();
        }
    }

    /** A primary takes a while to notice that its connection has ended. */
    private void feed(Node node) {
        if ((node.feed == null || !node.feed.isConnected())
                && chance.oneIn(peer.isPrimary ? 12 : 3)) {
            node.feed = node.mayFeed() && store.isOn ? new Feed(node, store, rules) : null;
        } else if (node.feed != null) {
            node.feed.advance(now);
        }
    }

    private void resync() {
        Node.PairStream stream = primary.stream;
        if (stream == null) {
            boolean isIgnored = primary.isRollingBack() && rules.contains(Rule.IGNORE_JOIN);
            if (primary.isPrimary && peer.isUp && !peer.isPrimary && !isIgnored) {
                beginResync();
            }
        } else if (stream.resynced < Node.EXTENTS && !primary.isLocked(stream.resynced)) {
            copy(stream, stream.resynced++);
        } else if (isSettled()) {
            checkpoint();
        }
    }

    private void beginResync() {
        var listed = new BitSet();
        listed.or(primary.disk.logged);
        listed.or(peer.disk.logged);
        primary.stream = new Node.PairStream(listed);
        peer.disk.isConsistent = false;
        if (rules.contains(Rule.DISCARD_PATCH)) {
            peer.disk.patch = null;
        }
    }

    private void copy(Node.PairStream stream, int extent) {
        long value = primary.data[extent];
        List<long[]> wholeStates = primary.disk.wholeStates;
        stream.frames.add(secondary -> {
            if (stream.listed.get(extent) && secondary.data[extent] != value) {
                if (rules.contains(Rule.RECORD_RESYNC)) {
                    secondary.write(extent, value);
                }
                secondary.data[extent] = value;
            }
            if (extent == Node.EXTENTS - 1) {
                stream.isPaired = true;
                secondary.disk.isConsistent = true;
                secondary.disk.unsynced.clear();
                secondary.disk.wholeStates = wholeStates;
            }
        });
    }

    private void checkpoint() {
        if (!Arrays.equals(primary.data, peer.data)) {
            throw new AssertionError(
                    "paired nodes differ in extent " + Arrays.mismatch(primary.data, peer.data));
        }
        primary.disk.logged.clear();
        peer.disk.logged.clear();
    }
}
