package safekit.core.diagnostics.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class JournalLinesTest {
    private static final Instant START = Instant.parse("2026-03-01T10:00:00.700Z");

    @Test
    void entries_before_the_start_are_left_out_in_any_time_zone() {
        List<String> lines =
                List.of(
                        "2026-03-01T10:59:59+0100 mail old: error",
                        "    its second line",
                        "2026-13-01T10:00:00Z no date",
                        "2026-03-01T05:00:00.123456-05:00 mail new: error",
                        "    its second line");
        assertThat(JournalLines.since(lines, START)).isEqualTo(lines.subList(3, 5));
    }

    @Test
    void a_log_without_times_has_nothing_that_is_known_to_be_new() {
        assertThat(JournalLines.since(List.of("Mar 01 10:00:05 mail x: error"), START)).isEmpty();
    }
}
