package safekit.sim;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.Standing;
import safekit.sim.report.Excuse;

/**
 * Remembers the acts that can {@link Excuse excuse} harm until the next resync, and which excuses a
 * run has needed.
 */
final class Excuses {
    private final World world;
    private final Set<Excuse> used = EnumSet.noneOf(Excuse.class);

    /** For each node, the act by which it started a history that its peer may not share. */
    private final @Nullable Excuse[] branch = new Excuse[2];

    private final long[] branchedAt = new long[2];
    private final boolean[] reverted = new boolean[2];
    private long lastBranchAt;
    private boolean overwritten;
    private boolean unprotected;

    Excuses(World world) {
        this.world = world;
    }

    Set<Excuse> used() {
        return Set.copyOf(used);
    }

    /** Counts the excuse, if there is one, and returns whether there is. */
    boolean use(@Nullable Excuse excuse) {
        if (excuse != null && used.add(excuse)) {
            world.trace(() -> "EXCUSED: " + excuse.description());
        }
        return excuse != null;
    }

    // ---- acts

    void branches(Host host, Excuse act) {
        lastBranchAt = world.agenda.now();
        if (branch[host.index] == null) {
            branchedAt[host.index] = world.agenda.now();
        }
        if (branch[host.index] == null || act != Excuse.REVERT_DIVERGES) {
            branch[host.index] = act;
        }
    }

    void reverts(Host host) {
        reverted[host.index] = true;
    }

    void overwrites() {
        overwritten = true;
    }

    /** Protection that both nodes have lost counts again once they are a pair and both have one. */
    void reviewProtection() {
        Host a = world.hosts[0];
        Host b = world.hosts[1];
        if (!a.isProtected() && !b.isProtected()) {
            unprotected = true;
        } else if (unprotected && a.isProtected() && b.isProtected() && world.isPair()) {
            unprotected = false;
        }
    }

    /** The nodes are in sync, so no earlier act can do any more harm. */
    void expire() {
        Arrays.fill(branch, null);
        Arrays.fill(reverted, false);
        overwritten = false;
    }

    // ---- what they excuse

    boolean isReverted(Host host) {
        return reverted[host.index];
    }

    boolean isOverwritten() {
        return overwritten;
    }

    boolean isUnprotected() {
        return unprotected;
    }

    /** Whether this host's peer has the steps that prove its disk to be a reverted one. */
    boolean isKnownToBeReverted(Host host) {
        GenerationRecord peer = world.peer(host).disk.generation;
        return reverted[host.index] && GenerationComparison.wasReverted(host.disk.generation, peer);
    }

    @Nullable Excuse branch(Host host) {
        return branch[host.index];
    }

    long lastBranchAt() {
        return lastBranchAt;
    }

    /** The act after which the nodes may have two histories; null if there is none. */
    @Nullable Excuse divergence() {
        return branch[0] != null ? branch[0] : branch[1];
    }

    /** The act because of which a write that one node acknowledged alone may be discarded. */
    @Nullable Excuse divergenceBefore(long acknowledgedAt) {
        for (int node = 0; node < 2; node++) {
            if (branch[node] != null && branchedAt[node] <= acknowledgedAt) {
                return branch[node];
            }
        }
        return null;
    }

    /**
     * Whether the host's generation record says that it went on alone, and that is not just a
     * snapshot.
     */
    boolean wentOnAlone(Host host) {
        boolean onlyInSnapshot = reverted[host.index] && branch[host.index] == null;
        return host.disk.generation.standing() == Standing.SOLE && !onlyInSnapshot;
    }
}
