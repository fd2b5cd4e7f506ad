package safekit.replication.secondary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.replication.settings.ResyncSize;
import safekit.replication.settings.ResyncStatistics;

class VerificationProgressTest {
    private static final ResyncSize TOTAL = new ResyncSize(true, true, 4, 4 << 20, "");

    @Test
    void each_verification_counts_from_zero() {
        var found = new VerificationResults();
        long first = found.begin(false);
        found.compared(1, 1 << 20);
        assertThat(found.progress(ResyncSize.UNKNOWN).percent()).isEqualTo(-1);
        assertThat(found.progress(TOTAL).percent()).isEqualTo(25);
        found.done(first, 4, 4 << 20, "");
        assertThat(found.view(0).files()).isEqualTo(4);
        assertThat(found.begin(false)).isPositive();
        assertThat(found.progress(TOTAL).percent()).isZero();
    }

    @Test
    void the_time_left_follows_from_the_speed_so_far() {
        assertThat(new ResyncStatistics(true, 1 << 20, 4 << 20, 1, 4, 10).secondsLeft())
                .isEqualTo(30);
        assertThat(new ResyncStatistics(true, 0, 4 << 20, 0, 4, 10).secondsLeft()).isEqualTo(-1);
        assertThat(new ResyncStatistics(true, 1 << 20, -1, 1, -1, 10).secondsLeft()).isEqualTo(-1);
    }

    @Test
    void only_a_slow_verification_gives_way_to_a_backup() {
        var slow = new VerificationResults();
        slow.begin(true);
        assertThat(slow.blocksFreeze()).isFalse();
        assertThat(slow.view(0).problem()).isNotEmpty();
        slow.begin(false);
        assertThat(slow.blocksFreeze()).isTrue();
    }
}
