package safekit.sim.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.replica.CatchUp;
import safekit.core.replication.replica.PointRetention;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.sim.chance.Draw;

/** The replica, with its working copy and its recovery points. */
final class Store {
    /** Frames still arrive after their sender has died, until another one connects. */
    static final class Connection {
        final Queue<Runnable> frames = new ArrayDeque<>();
        boolean isOpen = true;
    }

    long pointsStored;
    int fullComparisons;

    private final Set<Rule> rules;
    private final List<RecoveryPoint> points = new ArrayList<>();
    private final Map<Long, long[]> snapshots = new HashMap<>();
    private long[] work = new long[Node.EXTENTS];
    private @Nullable Node lastSource;
    private Connection connection = new Connection();

    Store(Set<Rule> rules) {
        this.rules = rules;
    }

    CatchUp accept(Node source, Connection next) {
        disconnect();
        connection = next;
        long[] base = snapshots.get(source.log.base());
        CatchUp catchUp = CatchUp.of(base != null, source.equals(lastSource));
        if (catchUp == CatchUp.ROLL_BACK && rules.contains(Rule.ROLL_BACK)) {
            work = Objects.requireNonNull(base).clone();
        }
        lastSource = source;
        return catchUp;
    }

    void receive() {
        if (connection.isOpen && !connection.frames.isEmpty()) {
            connection.frames.remove().run();
        }
    }

    void write(int extent, long value) {
        work[extent] = value;
    }

    void addPoint(long id, long epochMillis, long[] expected) {
        if (!Arrays.equals(work, expected)) {
            throw new AssertionError(
                    "a recovery point differs from its primary in extent "
                            + Arrays.mismatch(work, expected));
        }
        points.addFirst(new RecoveryPoint(++pointsStored, epochMillis, id));
        snapshots.put(id, work.clone());
    }

    void disconnect() {
        connection.isOpen = false;
    }

    void restart() {
        disconnect();
        if (rules.contains(Rule.FORGET_SOURCE)) {
            lastSource = null;
        }
    }

    /** Nothing is assumed about the working copy after a power loss. */
    void losePower(Draw chance) {
        work[chance.below(Node.EXTENTS)] = chance.any();
        restart();
    }

    void thin(PointRetention.Space space) {
        delete(PointRetention.expired(points, 1, space));
    }

    /** As {@code replica prune} does. */
    void prune() {
        delete(points.stream().skip(1).toList());
    }

    private void delete(List<RecoveryPoint> expired) {
        if (expired.stream().anyMatch(point -> point.number() == pointsStored)) {
            throw new AssertionError("the newest recovery point has expired");
        }
        points.removeAll(expired);
        expired.forEach(point -> snapshots.remove(point.id()));
    }
}
