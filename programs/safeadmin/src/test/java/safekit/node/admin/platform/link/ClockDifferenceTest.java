package safekit.node.admin.platform.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.api.CommandFailed;

class ClockDifferenceTest {
    @ParameterizedTest
    @CsvSource({
        "-P200D, false, refused",
        "P200D, false, refused",
        "-PT2H, true, refused",
        "-PT2H, false, warned",
        "PT2H, true, warned",
        "-PT30S, true, accepted"
    })
    void a_clock_is_refused_only_where_it_does_harm(
            Duration offset, boolean replacesNode, String expected) {
        Instant here = Instant.parse("2026-12-30T12:00:00Z");
        var clock = new ClockDifference("node2", here, here.plus(offset));
        Throwable refusal = catchThrowable(() -> clock.requireTolerable(replacesNode));
        String tolerated = clock.isNoticeable() ? "warned" : "accepted";
        assertThat(refusal instanceof CommandFailed ? "refused" : tolerated).isEqualTo(expected);
        assertThat(clock.warning()).contains(offset.isNegative() ? "is behind" : "is ahead of");
    }
}
