package safekit.sim.site;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.replica.PointRetention;
import safekit.core.replication.replica.RecoveryPoint;

/** The replica's node, with its store and the module that runs there after a promotion. */
final class Replica extends Server {
    /** The data of each recovery point, the newest first. */
    final LinkedHashMap<RecoveryPoint, Long> points = new LinkedHashMap<>();

    @Nullable Long promoted;
    boolean isReceiving = true;
    boolean isConfigured;
    boolean serves;
    boolean applicationRuns;
    boolean isFlushed;
    @Nullable PairNode feeding;

    /** The points that a failback has left. No administrator deletes them here. */
    final List<RecoveryPoint> demoted = new ArrayList<>();

    Replica(String name) {
        super(name);
        var _ = addPoint(0, 0, 1);
    }

    RecoveryPoint addPoint(long data, long now, long id) {
        var point = new RecoveryPoint(points.isEmpty() ? 1 : newest().number() + 1, now, id);
        points.putFirst(point, data);
        return point;
    }

    RecoveryPoint newest() {
        return points.firstEntry().getKey();
    }

    long dataOf(String time) {
        return points.entrySet().stream()
                .filter(each -> time.isEmpty() || each.getKey().time().equals(time))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    /** What the retention would delete after some weeks of hourly points. */
    List<RecoveryPoint> expiredLater() {
        var all = new ArrayList<RecoveryPoint>();
        for (int hour = 70; hour > 0; hour--) {
            all.add(new RecoveryPoint(newest().number() + hour, hour * 3_600_000L, hour));
        }
        all.addAll(demoted.reversed());
        return PointRetention.expired(all, 1, PointRetention.Space.LOW);
    }

    void stop() {
        serves = false;
        applicationRuns = false;
        feeding = null;
    }
}
