package safekit.core.ha.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartOrderTest {
    private static StartOrder.Needs needs(String module, int delay, String... others) {
        return new StartOrder.Needs(module, List.of(others), Duration.ofSeconds(delay));
    }

    @Test
    void a_module_follows_what_it_checks_and_otherwise_its_boot_delay() {
        assertThat(
                        StartOrder.of(
                                List.of(
                                        needs("app", 0, "db", "elsewhere"),
                                        needs("cron", 30),
                                        needs("db", 60),
                                        needs("web", 0, "app"))))
                .containsExactly("db", "app", "web", "cron");
    }

    @Test
    void a_cycle_leaves_nothing_out() {
        assertThat(StartOrder.of(List.of(needs("a", 0, "b"), needs("b", 0, "a"))))
                .containsExactly("b", "a");
    }
}
