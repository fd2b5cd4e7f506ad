package safekit.sim.farm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import safekit.core.ha.farm.Buckets;
import safekit.core.ha.farm.Membership;
import safekit.core.ha.farm.Preferences;
import safekit.core.ha.farm.Pulse;
import safekit.core.ha.farm.View;
import safekit.sim.chance.Agenda;
import safekit.sim.chance.Draw;

/**
 * Simulates a farm of up to 64 nodes, first with faults and then without. All running nodes must
 * then converge on one view within a time derived from the timeouts. Without faults, every bucket
 * must always be served, however nodes join and leave, and no two nodes may accept the same new
 * connection.
 */
public final class FarmSimulation implements FarmNode.World {
    private static final long PULSE = 100_000_000;
    private static final int MAX_NODES = 64;

    /** Most farms are small, and most of what can go wrong happens there too. */
    private static final int SMALL_FARM = 8;

    private final Agenda agenda = new Agenda();
    private final Draw draw;
    private final List<FarmNode> nodes = new ArrayList<>();
    private final int leaderMisses;
    private final int followerMisses;

    /** Bit n of row m: node m receives nothing from node n. */
    private final long[] blocked;

    private int lossPercent;
    private boolean faultFree;
    private String violation = "";
    private final Preferences preferences;
    private final Map<Long, Buckets> owners = new HashMap<>();

    /**
     * The result of a seed.
     *
     * @param violation the violated invariant; empty if there is none
     * @param views the highest view number
     */
    public record Result(String violation, int nodes, long views) {}

    private FarmSimulation(long seed, int minNodes) {
        draw = new Draw(seed);
        int maxNodes = draw.oneIn(8) ? MAX_NODES : SMALL_FARM;
        int count = Math.max(minNodes, 2 + draw.below(maxNodes - 1));
        followerMisses = 3 + draw.below(10);
        leaderMisses = followerMisses + draw.below(12);
        blocked = new long[count];
        var power = new long[count];
        for (int node = 0; node < count; node++) {
            power[node] = 1;
            var settings =
                    new Membership.Settings(node, count, PULSE, leaderMisses, followerMisses, true);
            nodes.add(new FarmNode(settings, agenda, this, draw.fork()));
        }
        preferences = new Preferences(power);
    }

    /** Runs a seed deterministically, with at least {@code minNodes} nodes (2 to 64). */
    public static Result run(long seed, int minNodes) {
        return new FarmSimulation(seed, minNodes).run();
    }

    private Result run() {
        nodes.forEach(node -> agenda.after(draw.between(0, 20 * PULSE), node::start));
        nodes.forEach(node -> agenda.after(draw.between(0, 40 * PULSE), () -> node.open(true)));
        runPulses(40);
        for (int i = 0; i < 12 && violation.isEmpty(); i++) {
            injectFault();
            runPulses(draw.below(25));
        }
        heal();
        runPulses(2L * leaderMisses + followerMisses + 12);
        checkAgreement("after the faults");
        checkStuckNode();
        faultFree = true;
        for (int i = 0; i < 6 && violation.isEmpty(); i++) {
            FarmNode node = nodes.get(draw.below(nodes.size()));
            node.open(draw.flip());
            runPulses(draw.below(12));
        }
        runPulses(12);
        checkAgreement("after changes without faults");
        long views = nodes.stream().mapToLong(node -> node.installed().number()).max().orElse(0);
        return new Result(violation, nodes.size(), views);
    }

    /** Checks that a node that cannot load rules is excluded until it recovers. */
    private void checkStuckNode() {
        FarmNode broken = nodes.get(draw.below(nodes.size()));
        broken.setStuck(true);
        for (int i = 0; i < 3; i++) {
            nodes.get(draw.below(nodes.size())).open(draw.flip());
            runPulses(draw.below(3 * leaderMisses));
        }
        runPulses(4L * leaderMisses + 12);
        checkAgreement("while node " + broken.index + " is stuck");
        broken.setStuck(false);
        runPulses(12);
        checkAgreement("after node " + broken.index + " was stuck");
    }

    private void runPulses(long pulses) {
        agenda.runUntil(agenda.now() + pulses * PULSE, () -> {}, () -> !violation.isEmpty());
    }

