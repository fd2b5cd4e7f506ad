package safekit.node.admin.platform.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.node.home.Home;

class SupervisedProcessTest {
    private static List<String> killedAfter(long millis, Duration timeout) {
        var home = new Home(Path.of("safe"), Path.of("var"));
        SupervisedProcess process = SupervisedProcess.dead(home.module("app"), 1);
        process.hung(millis, timeout);
        return process.death(137);
    }

    @Test
    void a_timeout_that_is_too_short_is_named_with_the_way_out() {
        assertThat(killedAfter(509, Duration.ofMillis(100)))
                .containsExactly(
                        "the process of the module did not answer for 509 ms and was killed",
                        "the heartbeat timeout of 100ms is too short for this machine. Write"
                                + " timeout=\"30s\" in userconfig.xml, then run safekit config -m app");
    }

    @Test
    void the_usual_timeout_is_not_blamed() {
        assertThat(killedAfter(15_009, Duration.ofSeconds(30)))
                .containsExactly(
                        "the process of the module did not answer for 15009 ms and was killed");
    }
}
