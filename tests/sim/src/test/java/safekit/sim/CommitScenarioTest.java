package safekit.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.Phase;
import safekit.sim.disk.DataRule;

/**
 * With {@code commit="sync"}, a write is answered that never reaches the secondary, and then the
 * primary loses power. That loss is allowed, unless an fsync or a drain has returned in between.
 */
@Tag("extended")
class CommitScenarioTest {
    private static final int TIMINGS = 40;

    @Test
    void an_fsync_waits_for_the_secondary() {
        isNeeded(DataRule.FSYNC_AWAITS_SECONDARY, primary -> primary.data.fsync());
    }

    @Test
    void a_stop_waits_for_the_secondary() {
        isNeeded(DataRule.DRAIN_AWAITS_SECONDARY, primary -> primary.command(Command.stop));
    }

    @Test
    void a_stop_keeps_the_changes_that_cannot_reach_the_secondary() {
        for (long seed = 0; seed < TIMINGS; seed++) {
            Scenario play = Scenario.commitSync(seed, List.of());
            Host primary = play.prim();
            play.cutStream();
            int before = primary.data.memory(0);
            primary.data.write(0);
            play.until(() -> primary.data.memory(0) != before);
            int written = primary.data.memory(0);
            primary.command(Command.stop);
            play.pass(play.timeouts(5));
            play.start(primary, Command.start);
            play.until(() -> play.host(0).serving() || play.host(1).serving());
            Host serving = play.host(play.host(0).serving() ? 0 : 1);
            // Later writes have higher numbers.
            assertThat(serving.data.memory(0)).as(play::traced).isGreaterThanOrEqualTo(written);
        }
    }

    private static void isNeeded(DataRule rule, Consumer<Host> call) {
        assertThat(violations(List.of(), call)).isEmpty();
        assertThat(violations(List.of(rule), call)).anyMatch(text -> text.startsWith("D1"));
    }

    private static List<String> violations(List<DataRule> removed, Consumer<Host> call) {
        return LongStream.range(0, TIMINGS)
                .mapToObj(seed -> play(Scenario.commitSync(seed, removed), call))
                .filter(violation -> !violation.isEmpty())
                .toList();
    }

    private static String play(Scenario play, Consumer<Host> call) {
        play.cutStream();
        play.prim().data.write(0);
        play.pass(play.pulses(1) / 4);
        call.accept(play.prim());
        play.pass(play.pulses(2));
        play.prim().powerOff();
        play.until(() -> play.second().phase() == Phase.ALONE);
        return play.end();
    }
}
