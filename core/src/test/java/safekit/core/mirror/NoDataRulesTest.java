package safekit.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.core.mirror.SampleSettings.PULSE;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.generation.Tuple;

/** Two nodes without replicated directories, whose messages cross each other. */
class NoDataRulesTest {

    /** One module whose scripts and syncs end at once. */
    private static final class Node {
        private MirrorState state;
        private final List<Beat> sent = new ArrayList<>();
        private long now;

        Node(int index) {
            Tuple nothing = Tuple.empty(0);
            state = MirrorState.idle(settings(index), nothing);
            Order start = Order.by("root", Command.start);
            happens(new Event.Started(0, 1 << 16, nothing, 7, true, false, true, 0, start));
        }

        private static Settings settings(int index) {
            return new SampleSettings(index).withoutData().build();
        }

        void happens(Event event) {
            var events = new ArrayDeque<>(List.of(event));
            while (!events.isEmpty()) {
                Mirror.Step step = Mirror.step(state, events.remove());
                state = step.next();
                for (Effect effect : step.effects()) {
                    switch (effect) {
                        case Effect.SendBeat(Beat beat) -> sent.add(beat);
                        case Effect.Run(long task, Task _) ->
                                events.add(new Event.TaskEnded(now, task, true, ""));
                        case Effect.Settle(long token) -> events.add(new Event.Settled(now, token));
                        default -> {}
                    }
                }
            }
        }

        void hears(Beat beat) {
            happens(new Event.BeatHeard(now, 0, beat));
        }

        Beat asks() {
            now += PULSE;
            happens(new Event.Turn(now));
            return said(Verb.ASK);
        }

        Beat said(Verb verb) {
            assertThat(sent.getLast().verb()).isEqualTo(verb);
            return sent.getLast();
        }
    }

    /**
     * A node that a failover rule holds lets its peer serve, and must not serve too because of an
     * old answer.
     */
    @Test
    void who_let_the_peer_serve_does_not_serve_by_an_answer_to_an_older_question() {
        var held = new Node(0);
        var other = new Node(1);
        held.happens(new Event.WaitRule(0, "interface_failure"));
        Beat older = held.asks();
        held.hears(other.asks());
        Beat letsServe = held.said(Verb.ANSWER);
        other.hears(older);
        held.happens(new Event.WaitRule(held.now, ""));
        held.hears(other.said(Verb.ANSWER));
        other.hears(letsServe);
        assertThat(other.state.phase()).isEqualTo(Phase.ALONE);
        assertThat(held.state.phase()).isEqualTo(Phase.ASKING);
    }
}
