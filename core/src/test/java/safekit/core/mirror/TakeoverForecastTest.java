package safekit.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.core.mirror.SampleSettings.PULSE;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.base.ModuleState;
import safekit.core.generation.Tuple;

class TakeoverForecastTest {
    private static final int TIMEOUT_PULSES = 30;
    private static final long SESSION = 77;

    /** Regular turns are a little late, so they do not coincide with any deadline. */
    private static final long TURN = PULSE / 2 + 1_234_567;

    private final MirrorState primary = node(0, Phase.PRIMARY, ModuleState.PRIM);
    private MirrorState secondary = node(1, Phase.SECONDARY, ModuleState.SECOND);
    private final List<Long> claims = new ArrayList<>();
    private final List<Long> forecasts = new ArrayList<>();

    TakeoverForecastTest() {
        secondary.grant = true;
        step(new Event.BeatHeard(0, 0, new Move(primary).beat(Verb.NONE, 0, 1, SESSION)));
    }

    private static MirrorState node(int index, Phase phase, ModuleState role) {
        var settings = new SampleSettings(index).timeoutAfter(TIMEOUT_PULSES).build();
        MirrorState state = MirrorState.idle(settings, Tuple.empty(0).first(5).step3());
        state.phase = phase;
        state.role = role;
        state.scripts = role;
        state.incarnation = 1;
        state.peerIncarnation = 1;
        state.session = SESSION;
        state.streamUp = true;
        state.failover = true;
        Display.refresh(new Move(state));
        return state;
    }

    private static List<Beat> beats(Mirror.Step step) {
        return step.effects().stream()
                .filter(Effect.SendBeat.class::isInstance)
                .map(effect -> ((Effect.SendBeat) effect).beat())
                .toList();
    }

    private void step(Event event) {
        Mirror.Step step = Mirror.step(secondary, event);
        if (beats(step).stream().anyMatch(beat -> beat.verb() == Verb.CLAIM)) {
            claims.add(event.now());
        }
        if (TakeoverForecast.isImminent(secondary, step.next())) {
            forecasts.add(event.now());
        }
        secondary = step.next();
    }

    /** Turns as the module process does, and returns the time of the decision to take over. */
    private long turnUntilTakeover() {
        long now = 0;
        while (secondary.phase == Phase.SECONDARY && now < 2 * TIMEOUT_PULSES * PULSE) {
            now = Math.min(now + TURN, TakeoverForecast.nextDeadline(secondary));
            step(new Event.Turn(now));
        }
        assertThat(secondary.phase).isEqualTo(Phase.TAKING);
        return now;
    }

    @Test
    void the_failover_comes_exactly_one_timeout_after_the_first_claim() {
        long decided = turnUntilTakeover();
        assertThat(claims.getFirst()).isEqualTo(3 * PULSE);
        assertThat(decided).isEqualTo(claims.getFirst() + TIMEOUT_PULSES * PULSE);
    }

    @Test
    void a_failover_is_forecast_in_the_last_second_of_the_timeout() {
        long decided = turnUntilTakeover();
        assertThat(decided - forecasts.getFirst()).isBetween(1_000_000_000 - TURN, 1_000_000_000L);
    }

    @Test
    void an_expired_wait_is_no_deadline() {
        secondary.reservedUntil = (TIMEOUT_PULSES + 10) * PULSE;
        assertThat(turnUntilTakeover()).isGreaterThanOrEqualTo(secondary.reservedUntil);
    }

    @Test
    void the_secondary_learns_of_a_stop_before_the_stop_scripts_have_ended() {
        var stop = new Order(Command.stop, false, "called by heart", false, "");
        beats(Mirror.step(primary, new Event.Ordered(1, stop, 0)))
                .forEach(beat -> step(new Event.BeatHeard(2, 0, beat)));
        assertThat(forecasts).containsExactly(2L);
    }

    @Test
    void an_ordinary_heartbeat_forecasts_nothing() {
        step(new Event.BeatHeard(1, 0, new Move(primary).beat(Verb.NONE, 0, 1, SESSION)));
        assertThat(forecasts).isEmpty();
    }
}
