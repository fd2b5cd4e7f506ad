package safekit.core.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WallClockTest {
    private static long[] times(String text) {
        return Stream.of(text.split(" ")).mapToLong(Long::parseLong).toArray();
    }

    @ParameterizedTest
    @CsvSource({
        "10 20 20 900, 10 20 20 900",
        "110 120 930 140, 110 120 130 140",
        "100 110 120 30 40 150, 100 110 120 130 140 150",
        "110 120 130 40 50, 110 120 130 130 140",
        "910 920 130 140 150, 120 130 130 140 150"
    })
    void times_of_a_wrong_clock_are_moved_to_their_neighbors(String claimed, String real) {
        assertThat(WallClock.corrected(times(claimed))).containsExactly(times(real));
    }

    @Test
    void an_interval_that_began_in_the_future_has_passed() {
        Duration month = Duration.ofDays(30);
        long day = Duration.ofDays(1).toMillis();
        assertThat(WallClock.hasPassed(month, 0, 29 * day)).isFalse();
        assertThat(WallClock.hasPassed(month, 0, 30 * day)).isTrue();
        assertThat(WallClock.hasPassed(month, 60_000, 0)).isFalse();
        assertThat(WallClock.hasPassed(month, 20 * day, 0)).isTrue();
    }
}
