package safekit.core.ha.farm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Liveness and replay protection between two nodes. */
class MembershipTest {
    private static final long PULSE = 100;
    private static final long INITIAL_COUNTER = 1L << 40;

    private long now;
    private final Node one = new Node(0, INITIAL_COUNTER);
    private final Node two = new Node(1, INITIAL_COUNTER);

    /** One process, and all pulses that it has sent. */
    private final class Node {
        private final List<Pulse> sent = new ArrayList<>();
        private Membership machine;

        Node(int self, long counter) {
            machine =
                    new Membership(
                            new Membership.Settings(self, 2, PULSE, 20, 10, false), counter, now);
        }

        void step(Membership.Event event) {
            for (Membership.Effect effect : machine.step(event)) {
                if (effect instanceof Membership.Effect.Send(Pulse pulse)) {
                    sent.add(pulse);
                }
            }
        }

        void receiveFrom(Node other, int from) {
            List.copyOf(other.sent.subList(from, other.sent.size()))
                    .forEach(pulse -> step(new Membership.Event.PulseReceived(pulse)));
        }
    }

    private void runPulses(int pulses) {
        for (int i = 0; i < pulses; i++) {
            now += PULSE;
            int sentByOne = one.sent.size();
            int sentByTwo = two.sent.size();
            one.step(new Membership.Event.Tick(now));
            two.step(new Membership.Event.Tick(now));
            one.receiveFrom(two, sentByTwo);
            two.receiveFrom(one, sentByOne);
        }
    }

    @Test
    void connected_nodes_are_alive_and_the_first_leads() {
        runPulses(30);
        assertThat(one.machine.alive()).isEqualTo(3);
        assertThat(two.machine.alive()).isEqualTo(3);
        assertThat(one.machine.isLeader()).isTrue();
        assertThat(two.machine.view()).isEqualTo(one.machine.view());
    }

    @Test
    void replayed_pulses_do_not_revive_a_node_for_a_new_process() {
        runPulses(100);
        var restarted = new Node(0, 2 * INITIAL_COUNTER);
        for (Pulse pulse : two.sent) {
            now += PULSE / 2;
            restarted.step(new Membership.Event.Tick(now));
            restarted.step(new Membership.Event.PulseReceived(pulse));
            assertThat(restarted.machine.alive(1)).isFalse();
        }
    }

    @Test
    void old_counter_is_not_recent() {
        runPulses(100);
        long counter = two.machine.counter();
        assertThat(one.machine.isRecent(1, counter)).isTrue();
        assertThat(one.machine.isRecent(1, counter - 5)).isTrue();
        assertThat(one.machine.isRecent(1, counter - 30)).isFalse();
        for (int i = 0; i < 40; i++) {
            now += PULSE;
            one.step(new Membership.Event.Tick(now));
        }
        assertThat(one.machine.isRecent(1, counter)).isFalse();
    }

    @Test
    void node_rejoins_after_its_clock_was_set_back() {
        runPulses(100);
        var restarted = new Node(0, 5);
        for (int i = 0; i < 40; i++) {
            now += PULSE;
            restarted.step(new Membership.Event.Tick(now));
            restarted.step(new Membership.Event.PulseReceived(two.sent.getLast()));
            assertThat(restarted.machine.alive(1)).as("who does not hear this process").isFalse();
        }
        one.machine = restarted.machine;
        runPulses(5);
        assertThat(one.machine.alive(1)).isTrue();
        assertThat(two.machine.alive(0)).isTrue();
    }
}
