package safekit.sim.replica;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import safekit.sim.chance.Draw;

/** What a node of the pair keeps when its module process ends. */
final class Disk {
    final long[] data = new long[Node.EXTENTS];

    /** The extent log. A resync copies only what the logs of the two nodes list. */
    final BitSet logged = new BitSet();

    /** The stored values of the extents that a patch has changed only in the cache. */
    final Map<Integer, Long> unsynced = new TreeMap<>();

    /** The new values of a committed rollback, by their extents. */
    @Nullable Map<Integer, Long> patch;

    /** Whether a running safeadmin has requested a rollback. */
    boolean isRequested;

    boolean isConsistent = true;
    boolean isPowered = true;

    /**
     * For the checks only: the state that a mount has found, and then that of a committed rollback.
     * Empty once the application has started.
     */
    List<long[]> wholeStates = List.of();

    /** A power loss while the files are in use may leave any value in an extent. */
    void loseWrite(Draw chance) {
        int extent = chance.below(Node.EXTENTS);
        data[extent] = chance.any();
        logged.set(extent);
        wholeStates = List.of();
    }

    void powerOff(Draw chance) {
        unsynced.forEach((extent, stored) -> data[extent] = chance.flip() ? stored : data[extent]);
        unsynced.clear();
        isPowered = false;
    }

    void onApplicationStart() {
        if (!Arrays.equals(data, wholeStates.getLast())) {
            boolean isOld = Arrays.equals(data, wholeStates.getFirst());
            throw new AssertionError(
                    "the application starts "
                            + (isOld ? "without a committed rollback" : "on a mixture"));
        }
        wholeStates = List.of();
        unsynced.clear();
    }
}
