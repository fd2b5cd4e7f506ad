package safekit.replication.resync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BandwidthLimitTest {
    private long now = 1_000_000;

    @Test
    void a_copy_sends_what_the_limit_allows_within_a_tenth() {
        long limit = 2_000 << 10;
        var pace = new BandwidthLimit(limit, () -> now);
        long begun = now;
        long sent = 0;
        for (int i = 0; i < 200; i++) {
            now += pace.reserve(pace.chunkSize(1 << 20));
            sent += pace.chunkSize(1 << 20);
            now += TimeUnit.MILLISECONDS.toNanos(50);
        }
        double seconds = (now - begun) / 1e9;
        assertThat(sent / seconds).isBetween(0.9 * limit, 1.1 * limit);
    }

    @Test
    void a_copy_that_waited_for_something_else_does_not_catch_up() {
        var pace = new BandwidthLimit(1_000_000, () -> now);
        now += TimeUnit.SECONDS.toNanos(60);
        assertThat(pace.reserve(200_000)).isZero();
        assertThat(pace.reserve(1)).isEqualTo(TimeUnit.MILLISECONDS.toNanos(100));
    }

    @Test
    void without_a_limit_nothing_waits_and_pieces_are_large() {
        var pace = new BandwidthLimit(0, () -> now);
        assertThat(pace.reserve(1L << 40)).isZero();
        assertThat(pace.chunkSize(1 << 20)).isEqualTo(1 << 20);
    }

    @Test
    void a_slow_copy_sends_small_pieces() {
        assertThat(new BandwidthLimit(100_000, () -> now).chunkSize(1 << 20)).isEqualTo(64 << 10);
        assertThat(new BandwidthLimit(1_000_000, () -> now).chunkSize(1 << 20))
                .isEqualTo(3 * (64 << 10));
        assertThat(new BandwidthLimit(1_000_000, () -> now).chunkSize(4096)).isEqualTo(4096);
    }
}