    // ---- network

    @Override
    public void send(int from, Pulse pulse) {
        for (FarmNode node : nodes) {
            boolean cut = ((blocked[node.index] >>> from) & 1) != 0;
            if (node.index != from && !cut && draw.below(100) >= lossPercent) {
                agenda.after(draw.between(50_000, 3_000_000), () -> node.receive(pulse));
            }
        }
    }

    private void injectFault() {
        FarmNode node = nodes.get(draw.below(nodes.size()));
        switch (draw.below(9)) {
            case 0 -> node.crash();
            case 1, 2 -> {
                if (!node.isRunning()) {
                    node.start();
                    node.open(draw.flip());
                }
            }
            case 3 -> node.pause(draw.between(1, 40) * PULSE);
            case 4 -> node.open(draw.flip());
            case 5 -> partition();
            case 6 -> blocked[node.index] |= 1L << draw.below(nodes.size());
            case 7 -> node.setStuck(draw.flip());
            default -> lossPercent = draw.below(25);
        }
    }

    private void partition() {
        long side = draw.any();
        for (int node = 0; node < nodes.size(); node++) {
            blocked[node] = ((side >>> node) & 1) == 0 ? side : ~side;
        }
    }

    private void heal() {
        java.util.Arrays.fill(blocked, 0);
        lossPercent = 0;
        nodes.forEach(node -> node.setStuck(false));
        long later = 41 * PULSE; // By then the longest pause is over.
        agenda.runUntil(agenda.now() + later, () -> {}, () -> !violation.isEmpty());
        if (nodes.stream().noneMatch(FarmNode::isRunning)) {
            nodes.getFirst().start();
        }
    }

    // ---- invariants

    private void checkAgreement(String when) {
        long open = 0;
        long behind = 0;
        View first = null;
        for (FarmNode node : nodes) {
            Membership machine = node.machine();
            if (machine != null) {
                open |= machine.wantsTraffic() ? 1L << node.index : 0;
                if (node.isStuck() && !node.installed().equals(machine.view())) {
                    behind |= 1L << node.index;
                    continue;
                }
                first = first == null ? node.installed() : first;
                if (!first.equals(node.installed())) {
                    fail(when + " two views: " + first + " and " + node.installed());
                }
            }
        }
        open = (open & ~behind) == 0 ? open : open & ~behind;
        if (first != null && (first.members() != open || first.stage() != View.Stage.SETTLED)) {
            fail(when + " the view is " + first + ", open are " + Long.toBinaryString(open));
        }
    }

    @Override
    public void installed() {
        if (faultFree) {
            checkBucketCoverage(nodes.stream().map(FarmNode::installed).toArray(View[]::new));
        }
    }

    /**
     * Checks that some node answers the clients of each bucket as soon as all nodes know a member.
     * With {@code vmac_invisible}, where all nodes get each packet, at most one may take a new
     * connection.
     */
    private void checkBucketCoverage(View[] views) {
        var answers = new boolean[Buckets.COUNT];
        var taken = new int[Buckets.COUNT];
        boolean open = true;
        for (int node = 0; node < views.length; node++) {
            View view = views[node];
            open &= view.members() != 0 || !nodes.get(node).isRunning();
            Buckets next = owners(view.members());
            Buckets last = owners(view.before());
            for (int bucket = 0; bucket < answers.length; bucket++) {
                boolean owns = next.owner(bucket) == node;
                boolean held = view.stage() == View.Stage.MOVING && last.owner(bucket) != node;
                answers[bucket] |= owns || last.owner(bucket) == node;
                taken[bucket] += owns && !held ? 1 : 0;
            }
        }
        for (int bucket = 0; bucket < answers.length; bucket++) {
            if (open && !answers[bucket]) {
                fail("nobody answers bucket " + bucket + ": " + List.of(views));
            } else if (taken[bucket] > 1) {
                fail("several nodes answer bucket " + bucket + ": " + List.of(views));
            }
        }
    }

    private Buckets owners(long members) {
        return owners.computeIfAbsent(members, preferences::owners);
    }

    private void fail(String what) {
        violation = violation.isEmpty() ? what : violation;
    }
}
