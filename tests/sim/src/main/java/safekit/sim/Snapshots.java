package safekit.sim;

import org.jspecify.annotations.Nullable;
import safekit.sim.chance.Draw;
import safekit.sim.disk.Disk;
import safekit.sim.report.Words;

/**
 * Plays the owner of virtual machines: now and then he takes a snapshot of a running host, and
 * later reverts its disk to it (docs/design/rollbacks.md).
 */
final class Snapshots {
    private final World world;
    private final Draw draw;
    private @Nullable Snapshot last;

    /** What the disk of a host contained. */
    private record Snapshot(Host host, Disk.Content content, boolean ledPair, long taken) {}

    Snapshots(World world, Draw draw) {
        this.world = world;
        this.draw = draw;
    }

    /** Takes a snapshot, or reverts a host to the last one. */
    void acts() {
        if (last == null || draw.oneIn(3)) {
            make(world.hosts[draw.below(2)]);
        } else if (revert() && draw.flip()) {
            world.hosts[draw.below(2)].powerOn();
        }
    }

    void make(Host host) {
        boolean external = host.disk.generation.policy().external();
        if (host.powered() && host.disk.generation.id() != 0 && !external) {
            world.trace(() -> "N" + host.index + " SNAPSHOT " + Words.of(host.disk.generation));
            boolean led =
                    switch (host.phase()) {
                        case PRIMARY, SWITCHING_OVER, PRIMARY_STOPPING -> true;
                        // Its changes go to a receiver, or will when that one is back.
                        case ALONE ->
                                host.inSession()
                                        || !host.disk.generation.offered().isEmpty()
                                        || !world.peer(host).disk.generation.consistent();
                        default -> false;
                    };
            last = new Snapshot(host, host.disk.content(), led, world.agenda.now());
        }
    }

    /**
     * Reverts to the last snapshot. Returns false when there is none, or when nobody could notice
     * its age.
     */
    boolean revert() {
        Snapshot to = last;
        if (to == null || tooYoung(to) || world.oracle.policies()) {
            return false;
        }
        last = null;
        Host host = to.host;
        host.powerOff();
        world.trace(() -> "N" + host.index + " REVERTED " + Words.of(to.content.generation()));
        host.disk.become(to.content);
        world.oracle.wentBack(host, to.taken);
        return true;
    }

    /**
     * Whether nobody could notice the age of a snapshot. A primary's changes between two steps are
     * in no log of a snapshot, so the secondary must have noted a later step.
     */
    private boolean tooYoung(Snapshot to) {
        long noted = world.peer(to.host).disk.generation.peerSteps();
        boolean forgets = noted == 0; // The rule to remember steps was removed.
        return to.ledPair && !forgets && noted <= to.content.generation().steps();
    }
}
