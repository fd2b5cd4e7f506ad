package safekit.node.admin.warden;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.generation.Standing;
import safekit.core.generation.Tuple;
import safekit.core.mirror.Beat;
import safekit.core.mirror.Phase;
import safekit.core.mirror.Verb;
import safekit.node.fixture.HeardBeats;
import safekit.node.fixture.TestHome;
import safekit.node.heartbeat.Heartbeats;
import safekit.node.setup.ModuleSetup;
import safekit.node.store.TupleFile;

/** safeadmin stands in on real heartbeat ports. The peer only sends and receives heartbeats. */
final class ModuleWardenTest {
    private static final long DEAD = 5L << 16;

    @TempDir Path directory;

    private final HeardBeats all = new HeardBeats();

    private ModuleSetup own;
    private ModuleSetup peer;

    @BeforeEach
    void configure() throws Exception {
        own = setup("node1");
        peer = setup("node2");
    }

    private ModuleSetup setup(String name) throws Exception {
        var home = new TestHome(directory.resolve(name), 20, "", "");
        return ModuleSetup.read(home.module, 1, name);
    }

    @Test
    void tells_the_peer_each_pulse_that_no_process_runs_and_again_after_a_restart()
            throws Exception {
        var told = new ArrayList<Beat>();
        try (var _ = heartbeats()) {
            for (int restart = 0; restart < 3; restart++) {
                ModuleWarden warden = ModuleWarden.start(own, DEAD, true, 0);
                Beat beat = await(each -> true);
                told.add(beat);
                assertThat(beat.standIn()).isTrue();
                assertThat(beat.dead()).isEqualTo(DEAD | 0xffff);
                assertThat(beat.state().toString()).isEqualTo("STOP NotReady");
                warden.stop();
                all.heard.drainTo(told);
            }
            // Heartbeats with an earlier number count as old, so the peer would hear nobody.
            var numbers = told.stream().collect(groupingBy(Beat::sequence, counting()));
            assertThat(numbers.values())
                    .allMatch(times -> times <= own.routes().size(), "said once on each lan");
            assertThat(all.refused).isEmpty();
        }
    }

    @Test
    void answers_a_question_reserves_the_decision_and_gives_way_durably() throws Exception {
        Tuple alone = Tuple.empty(0).first(77);
        try (var file = TupleFile.open(own.home().tupleSlots(), alone)) {
            assertThat(file.tuple().standing()).isEqualTo(Standing.SOLE);
        }
        try (var heartbeats = heartbeats()) {
            ModuleWarden warden = ModuleWarden.start(own, DEAD, true, 0);
            assertThat(warden.reservedNanos()).isZero();
            Tuple ahead = alone.minted(78);
            heartbeats.send(ask(ahead));
            Beat answer = await(each -> each.verb() == Verb.ANSWER);
            assertThat(answer.nonce()).isEqualTo(4711);
            assertThat(answer.tuple().standing()).isEqualTo(Standing.STALE);
            assertThat(warden.reservedNanos()).isPositive();
            warden.stop();
        }
        try (var file = TupleFile.open(own.home().tupleSlots(), alone)) {
            assertThat(file.tuple()).isEqualTo(alone.stale());
        }
    }

    private Heartbeats heartbeats() throws Exception {
        return Heartbeats.open(peer.identity(), peer.key(), peer.routes(), 0, all);
    }

    private Beat await(Predicate<Beat> wanted) throws InterruptedException {
        Beat beat = all.heard.poll(10, TimeUnit.SECONDS);
        while (beat != null && !wanted.test(beat)) {
            beat = all.heard.poll(10, TimeUnit.SECONDS);
        }
        if (beat == null) {
            throw new AssertionError("no such beat came");
        }
        return beat;
    }

    private static Beat ask(Tuple tuple) {
        var shown = new DisplayState(ModuleState.WAIT, Substate.Transient);
        return HeardBeats.beat(1, 9L << 16, 1, Phase.ASKING, shown, false, tuple, Verb.ASK, 4711);
    }
}
