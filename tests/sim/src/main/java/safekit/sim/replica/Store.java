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
import safekit.core.replication.replica.FeedKind;
import safekit.core.replication.replica.PointName;
import safekit.core.replication.replica.PointRetention;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaLog;
import safekit.sim.chance.Draw;

/** A replica or a history, with its working copy and its recovery points. */
final class Store {
    private static final long NAME_MILLIS = 180_000;

    /** Frames still arrive after their sender has died, until another one connects. */
    static final class Connection {
        final Queue<Runnable> frames = new ArrayDeque<>();
        boolean isOpen = true;
    }

    final FeedKind kind;
    boolean isOn = true;
    long pointsStored;
    long pointsSkipped;
    int fullComparisons;

    private final Set<Rule> rules;
    private final List<RecoveryPoint> points = new ArrayList<>();
    private final List<PointName> names = new ArrayList<>();
    private final Map<Long, long[]> snapshots = new HashMap<>();
    private long[] work = new long[Node.EXTENTS];
    private @Nullable Node lastSource;
    private Connection connection = new Connection();

    Store(FeedKind kind, Set<Rule> rules) {
        this.kind = kind;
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

    void addPoint(long id, long epochMillis, List<long[]> expected) {
        if (!isAmong(work, expected)) {
            throw new AssertionError(
                    "a recovery point differs from its primary in extent "
                            + Arrays.mismatch(work, expected.getLast()));
        }
        points.addFirst(new RecoveryPoint(++pointsStored, epochMillis, id));
        snapshots.put(id, work.clone());
    }

    void skipPoint(List<long[]> expected) {
        if (!isAmong(snapshots.get(points.getFirst().id()), expected)) {
            throw new AssertionError("a point is skipped although the newest one is outdated");
        }
        pointsSkipped++;
    }

    private static boolean isAmong(long @Nullable [] state, List<long[]> states) {
        return states.stream().anyMatch(each -> Arrays.equals(state, each));
    }

    /** Null if the point is gone or out of reach. */
    long @Nullable [] read(long id) {
        return isOn ? snapshots.get(id) : null;
    }

    long anyPoint(Draw chance) {
        return points.isEmpty() ? ReplicaLog.NONE : points.get(chance.below(points.size())).id();
    }

    void name(long id, long now) {
        for (RecoveryPoint point : points) {
            if (point.id() == id) {
                names.add(new PointName("at-" + now, point.number(), now + NAME_MILLIS));
            }
        }
    }

    void expireNames(long now) {
        names.removeIf(name -> name.hasExpired(points, now));
    }

    private boolean isNamed(RecoveryPoint point) {
        return names.stream().anyMatch(name -> name.number() == point.number());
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

    /** As {@code replica prune} and {@code point delete --before} do. */
    void prune() {
        delete(points.stream().skip(1).toList());
    }

    private void delete(List<RecoveryPoint> unwanted) {
        List<RecoveryPoint> expired =
                unwanted.stream()
                        .filter(point -> !(rules.contains(Rule.SPARE_NAMED) && isNamed(point)))
                        .toList();
        if (expired.stream().anyMatch(this::isNamed)) {
            throw new AssertionError("a named recovery point has expired");
        }
        if (expired.stream().anyMatch(point -> point.number() == pointsStored)) {
            throw new AssertionError("the newest recovery point has expired");
        }
        points.removeAll(expired);
        expired.forEach(point -> snapshots.remove(point.id()));
    }
}
