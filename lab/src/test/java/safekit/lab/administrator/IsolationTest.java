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
    void with_different_keys_an_application_that_is_restarted_may_go_on() {
        Isolation isolation = cutAndHealed(true);
        isolation.restartsOneOfTwo();
        assertThat(wrong(isolation, 300, 400)).isZero();
        assertThat(wrong(isolation, 300, 600)).isEqualTo(90);
        assertThat(wrong(isolation, 600, 700)).isEqualTo(100);
    }
}
