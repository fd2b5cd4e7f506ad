package safekit.core.imports;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static safekit.core.imports.Baseline.LEARNS_AFTER;
import static safekit.core.imports.Baseline.MISSES_AFTER;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import safekit.core.imports.Rehearsal.Item;

class BaselineTest {
    private static final Item DNS = new Item("udp", "53", "named.service");
    private static final Item WEB = new Item("tcp", "80", "web.service");
    private static final Baseline IMPORTED = new Baseline(List.of(DNS), Map.of());

    @Test
    void a_port_is_lost_when_it_stays_closed() {
        Baseline closed = IMPORTED.after(List.of(), List.of(), ZERO);
        assertThat(closed.lost(MISSES_AFTER.minusSeconds(1))).isEmpty();
        assertThat(closed.after(List.of(), List.of(), MISSES_AFTER).lost(MISSES_AFTER))
                .containsExactly(DNS);
        assertThat(closed.after(List.of(DNS), List.of(), MISSES_AFTER).lost(LEARNS_AFTER))
                .isEmpty();
    }

    @Test
    void a_later_service_joins_when_it_has_run_without_a_gap() {
        List<Item> open = List.of(DNS, WEB, new Item("tcp", "81", "session-1.scope"));
        Baseline seen = IMPORTED.after(open, List.of(), ZERO);
        assertThat(seen.after(open, List.of(), LEARNS_AFTER).ports()).containsExactly(DNS, WEB);
        assertThat(
                        seen.after(List.of(DNS), List.of(), MISSES_AFTER)
                                .after(open, List.of(), LEARNS_AFTER)
                                .ports())
                .containsExactly(DNS);
    }

    @Test
    void a_service_that_was_removed_or_has_another_port_leaves() {
        assertThat(IMPORTED.after(List.of(), List.of(DNS.unit()), ZERO).ports()).isEmpty();
        assertThat(
                        IMPORTED.after(List.of(new Item("udp", "54", DNS.unit())), List.of(), ZERO)
                                .ports())
                .isEmpty();
    }
}
