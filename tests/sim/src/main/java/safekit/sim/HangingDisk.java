package safekit.sim;

import java.util.ArrayDeque;
import safekit.core.ha.mirror.Event;
import safekit.core.ha.mirror.MirrorState;
import safekit.core.ha.mirror.Phase;
import safekit.sim.chance.Draw;

/**
 * Makes the data disk of one host hang, plays the disk probe of its module, and checks the
 * invariants H1 to H3 of docs/design/invariants.md.
 */
final class HangingDisk {
    /** What waits while the disk hangs. */
    enum Kind {
        /** Writes wait and syncs pass, as after fsfreeze. */
        FROZEN,
        /** Writes and syncs wait, as on storage that does not respond. */
        STALLED
    }

    private record Waiting(long life, Runnable action) {}

    private final Host host;
    private final World world;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private Kind kind = Kind.FROZEN;
    private boolean hangs;
    private long hangNumber;

    /** The process whose test write waits, by {@link Host#life}; 0 when none waits. */
    private long probing;

    /** How long that process has run while its test write waited. */
    private long probedNanos;

    /** How long that process has kept its role although nothing else was wrong. */
    private long keptRoleNanos;

    HangingDisk(Host host, World world) {
        this.host = host;
        this.world = world;
    }

    /** Now and then lets the disk hang, briefly or beyond all timeouts. */
    void something(Draw draw) {
        if (draw.oneIn(10)) {
            long longest = draw.flip() ? world.timeoutNanos : 8 * world.timeoutNanos;
            hang(draw.flip() ? Kind.FROZEN : Kind.STALLED, draw.between(1, longest));
        }
    }

    void hang(Kind how, long nanos) {
        if (hangs || !host.powered() || !world.replicated) {
            return;
        }
        world.trace(() -> "N" + host.index + " DISK " + how);
        hangs = true;
        kind = how;
        long number = ++hangNumber;
        world.agenda.after(
                nanos,
                () -> {
                    if (number == hangNumber) {
                        thaw();
                    }
                });
    }

    void thaw() {
        if (hangs) {
            world.trace(() -> "N" + host.index + " DISK RESPONDS");
        }
        hangs = false;
        while (!waiting.isEmpty()) {
            Waiting next = waiting.remove();
            host.sleeper().whenAwake(next.life(), next.action());
        }
    }

    boolean hangs() {
        return hangs;
    }

    /** Runs a write of the present process now, or when the disk responds. */
    void write(Runnable action) {
        if (hangs) {
            waiting.add(new Waiting(host.life(), action));
        } else {
            action.run();
        }
    }

    /** Runs a sync of the present process now, or when the disk responds. */
    void sync(Runnable action) {
        if (kind == Kind.STALLED) {
            write(action);
        } else {
            action.run();
        }
    }

    /** Called in each turn of the module's process. */
    void turn() {
        boolean pending = probing == host.life();
        if (hangs && !pending) {
            probing = host.life();
            probedNanos = 0;
            keptRoleNanos = 0;
            host.raise(
                    now -> new Event.DiskProbeStarted(now, world.checkNanos(), world.lockNanos()));
        } else if (hangs) {
            probedNanos += world.pulseNanos / 2;
            checkRole();
        } else if (pending) {
            probing = 0;
            host.raise(Event.DiskResponded::new);
        }
    }

    /** Called when this host lets a resync begin, which makes the receiver's data unusable. */
    void beginsResync() {
        if (hangs && probing == host.life() && probedNanos > world.timeoutNanos) {
            world.oracle.broken("H1 node " + host.index + " begins a resync from a hanging disk");
        }
    }

    private void checkRole() {
        Host peer = world.peer(host);
        boolean primary = host.phase() == Phase.PRIMARY && wouldTakeOver(peer);
        boolean secondary = host.phase() == Phase.SECONDARY && peer.phase() == Phase.PRIMARY;
        boolean connected =
                peer.runs()
                        && !world.network.anyDirectionCut()
                        && !world.network.lossy
                        && !world.keysDiffer();
        keptRoleNanos =
                connected && (primary || secondary) ? keptRoleNanos + world.pulseNanos / 2 : 0;
        if (keptRoleNanos
                > (primary ? world.checkNanos() : world.lockNanos()) + world.timeoutNanos) {
            world.oracle.broken(
                    "%s node %d stays %s with a hanging disk"
                            .formatted(primary ? "H2" : "H3", host.index, host.phase()));
        }
    }

    private static boolean wouldTakeOver(Host peer) {
        MirrorState state = peer.state();
        return state != null && state.grant() && peer.failsOver() && !peer.hanging.hangs;
    }
}
