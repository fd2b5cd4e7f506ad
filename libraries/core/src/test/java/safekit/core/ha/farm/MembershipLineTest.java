package safekit.core.ha.farm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Three nodes in a line: the first and the last communicate only through the middle one. */
class MembershipLineTest {
    private static final long PULSE = 100;
    private static final int COUNT = 3;

    private final List<Membership> nodes =
            IntStream.range(0, COUNT)
                    .mapToObj(self ->
                            new Membership(
                                    new Membership.Settings(self, COUNT, PULSE, 8, 5, true), 1, 0))
                    .toList();
    private boolean lastConnected = true;
    private long now;

    private void runPulses(int pulses) {
        for (int i = 0; i < pulses; i++) {
            now += PULSE;
            var sent = new ArrayList<Pulse>();
            for (Membership node : nodes) {
                step(node, new Membership.Event.Tick(now), sent);
            }
            for (Pulse pulse : sent) {
                int from = pulse.from();
                for (int to = 0; to < COUNT; to++) {
                    boolean adjacent = Math.abs(to - from) == 1;
                    if (adjacent && (lastConnected || Math.max(to, from) < COUNT - 1)) {
                        step(
                                nodes.get(to),
                                new Membership.Event.PulseReceived(pulse),
                                new ArrayList<>());
                    }
                }
            }
        }
    }

    private static void step(Membership node, Membership.Event event, List<Pulse> sent) {
        for (Membership.Effect effect : node.step(event)) {
            switch (effect) {
                case Membership.Effect.Send(Pulse pulse) -> sent.add(pulse);
                case Membership.Effect.Install(View view) ->
                        step(node, new Membership.Event.Installed(view.number()), sent);
            }
        }
    }

    @Test
    void partitioned_node_rejoins_despite_its_higher_view_number() {
        nodes.forEach(node -> step(node, new Membership.Event.Open(true), new ArrayList<>()));
        runPulses(40);
        lastConnected = false;
        runPulses(40);
        Membership last = nodes.getLast();
        for (int i = 0; i < 20; i++) {
            step(last, new Membership.Event.Open(i % 2 == 1), new ArrayList<>());
            runPulses(5);
        }
        assertThat(last.view().number()).isGreaterThan(nodes.getFirst().view().number() + 10);
        lastConnected = true;
        runPulses(40);
        View view = nodes.getFirst().view();
        assertThat(view.members()).isEqualTo(7);
        assertThat(nodes).extracting(Membership::view).containsOnly(view);
    }
}
