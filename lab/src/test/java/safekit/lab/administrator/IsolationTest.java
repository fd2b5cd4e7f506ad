package safekit.lab.administrator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.lab.observe.Watch.Served;

/** The nodes are cut off from 100 to 200, and need 10 to notice each other. */
class IsolationTest {
    private static long wrong(Isolation isolation, long from, long until) {
        var served = List.of(new Served("node1", 0, 1_000), new Served("node2", from, until));
        return isolation.longestOverlap(served, Duration.ofNanos(10)).toNanos();
    }

    private static Isolation cutAndHealed(boolean keysDiffer) {
        var isolation = new Isolation();
        isolation.apart(100);
        isolation.connected(200, keysDiffer);
        isolation.connected(500, false);
        return isolation;
    }

    @Test
    void two_may_serve_until_they_hear_each_other() {
        assertThat(wrong(cutAndHealed(false), 150, 210)).isZero();
        assertThat(wrong(cutAndHealed(false), 150, 300)).isEqualTo(90);
        assertThat(wrong(cutAndHealed(false), 50, 80)).isEqualTo(30);
    }

    @Test
    void with_different_keys_they_may_go_on_but_not_begin() {
        assertThat(wrong(cutAndHealed(true), 150, 510)).isZero();
        assertThat(wrong(cutAndHealed(true), 150, 600)).isEqualTo(90);
        assertThat(wrong(cutAndHealed(true), 300, 400)).isEqualTo(100);
    }

    @Test
    void with_different_keys_they_may_go_on_after_a_gap_but_not_after_a_stop() {
        var served =
                List.of(
                        new Served("node1", 0, 1_000),
                        new Served("node2", 150, 250),
                        new Served("node2", 300, 400));
        Isolation isolation = cutAndHealed(true);
        assertThat(isolation.longestOverlap(served, Duration.ofNanos(10))).isZero();
        isolation.endsRole(240);
        assertThat(isolation.longestOverlap(served, Duration.ofNanos(10)).toNanos()).isEqualTo(100);
    }
}
