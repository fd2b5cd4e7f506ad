package safekit.sim;

import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import safekit.core.generation.SafetyRule;
import safekit.core.mirror.Event;
import safekit.core.protection.ArbiterLock;
import safekit.core.protection.Hold;
import safekit.core.protection.LockRequest;
import safekit.sim.chance.Draw;

/**
 * Simulates the third host and its links to the two nodes. It is the arbiter, with the product's
 * lock, or the power switch that fence agents talk to.
 */
final class Referee {
    private static final long MILLI = 1_000_000L;

    private final World world;
    private final Draw draw;
    private final List<SafetyRule> removed;

    /** For each node, whether what it sends to this host is lost. */
    final boolean[] cutFrom = new boolean[2];

    /** For each node, whether what this host sends to it is lost. */
    final boolean[] cutTo = new boolean[2];

    /** How long the messages that are sent from now on take, on top of the usual time. */
    long requestDelay;

    long answerDelay;

    /** Whether messages are lost, repeated and very late at random. */
    private boolean lossy;

    private boolean power = true;
    private long pausedUntil;
    private @Nullable ArbiterLock lock;
    private @Nullable ArbiterLock onDisk;

    Referee(World world, Draw draw, List<SafetyRule> removed) {
        this.world = world;
        this.draw = draw;
        this.removed = removed;
    }

    // ---- what the nodes ask

    void tell(Host host, LockRequest request) {
        travel(() -> cutFrom[host.index], requestDelay, () -> handle(host, request));
    }

    private void handle(Host host, LockRequest request) {
        if (!power) {
            return;
        }
        if (pausedUntil > world.agenda.now()) {
            world.agenda.at(pausedUntil, () -> handle(host, request));
            return;
        }
        ArbiterLock before = lock == null ? ArbiterLock.fresh(draw.any() | 1, removed) : lock;
        ArbiterLock.Step step = before.handle(request, removed);
        if (!step.next().equals(lock)) {
            world.trace(() -> "ARBITER " + request + " -> " + step.next());
        }
        lock = step.next();
        boolean held = step.answer().own() == Hold.HELD || step.answer().peer() == Hold.HELD;
        if (!held || !removed.contains(SafetyRule.GRANT_IS_DURABLE)) {
            onDisk = lock;
        }
        travel(
                () -> cutTo[host.index],
                answerDelay,
                () -> host.raise(now -> new Event.ArbiterAnswered(now, step.answer())));
    }

    /** Switches the peer off. The agent may report a failure although it has done so. */
    void fence(Host host, long token) {
        long life = host.life();
        world.agenda.after(
                draw.between(MILLI, lossy ? 2 * world.timeoutNanos : 100 * MILLI),
                () -> {
                    boolean lands = power && !cutFrom[host.index];
                    if (lands) {
                        world.peer(host).powerOff();
                    }
                    boolean success = lands && !cutTo[host.index];
                    if (host.life() == life) {
                        host.raise(now -> new Event.PeerFenced(now, token, success, "timeout"));
                    }
                });
    }

    private void travel(BooleanSupplier cut, long delay, Runnable arrival) {
        if (cut.getAsBoolean() || (lossy && draw.oneIn(4))) {
            return;
        }
        if (lossy && draw.oneIn(4)) {
            world.agenda.after(draw.between(MILLI, 8 * world.timeoutNanos), arrival);
            if (draw.flip()) {
                return;
            }
        }
        world.agenda.after(delay + draw.between(MILLI, lossy ? 300 * MILLI : 10 * MILLI), arrival);
    }

    // ---- faults

    /** Does something now and then. */
    void something(Draw choice) {
        int node = choice.below(2);
        switch (choice.below(40)) {
            case 0 -> powerOff();
            case 1 -> {
                powerOff();
                powerOn();
            }
            case 2 -> wipe();
            case 3 -> pausedUntil = world.agenda.now() + choice.between(0, 3 * world.timeoutNanos);
            case 4 -> cutFrom[node] = true;
            case 5 -> cutTo[node] = true;
            case 6 -> cut(node);
            case 7, 8, 9 -> lossy = true;
            case 10, 11, 12, 13, 14, 15 -> repair();
            default -> {
                return;
            }
        }
        world.trace(
                () ->
                        "THIRD HOST lossy=%s from=%s to=%s"
                                .formatted(
                                        lossy, Arrays.toString(cutFrom), Arrays.toString(cutTo)));
    }

    void powerOff() {
        world.trace(() -> "THIRD HOST POWER OFF");
        power = false;
        lock = onDisk;
    }

    void powerOn() {
        power = true;
    }

    /** The arbiter loses its disk, or is replaced. */
    void wipe() {
        world.trace(() -> "ARBITER WIPED");
        lock = null;
        onDisk = null;
    }

    void cut(int node) {
        cutFrom[node] = true;
        cutTo[node] = true;
    }

    void repair() {
        powerOn();
        lossy = false;
        pausedUntil = 0;
        requestDelay = 0;
        answerDelay = 0;
        Arrays.fill(cutFrom, false);
        Arrays.fill(cutTo, false);
    }
}
