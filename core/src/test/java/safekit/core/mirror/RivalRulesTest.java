package safekit.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.core.mirror.SampleSettings.PULSE;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.base.ModuleState;
import safekit.core.generation.Boot;
import safekit.core.generation.Standing;
import safekit.core.generation.Tuple;

/** Two nodes serve and refuse each other's heartbeats. node1 was the primary. */
class RivalRulesTest {

    /** One node that has served alone for a while. */
    private static final class Server {
        private final List<Effect> effects = new ArrayList<>();
        private MirrorState state;
        private long now;

        Server(int index, String name, String peer, Tuple tuple) {
            state = MirrorState.idle(settings(index, name, peer), tuple);
            state.phase = Phase.ALONE;
            state.role = ModuleState.ALONE;
            state.scripts = ModuleState.ALONE;
            state.addressed = true;
            state.anchorHolds = true;
            waits(20);
        }

        private void sees(Event event) {
            Mirror.Step step = Mirror.step(state, event);
            state = step.next();
            effects.addAll(step.effects());
        }

        Server waits(int pulses) {
            for (int turn = 0; turn < 2 * pulses; turn++) {
                now += PULSE / 2;
                sees(new Event.Turn(now));
            }
            return this;
        }

        Server refuses() {
            sees(new Event.BeatRefused(now, "the peer has another key"));
            return this;
        }

        Beat status() {
            return new Move(state.copy()).beat(Verb.NONE, 0, 0, 0);
        }

        boolean yieldsTo(Beat rival) {
            sees(new Event.RivalHeard(now, rival));
            return state.tuple.standing() == Standing.STALE;
        }
    }

    private static Settings settings(int index, String name, String peer) {
        return new SampleSettings(index).named(name, peer).withAddresses().build();
    }

    /** What node1 remembers when the two are a pair whose data has this id. */
    private static Tuple paired(long id) {
        return Tuple.empty(1).forced(id).step2("node2", Boot.CLEAN);
    }

    private static Server node1(Tuple tuple) {
        return new Server(0, "node1", "node2", tuple);
    }

    private static Server node2(String name) {
        Tuple tuple = Tuple.empty(1).step1(paired(100), "node1", Boot.CLEAN).takenOver(7);
        return new Server(1, name, "node1", tuple);
    }

    @Test
    void a_status_counts_only_while_heartbeats_are_refused() {
        Beat rival = node1(paired(100).minted(5)).status();
        assertThat(node2("node2").yieldsTo(rival)).isFalse();
        assertThat(node2("node2").refuses().yieldsTo(rival)).isTrue();
    }

    @Test
    void a_status_that_names_no_id_of_the_data_counts_for_nothing() {
        Beat stranger = node1(paired(200).minted(5)).status();
        assertThat(node2("node2").refuses().yieldsTo(stranger)).isFalse();
    }

    @Test
    void only_one_yields_although_their_clusters_give_them_other_names() {
        Server behind = node1(paired(100)).refuses();
        Server renamed = node2("beta").refuses();
        Beat ofBehind = behind.status();
        assertThat(behind.yieldsTo(renamed.status())).isTrue();
        assertThat(renamed.yieldsTo(ofBehind)).isFalse();
    }

    @Test
    void the_clients_are_drawn_back_after_a_rival_whose_status_was_lost() {
        Server winner = node1(paired(100).minted(5)).refuses().waits(1);
        assertThat(winner.effects).doesNotContain(new Effect.AnnounceAddresses());
        for (int pulse = 0; pulse < 30; pulse++) {
            winner.refuses().waits(1);
        }
        assertThat(winner.effects).containsOnlyOnce(new Effect.AnnounceAddresses());
    }
}
