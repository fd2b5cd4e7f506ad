package safekit.replication.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The time that {@code rfsdiff} foretells from the last copy. */
class ResyncStatisticsTest {
    private static final long GIB = 1L << 30;

    private static ResyncStatistics done(long files, long bytes, double seconds) {
        return new ResyncStatistics(false, bytes, bytes, files, files, seconds);
    }

    @Test
    void a_small_copy_foretells_nothing() {
        assertThat(done(3, 10_000, 0.5).secondsFor(1, 2 * GIB)).isNegative();
        assertThat(ResyncStatistics.NONE.secondsFor(1, 2 * GIB)).isNegative();
    }

    @Test
    void twice_as_much_takes_twice_as_long() {
        assertThat(done(1, GIB, 11).secondsFor(2, 2 * GIB)).isBetween(21.9, 22.1);
    }

    @Test
    void many_small_files_do_not_make_a_large_one_seem_slow() {
        assertThat(done(20_000, 200_000, 10).secondsFor(1, 2 * GIB)).isBetween(10.0, 30.0);
    }
}
