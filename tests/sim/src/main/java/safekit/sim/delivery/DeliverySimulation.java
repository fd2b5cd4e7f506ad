package safekit.sim.delivery;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import safekit.core.config.delivery.Distribution;
import safekit.core.config.delivery.Distribution.Step;
import safekit.core.config.delivery.VersionState;
import safekit.sim.chance.Draw;

/**
 * Gives configurations to all nodes that are there, and interrupts that: machines lose power and
 * connections break, in the middle of each step. In the end all nodes return and hear each other.
 * Then all must have the same configuration: the last one that was confirmed, or one that was
 * interrupted after it. None that was refused may come back. A node may differ only when its
 * administrator gave out another one while the last one was in doubt there, and that failed: {@code
 * safekit status} then names it.
 */
public final class DeliverySimulation {
    /** Enough for each node to settle what was interrupted and to get the newest. */
    private static final int TURNS = 10;

    private final Draw chance;
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Map<Long, Integer> contents = new HashMap<>();
    private long time;
    private long confirmed;
    private final TreeSet<Long> unknown = new TreeSet<>();

    private DeliverySimulation(long seed) {
        chance = new Draw(seed);
        int count = 2 + chance.below(3);
        for (int i = 1; i <= count; i++) {
            nodes.put("node" + i, new Node("node" + i));
        }
        contents.put(0L, 0);
    }

    /** One machine with its disk. */
    private static final class Node {
        private final String name;
        private VersionState state = VersionState.settled(0);
        private int active;
        private int former;
        private int received;
        private boolean up = true;
        private boolean cut;

        /** Whether its administrator went on with what was active, without asking the others. */
        private boolean decided;

        Node(String name) {
            this.name = name;
        }

        boolean isReached() {
            return up && !cut;
        }

        void undo() {
            active = state.applied() ? former : active;
            state = VersionState.settled(state.committed());
        }

        void keep() {
            state = VersionState.settled(Math.max(state.offered(), state.committed()));
            decided = false;
        }

        void decide() {
            if (state.offered() != 0) {
                boolean applied = state.applied();
                keep();
                decided = applied;
            }
        }

        /** The version that others can get from it. */
        long told() {
            return decided ? 0 : state.committed();
        }
    }

    /** The machine that gives a configuration has lost its power. */
    private static final class GiverGone extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Returns what is wrong in the end; empty when nothing is. */
    public static String run(long seed) {
        var simulation = new DeliverySimulation(seed);
        for (int i = simulation.chance.below(4); i >= 0; i--) {
            simulation.deliver();
            simulation.someReturn();
        }
        return simulation.healed();
    }

    private void deliver() {
        List<Node> there = nodes.values().stream().filter(Node::isReached).toList();
        if (there.isEmpty()) {
            return;
        }
        var delivery = new Delivery(there.get(chance.below(there.size())));
        boolean decided = false;
        try {
            var names = there.stream().map(node -> node.name).toList();
            decided = Distribution.run(names, delivery.sender.name, delivery).refused().isEmpty();
        } catch (GiverGone gone) {
            if (delivery.number != 0) {
                unknown.add(delivery.number);
            }
        }
        if (decided) {
            confirmed = delivery.number;
        }
    }

    /** One configuration on its way. */
    private final class Delivery implements Distribution.Nodes {
        private final Node sender;
        private final int content = contents.size();
        private final int interrupted = chance.below(20);
        private int steps;
        private long known;
        private long number;

        Delivery(Node sender) {
            this.sender = sender;
        }

        @Override
        public boolean perform(String name, Step step) {
            Node node = requireNonNull(nodes.get(name));
            boolean now = steps++ == interrupted;
            if (!node.isReached()) {
                return false;
            }
            if (!now) {
                return done(node, step);
            }
            return switch (chance.below(6)) {
                case 0 -> powerOff(node, false, step);
                case 1 -> powerOff(node, true, step);
                case 2 -> powerOff(sender, done(node, step), step);
                case 3 -> {
                    node.cut = node != sender;
                    yield (node == sender) && done(node, step);
                }
                case 4 -> {
                    boolean heard = done(node, step);
                    node.cut = node != sender;
                    yield (node == sender) && heard;
                }
                // It refuses, which is possible until the end.
                default -> (step == Step.END || step == Step.UNDO) && done(node, step);
            };
        }

        private boolean powerOff(Node node, boolean after, Step step) {
            if (after && node != sender) {
                boolean _ = done(node, step);
            } else if (!after && step == Step.APPLY) {
                offer(node, false); // In the middle of it.
            }
            node.up = false;
            if (node == sender) {
                throw new GiverGone();
            }
            return false;
        }

        private void offer(Node node, boolean applied) {
            String from = node == sender ? "" : sender.name;
            node.state = new VersionState(node.state.committed(), number, applied, from);
        }

        private boolean done(Node node, Step step) {
            switch (step) {
                case BEGIN -> {
                    known = Math.max(known, Math.max(node.state.committed(), node.state.offered()));
                    if (node == sender) {
                        node.decide();
                    } else {
                        node.undo();
                    }
                }
                case CHECK -> node.received = content;
                case APPLY -> {
                    if (number == 0) {
                        number = VersionState.nextVersion(++time, known);
                        contents.put(number, content);
                    }
                    node.former = node.active;
                    node.active = node.received;
                    offer(node, true);
                }
                case END -> node.keep();
                case UNDO -> node.undo();
            }
            return true;
        }
    }

    private void someReturn() {
        for (Node node : nodes.values()) {
            if (chance.flip()) {
                node.up = true;
                node.cut = false;
            }
        }
        nodes.values().stream().filter(Node::isReached).forEach(this::turn);
        for (Node node : nodes.values()) {
            Node sender = nodes.get(node.state.sender());
            if (node.up && sender != null && !sender.isReached() && chance.oneIn(4)) {
                node.undo(); // The module starts.
            }
        }
    }

    /** Does what the product does when it hears other nodes. Returns whether there was anything. */
    private boolean turn(Node node) {
        var others = new HashMap<String, Long>();
        for (Node other : nodes.values()) {
            if (other != node && other.isReached()) {
                others.put(other.name, other.told());
            }
        }
        switch (node.state.decide(others)) {
            case VersionState.Decision.Wait _ -> {
                return false;
            }
            case VersionState.Decision.Commit _ -> node.keep();
            case VersionState.Decision.RollBack _ -> node.undo();
            case VersionState.Decision.Fetch fetch -> {
                long newest = requireNonNull(others.get(fetch.from()));
                node.active = requireNonNull(contents.get(newest));
                node.state = VersionState.settled(newest);
                node.decided = false;
            }
        }
        return true;
    }

    private String healed() {
        for (Node node : nodes.values()) {
            node.up = true;
            node.cut = false;
        }
        boolean moved = true;
        for (int i = 0; moved && i < TURNS; i++) {
            moved = false;
            for (Node node : nodes.values()) {
                moved |= turn(node);
            }
        }
        var active = new TreeSet<Integer>();
        nodes.values().stream()
                .filter(node -> !node.decided)
                .forEach(node -> active.add(node.active));
        var right = new ArrayList<Integer>(List.of(contents.get(confirmed)));
        unknown.tailSet(confirmed).forEach(number -> right.add(contents.get(number)));
        boolean one = active.isEmpty() || (active.size() == 1 && right.contains(active.first()));
        return moved || !one
                ? "the nodes have %s, right is one of %s".formatted(active, right)
                : "";
    }
}
