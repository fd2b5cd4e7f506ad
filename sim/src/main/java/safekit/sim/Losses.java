package safekit.sim;

import java.util.function.BooleanSupplier;
import safekit.core.mirror.Event;
import safekit.core.mirror.Phase;
import safekit.sim.chance.Draw;

/**
 * Checks that a protected pair does not only stay safe, but goes on (invariant P2). It plays one
 * row of the table in docs/generations.md, section 13, on a pair that has recovered from a seed's
 * faults.
 */
final class Losses {
    private final World world;
    private final Host prim;
    private final Host second;

    Losses(World world) {
        this.world = world;
        prim = world.hosts[world.hosts[0].phase() == Phase.PRIMARY ? 0 : 1];
        second = world.peer(prim);
    }

    void playOne(Draw draw) {
        equalizeTimeouts();
        int row = draw.below(6);
        Host lost = draw.flip() ? prim : second;
        world.trace(() -> "--- loss " + row + " of N" + lost.index);
        switch (row) {
            case 0 -> {
                world.referee.powerOff();
                stays("the pair, without the third host", () -> prim.phase() == Phase.PRIMARY);
            }
            case 1 -> losePower(lost);
            case 2 -> {
                cutLink();
                Host winner = world.witness == 0 ? prim : world.hosts[world.witnessSide];
                goesOn(winner);
                stops(world.peer(winner));
                stays("the winner alone", () -> winner.serving() && !world.peer(winner).serving());
            }
            case 3 -> {
                cutLink();
                world.referee.cut(lost.index);
                world.witnessAnswers = true;
                goesOn(world.peer(lost));
                stops(lost);
            }
            case 4 -> {
                losePower(lost);
                world.referee.powerOff();
                stays("the survivor", world.peer(lost)::serving);
            }
            default -> refereeThenNode(lost);
        }
    }

    /** The primary is sure to ask first only if both nodes have the same configuration. */
    private void equalizeTimeouts() {
        var hearing = world.hearing(world.timeoutNanos);
        for (Host host : world.hosts) {
            host.raise(now -> new Event.HeartSet(now, hearing));
        }
    }

    private void losePower(Host lost) {
        lost.powerOff();
        goesOn(world.peer(lost));
    }

    private void refereeThenNode(Host lost) {
        Host survivor = world.peer(lost);
        world.referee.powerOff();
        lost.powerOff();
        stops(survivor);
        stays("without a permit", () -> !survivor.serving());
        world.referee.powerOn();
        within(30 * world.timeoutNanos, "serve when the third host is back", survivor::serving);
    }

    private void cutLink() {
        for (int node = 0; node < 2; node++) {
            world.network.cutHeartbeats(node, true);
            world.network.streamCut[node] = true;
        }
    }

    /** The disk and the last heartbeat take up to three pulses more than the timeouts. */
    private void goesOn(Host host) {
        long timeout = world.timeoutNanos;
        long wait =
                host == prim
                        ? world.protection.primaryNanos(timeout)
                        : world.protection.secondaryNanos(timeout);
        within(wait + 3 * world.pulseNanos, "go on alone", () -> host.phase() == Phase.ALONE);
    }

    private void stops(Host host) {
        within(
                world.protection.secondaryNanos(world.timeoutNanos) + 3 * world.pulseNanos,
                "stop serving",
                () -> !host.serving() && !host.application().addressed());
    }

    private void within(long nanos, String what, BooleanSupplier condition) {
        pass(nanos, condition);
        if (!condition.getAsBoolean()) {
            world.oracle.broken("P2 a node does not " + what + " in time");
        }
    }

    private void stays(String what, BooleanSupplier condition) {
        pass(3 * world.timeoutNanos, () -> !condition.getAsBoolean());
        if (!condition.getAsBoolean()) {
            world.oracle.broken("P2 it does not stay as it is: " + what);
        }
    }

    private void pass(long nanos, BooleanSupplier done) {
        world.agenda.runUntil(
                world.agenda.now() + nanos,
                world.oracle::check,
                () -> done.getAsBoolean() || world.oracle.violation() != null);
    }
}
