package safekit.node.admin.platform.proxy;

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
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.Standing;
import safekit.core.ha.mirror.Heartbeat;
import safekit.core.ha.mirror.HeartbeatMessageType;
import safekit.core.ha.mirror.Phase;
import safekit.node.fixture.ReceivedHeartbeats;
import safekit.node.fixture.TestHome;
import safekit.node.heartbeat.Heartbeats;
import safekit.node.setup.ModuleSetup;
import safekit.node.store.GenerationFile;

/** safeadmin stands in on real heartbeat ports. The peer only sends and receives heartbeats. */
final class ModuleProxyTest {
    private static final long DEAD = 5L << 16;

    @TempDir Path directory;

    private final ReceivedHeartbeats all = new ReceivedHeartbeats();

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
        var told = new ArrayList<Heartbeat>();
        try (var _ = heartbeats()) {
            for (int restart = 0; restart < 3; restart++) {
                ModuleProxy warden = ModuleProxy.start(own, DEAD, true, 0);
                Heartbeat heartbeat = await(each -> true);
                told.add(heartbeat);
                assertThat(heartbeat.fromProxy()).isTrue();
                assertThat(heartbeat.dead()).isEqualTo(DEAD | 0xffff);
                assertThat(heartbeat.state().toString()).isEqualTo("STOP NotReady");
                warden.stop();
                all.heard.drainTo(told);
            }
            // Heartbeats with an earlier number count as old, so the peer would hear nobody.
            var numbers = told.stream().collect(groupingBy(Heartbeat::sequence, counting()));
            assertThat(numbers.values())
                    .allMatch(times -> times <= own.routes().size(), "said once on each lan");
            assertThat(all.refused).isEmpty();
        }
    }

    @Test
    void answers_a_question_reserves_the_decision_and_gives_way_durably() throws Exception {
        GenerationRecord alone = GenerationRecord.empty(0).first(77);
        try (var file = GenerationFile.open(own.home().generationSlots(), alone)) {
            assertThat(file.generation().standing()).isEqualTo(Standing.SOLE);
        }
        try (var heartbeats = heartbeats()) {
            ModuleProxy warden = ModuleProxy.start(own, DEAD, true, 0);
            assertThat(warden.reservedNanos()).isZero();
            GenerationRecord ahead = alone.withNewId(78);
            heartbeats.send(ask(ahead));
            Heartbeat answer = await(each -> each.messageType() == HeartbeatMessageType.ANSWER);
            assertThat(answer.nonce()).isEqualTo(4711);
            assertThat(answer.generation().standing()).isEqualTo(Standing.STALE);
            assertThat(warden.reservedNanos()).isPositive();
            warden.stop();
        }
        try (var file = GenerationFile.open(own.home().generationSlots(), alone)) {
            assertThat(file.generation()).isEqualTo(alone.stale());
        }
    }

    private Heartbeats heartbeats() throws Exception {
        return Heartbeats.open(peer.identity(), peer.key(), peer.routes(), 0, all);
    }

    private Heartbeat await(Predicate<Heartbeat> wanted) throws InterruptedException {
        Heartbeat heartbeat = all.heard.poll(120, TimeUnit.SECONDS);
        while (heartbeat != null && !wanted.test(heartbeat)) {
            heartbeat = all.heard.poll(120, TimeUnit.SECONDS);
        }
        if (heartbeat == null) {
            throw new AssertionError("no such beat came");
        }
        return heartbeat;
    }

    private static Heartbeat ask(GenerationRecord generation) {
        var shown = new DisplayState(ModuleState.WAIT, Substate.Transient);
        return ReceivedHeartbeats.heartbeat(
                1,
                9L << 16,
                1,
                Phase.WAITING,
                shown,
                false,
                generation,
                HeartbeatMessageType.ASK,
                4711);
    }
}
