package safekit.core.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.replication.replica.PointRetention.Space;

class PointRetentionTest {
    private static final long HOUR = 3_600_000;

    private final List<RecoveryPoint> points = new ArrayList<>();
    private long now;
    private long count;

    private void receive(long millis, Space space) {
        for (long end = now + millis; now < end; now += 5000) {
            points.addFirst(new RecoveryPoint(++count, now, count));
            if (now % 60_000 == 0) {
                points.removeAll(PointRetention.expired(points, 48, space));
            }
        }
    }

    private long gapAt(long age) {
        return now
                - age
                - points.stream()
                        .filter(each -> each.epochMillis() <= now - age)
                        .findFirst()
                        .orElseThrow()
                        .epochMillis();
    }

    @Test
    void the_history_thins_out_with_its_age() {
        receive(60 * HOUR, Space.AMPLE);
        assertThat(points).hasSizeLessThan(170);
        assertThat(gapAt(290_000)).isLessThanOrEqualTo(5000);
        assertThat(gapAt(HOUR / 2)).isLessThanOrEqualTo(60_000);
        assertThat(gapAt(4 * HOUR)).isLessThanOrEqualTo(HOUR / 4);
        assertThat(gapAt(48 * HOUR)).isLessThanOrEqualTo(HOUR);
    }

    @Test
    void an_outage_or_a_wrong_clock_keeps_the_points_before_it() {
        receive(10 * HOUR, Space.AMPLE);
        List<RecoveryPoint> ends = List.of(points.getFirst(), points.getLast());
        now += 10_000 * HOUR;
        receive(HOUR, Space.AMPLE);
        assertThat(points).containsAll(ends);
    }

    @Test
    void lack_of_space_leaves_the_last_day() {
        receive(50 * HOUR, Space.AMPLE);
        receive(HOUR, Space.FULL);
        assertThat(now - points.getLast().epochMillis()).isBetween(24 * HOUR, 26 * HOUR);
    }

    @Test
    void the_name_of_a_stored_point_stays_readable() {
        RecoveryPoint point = RecoveryPoint.parse("7-1798985131200-00000000000000ff").orElseThrow();
        assertThat(point).isEqualTo(new RecoveryPoint(7, 1798985131200L, 255));
        assertThat(point.time()).isEqualTo("2027-01-03T14:05:31.200Z");
        assertThat(RecoveryPoint.parse(point.directoryName())).contains(point);
    }

    @Test
    void hours_that_come_twice_do_not_displace_each_other() {
        receive(10 * HOUR, Space.AMPLE);
        now = 5 * HOUR;
        receive(5 * HOUR, Space.AMPLE);
        assertThat(points).filteredOn(each -> each.epochMillis() == 7 * HOUR - 5000).hasSize(2);
    }
}
