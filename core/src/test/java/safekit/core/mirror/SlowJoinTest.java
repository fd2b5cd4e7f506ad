package safekit.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.core.mirror.SampleSettings.PULSE;

import org.junit.jupiter.api.Test;
import safekit.core.base.ModuleState;
import safekit.core.generation.Tuple;

/**
 * A busy node answers a join late. A copy that began and broke off then would cost the receiver
 * what {@code secondforce} has promised, and leave it with data that it cannot serve.
 */
class SlowJoinTest {
    private static final int TIMEOUT_PULSES = 15;
    private static final long SESSION = 77;

    private MirrorState sender = node(0, Phase.ALONE, ModuleState.ALONE);
    private MirrorState receiver = node(1, Phase.ASKING, ModuleState.WAIT);

    SlowJoinTest() {
        sender.tuple = sender.tuple.first(5);
        sender.session = SESSION;
        sender.reintegration = MirrorState.Reintegration.OPENED;
    }

    private static MirrorState node(int index, Phase phase, ModuleState role) {
        var settings =
                new SampleSettings(index).timeoutAfter(TIMEOUT_PULSES).withAddresses().build();
        MirrorState state = MirrorState.idle(settings, Tuple.empty(0));
        state.phase = phase;
        state.role = role;
        state.scripts = role;
        state.incarnation = 1;
        state.peerIncarnation = 1;
        state.streamUp = true;
        return state;
    }

    private static Beat beatOf(MirrorState state) {
        return new Move(state).beat(Verb.NONE, 0, 1, 0);
    }

    private void receiverHearsBegin() {
        var begin = new Control.Begin(SESSION, beatOf(sender));
        receiver = Mirror.step(receiver, new Event.ControlHeard(1, begin)).next();
    }

    private void receiverAsksFor(int pulses) {
        for (int pulse = 1; pulse <= pulses; pulse++) {
            sender =
                    Mirror.step(sender, new Event.BeatHeard(pulse * PULSE, 0, beatOf(receiver)))
                            .next();
        }
    }

    @Test
    void no_copy_begins_on_a_stream_that_the_receiver_has_closed_to_call_again() {
        receiver.streamUp = false;
        receiverHearsBegin();
        assertThat(receiver.phase).isEqualTo(Phase.ASKING);
        assertThat(receiver.tuple.consistent()).isTrue();
    }

    @Test
    void the_sender_waits_for_a_receiver_that_has_not_read_its_answer_yet() {
        receiverAsksFor(TIMEOUT_PULSES - 1);
        assertThat(sender.session).isEqualTo(SESSION);
    }

    @Test
    void the_sender_gives_up_after_the_timeout() {
        receiverAsksFor(TIMEOUT_PULSES + 1);
        assertThat(sender.session).isZero();
    }

    @Test
    void the_log_says_why_a_copy_broke_off() {
        receiverHearsBegin();
        assertThat(Mirror.step(receiver, new Event.StreamDown(2, "reset")).effects().toString())
                .contains("The copy from node1 broke off: the stream ended: reset");
    }
}
