package safekit.core.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The points are given by their hours, and numbered from 1 in the order in which they came. */
class PointTimesTest {
    private static final long HOUR = 3_600_000;

    private static List<RecoveryPoint> points(String hours) {
        var points = new ArrayList<RecoveryPoint>();
        for (String each : hours.split(" ", -1)) {
            points.addFirst(new RecoveryPoint(points.size() + 1L, Long.parseLong(each) * HOUR, 0));
        }
        return points;
    }

    @ParameterizedTest
    @CsvSource({"10 12 14, 2", "10 12 14 1 2 16, 2", "10 900 12 14, 3", "10 12 14 12 14, 4"})
    void a_typed_time_never_means_a_misdated_later_point(String hours, long number) {
        assertThat(PointTimes.upTo(13 * HOUR, points(hours), RecoveryPoint::epochMillis))
                .map(RecoveryPoint::number)
                .contains(number);
    }

    @ParameterizedTest
    @CsvSource({"10 12 14 16, 1 2", "10 11 12, 1 2", "10 14 1 2 16, 1", "10 900 12 14, 1 3"})
    void pruning_spares_later_points_with_early_dates(String hours, String numbers) {
        assertThat(PointTimes.before(13 * HOUR, points(hours), 20 * HOUR))
                .extracting(each -> "" + each.number())
                .containsExactly(numbers.split(" "));
    }
}
