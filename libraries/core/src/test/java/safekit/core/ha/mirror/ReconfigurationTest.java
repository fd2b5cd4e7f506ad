package safekit.core.ha.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.GenerationComparison.Copy;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.script.RestartScope;
import safekit.core.ha.script.RestartScope.Use;

/** A primary gets other directories or services while its application runs. */
class ReconfigurationTest {
    private static final long MORE = 4711;
    private static final List<String> SERVICES = List.of("db", "web");
    private static final Use WEB = new Use("httpd", List.of("web"), "");

    private final TestPair pair = TestPair.paired(settings -> settings);
    private final TestNode node1 = pair.node1;

    private void stopSecondary() {
        pair.node2.command(Command.stop);
        pair.passUntil(() -> node1.phase() == Phase.ALONE && pair.node2.phase() == Phase.STOPPED);
    }

    private List<String> tasksOf(long directories, RestartScope scope) {
        int before = node1.effects(Effect.Run.class).size();
        node1.see(new Event.Reconfigured(node1.now(), directories, scope));
        return node1.effects(Effect.Run.class).stream()
                .skip(before)
                .map(run -> run.step() instanceof Task.Script(var call) ? call.shown() : "mount")
                .toList();
    }

    private List<String> tasksFor(Use... uses) {
        stopSecondary();
        return tasksOf(MORE, RestartScope.of(List.of(uses), SERVICES, SERVICES));
    }

    private TestNode returnWith(GenerationRecord generation) {
        var returned = new TestNode(pair.node2.state().settings(), generation);
        returned.connectTo(node1);
        node1.connectTo(returned);
        returned.start(Command.start, true, 9);
        pass(returned);
        return returned;
    }

    private void pass(TestNode returned) {
        for (int pulse = 0; pulse < 50; pulse++) {
            node1.pass(1);
            returned.pass(1);
        }
    }

    @Test
    void a_directory_that_nothing_uses_is_only_mounted() {
        assertThat(node1.state().acceptsOtherDirectories()).isFalse();
        assertThat(tasksFor()).containsExactly("mount");
        assertThat(node1.state().generation().directories()).isEqualTo(MORE);
        assertThat(node1.state().generation().logValid()).isFalse();
    }

    @Test
    void a_service_that_uses_it_is_stopped_during_the_mount() {
        assertThat(tasksFor(WEB))
                .containsExactly(
                        "stop_prim \"-Services web\"",
                        "stop_prim \"force -Services web\"",
                        "mount",
                        "start_prim \"-Services db, web\"");
    }

    @Test
    void so_is_a_container() {
        assertThat(tasksFor(new Use("sh", List.of(), "c1"), new Use("cat", List.of(), "c1")))
                .containsExactly(
                        "stop_prim \"-Containers c1\"",
                        "stop_prim \"force -Containers c1\"",
                        "mount",
                        "start_prim \"-Containers c1\"");
    }

    @Test
    void any_other_user_restarts_the_whole_application() {
        assertThat(tasksFor(WEB, new Use("java", List.of(), "")))
                .containsSubsequence("stop_prim", "mount", "start_prim");
    }

    @Test
    void only_the_primary_stops_a_removed_service_and_starts_an_added_one() {
        long same = node1.state().generation().directories();
        RestartScope scope = RestartScope.of(List.of(), SERVICES, List.of("db", "cache"));
        assertThat(tasksOf(same, scope))
                .containsExactly(
                        "stop_prim \"-Services web, cache\"",
                        "stop_prim \"force -Services web, cache\"",
                        "start_prim \"-Services db, cache\"");
        assertThat(tasksOf(same, RestartScope.NONE)).isEmpty();

        int before = pair.node2.effects(Effect.Run.class).size();
        pair.node2.see(new Event.Reconfigured(pair.node2.now(), same, scope));
        assertThat(pair.node2.effects(Effect.Run.class)).hasSize(before);
    }

    @Test
    void the_resync_waits_for_the_mount_and_compares_everything() {
        stopSecondary();
        node1.hold(effect -> effect instanceof Effect.Run run && run.step() instanceof Task.Mount);
        node1.see(new Event.Reconfigured(node1.now(), MORE, RestartScope.NONE));
        int copies = node1.effects(Effect.Copy.class).size();
        TestNode returned = returnWith(pair.node2.state().generation().configured(MORE));
        assertThat(returned.phase()).isEqualTo(Phase.WAITING);

        node1.release();
        pass(returned);
        assertThat(returned.phase()).isEqualTo(Phase.SECONDARY);
        assertThat(node1.effects(Effect.Copy.class).stream().skip(copies).map(Effect.Copy::plan))
                .containsExactly(Copy.EVERYTHING);
    }

    @Test
    void a_peer_that_has_missed_the_change_receives_nothing() {
        assertThat(tasksFor()).containsExactly("mount");
        TestNode returned = returnWith(pair.node2.state().generation());
        assertThat(returned.phase()).isEqualTo(Phase.STOPPED);
        assertThat(returned.effects(Effect.Receive.class)).isEmpty();
    }
}
