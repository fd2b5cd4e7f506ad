package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SupervisionTest {
    @TempDir Path directory;
    private TestNode node;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory);
        node.configureMirror("10000");
        node.events.clear();
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void a_module_starts_with_what_it_must_know_and_stops_in_order() throws IOException {
        TestNode.ok(node.run("prim", "module=mirror", "fullsync=on", "user=admin@10.0.0.1"));
        TestNode.ok(node.run("waitstate", "module=mirror", "state=ALONE"));
        assertThat(node.starts())
                .matches(
                        "started with \\[incarnation=\\d+, receiver=1, reserved=5, failover=on,"
                                + " command=prim, fullsync=1, author=called by admin@10.0.0.1,"
                                + " counted=0, since=0, discard=0, atonce=0, id=1, node=node1\\]\n");
        assertThat(node.run("state", "module=mirror").out()).isEqualTo("ALONE Ready\n");
        var word = node.run("state", "module=mirror", "quiet=on");
        assertThat(word.out()).isEqualTo("ALONE\n");
        assertThat(word.code()).isEqualTo(2);
        DaemonTest.refused(node.run("deconfig", "module=mirror"), "is running: stop it first");
        DaemonTest.refused(node.run("cluster deconfig"), "modules are running: mirror");
        assertThat(node.run("restart", "module=mirror", "identity=tcpcheck").out())
                .isEqualTo("ordered [restart, 0, 1, called by tcpcheck, 0]\n");
        node.run("stop", "module=mirror");
        TestNode.ok(node.run("waitstop", "module=mirror"));
        TestNode.await("stand in", () -> node.events.size() == 2);
        assertThat(node.events).containsExactly("end", "begin");
        assertThat(node.run("state", "module=mirror", "quiet=on").code()).isZero();
        assertThat(node.run("state", "module=none", "quiet=on").code()).isEqualTo(255);
    }

    @Test
    void a_dead_module_is_cleaned_up_and_restarts() throws IOException {
        start();
        assertThat(node.run("set", "module=mirror", "resource=a.b", "value=x").code()).isZero();
        dies("die");
        assertThat(node.events).containsExactly("end", "clean", "begin", "end");
        assertThat(node.starts().lines().skip(1))
                .singleElement()
                .asString()
                .contains("command=start, fullsync=0, author=called automatically, counted=1");
    }

    @Test
    void config_waits_for_a_process_that_does_not_answer_yet() throws IOException {
        start();
        node.run("set", "module=mirror", "resource=a.b", "value=die");
        TestNode.await(
                "restart", () -> node.events.equals(List.of("end", "clean", "begin", "end")));
        TestNode.ok(node.run("config", "module=mirror"));
        assertThat(node.starts()).contains("told [config]");
    }

    @Test
    void a_module_that_is_stopped_while_it_is_cleaned_up_after_does_not_restart()
            throws IOException {
        var cleaned = new CountDownLatch(1);
        node.cleaning = () -> held(cleaned);
        start();
        node.run("set", "module=mirror", "resource=a.b", "value=die");
        TestNode.await("cleaning", () -> node.events.contains("clean"));
        assertThat(node.run("state", "module=mirror").out()).isEqualTo("WAIT Transient\n");
        DaemonTest.refused(node.run("start", "module=mirror"), "");
        TestNode.ok(node.run("stop", "module=mirror"));
        cleaned.countDown();
        TestNode.await("stop", () -> node.isState("STOP NotReady"));
        assertThat(node.events).containsExactly("end", "clean", "begin");
        assertThat(node.home.module("mirror").userVar().resolve("process")).doesNotExist();
    }

    @Test
    void a_module_that_dies_while_it_stops_stays_stopped() throws IOException {
        start();
        TestNode.ok(node.run("set", "module=mirror", "resource=a.b", "value=linger"));
        TestNode.ok(node.run("stop", "module=mirror"));
        node.run("set", "module=mirror", "resource=a.b", "value=die");
        TestNode.await("stop", () -> node.isState("STOP NotReady"));
        assertThat(node.events).containsExactly("end", "clean", "begin");
        assertThat(node.home.module("mirror").userVar().resolve("process")).doesNotExist();
        start();
        dies("die");
    }

    @Test
    void a_module_that_dies_during_a_stopstart_restarts() throws IOException {
        start();
        TestNode.ok(node.run("set", "module=mirror", "resource=a.b", "value=linger"));
        TestNode.ok(node.run("stopstart", "module=mirror"));
        dies("die");
    }

    @Test
    void shutdown_ends_the_pause_before_a_restart() throws IOException {
        start();
        IntStream.range(0, 4).forEach(_ -> dies("die")); // Each pause is longer than the last.
        node.events.clear();
        node.run("set", "module=mirror", "resource=a.b", "value=die");
        TestNode.await("pause", () -> node.events.contains("begin"));
        DaemonTest.refused(node.run("cluster deconfig"), "modules are running: mirror");
        TestNode.ok(node.run("shutdown"));
        assertThat(node.home.module("mirror").userVar().resolve("process")).doesNotExist();
        TestNode.ok(node.run("cluster deconfig"));
        assertThat(node.events).containsExactly("clean", "begin", "end");
    }

    @Test
    void shutdown_waits_for_the_cleaning_after_a_death_and_the_module_does_not_restart()
            throws Exception {
        var cleaned = new CountDownLatch(1);
        node.cleaning = () -> held(cleaned);
        start();
        node.run("set", "module=mirror", "resource=a.b", "value=die");
        TestNode.await("cleaning", () -> node.events.contains("clean"));
        var ended = new CountDownLatch(1);
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    TestNode.ok(shutdown());
                    ended.countDown();
                });
        assertThat(ended.await(300, TimeUnit.MILLISECONDS)).isFalse();
        cleaned.countDown();
        assertThat(ended.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(node.home.module("mirror").userVar().resolve("process")).doesNotExist();
        assertThat(node.run("state", "module=mirror").out()).isEqualTo("STOP NotReady\n");
    }

    @Test
    void a_module_that_was_started_and_stopped_within_its_pause_does_not_restart()
            throws IOException {
        start();
        dies("die");
        dies("die");
        node.events.clear();
        node.run("set", "module=mirror", "resource=a.b", "value=die");
        TestNode.await("pause", () -> node.events.contains("begin"));
        start();
        node.run("stop", "module=mirror");
        TestNode.ok(node.run("waitstop", "module=mirror"));
        TestNode.await("stand in", () -> node.events.size() == 4);
        TestNode.ok(node.run("cluster deconfig"));
    }

    @Test
    void what_changes_something_has_start_and_end_in_the_command_log() throws IOException {
        start();
        node.records.commands.clear();
        TestNode.ok(node.run("set", "module=mirror", "resource=a.b", "value=x"));
        TestNode.ok(node.run("incloop", "module=mirror"));
        TestNode.ok(node.run("checkloop", "module=mirror"));
        TestNode.ok(node.run("resetloop", "module=mirror"));
        assertThat(node.records.commands)
                .containsExactly("set (root)", "0", "incloop (root)", "0", "resetloop (root)", "0");
    }

    @Test
    void the_loop_counter_of_a_stopped_module_is_known() throws IOException {
        TestNode.ok(node.run("checkloop", "module=mirror"));
        for (int tolerated = 0; tolerated < 3; tolerated++) {
            TestNode.ok(node.run("incloop", "module=mirror"));
        }
        TestNode.ok(node.run("checkloop", "module=mirror"));
        assertThat(node.run("incloop", "module=mirror").code()).isEqualTo(1);
        assertThat(node.run("checkloop", "module=mirror"))
                .isEqualTo(new TestNode.Result(1, "", ""));
        TestNode.ok(node.run("resetloop", "module=mirror"));
        TestNode.ok(node.run("checkloop", "module=mirror"));
    }

    @Test
    void a_wait_ends_when_nothing_leads_to_its_state() throws IOException {
        DaemonTest.refused(
                node.run("waitstart", "module=mirror"), "the module mirror does not run");
        DaemonTest.refused(
                node.run("waitstate", "module=mirror", "state=UP"),
                "'UP' is not a state of a mirror module, expected: STOP, ALONE, PRIM or SECOND");
        start();
        TestNode.ok(node.run("waitstart", "module=mirror"));
        DaemonTest.refused(
                node.run("waitstate", "module=mirror", "state=PRIM", "seconds=1"),
                "the module mirror is still ALONE Ready after 1 s");
        var waiting = new CompletableFuture<TestNode.Result>();
        Thread.ofPlatform().daemon().start(() -> waiting.complete(waitForPrim()));
        node.run("stop", "module=mirror");
        DaemonTest.refused(waiting.join(), "the module mirror does not run any more");
    }

    private TestNode.Result waitForPrim() {
        try {
            return node.run("waitstate", "module=mirror", "state=PRIM");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void status_tells_of_all_nodes_and_of_modules_that_do_not_run() throws IOException {
        var stopped = node.run("status");
        assertThat(stopped.code()).isEqualTo(1);
        assertThat(stopped.out())
                .contains("mirror  mirror  not known", "node2 is unreachable.")
                .contains("safekit prim -m mirror");
        start();
        assertThat(node.run("status", "output=json").out())
                .startsWith("{\"level\":\"attention\",\"exit\":1,\"node\":\"node1\",");
    }

    @Test
    void status_can_be_limited_to_a_module_that_exists() throws IOException {
        assertThat(node.run("status", "module=mirror")).isEqualTo(node.run("status"));
        DaemonTest.refused(
                node.run("status", "module=nope"),
                "the module nope is not configured on any reachable node");
    }

    @Test
    void a_state_that_cannot_be_told_is_no_state_word() throws IOException {
        start();
        TestNode.ok(node.run("set", "module=mirror", "resource=a.b", "value=mumble"));
        var word = node.run("state", "module=mirror", "quiet=on");
        assertThat(word.err()).startsWith("Error: module mirror answered 'hm");
        assertThat(word.code()).isEqualTo(255);
    }

    @Test
    void a_hung_module_is_killed_after_half_of_the_timeout() throws IOException {
        start();
        TestNode.ok(node.run("set", "module=mirror", "resource=a.b", "value=hang"));
        TestNode.await("restart", () -> node.events.size() == 5);
        TestNode.await("state", () -> node.isState("ALONE Ready"));
        assertThat(node.events).containsExactly("end", "cut off", "clean", "begin", "end");
    }

    /** A process reports that after 30 s, which is less than half of a long heartbeat timeout. */
    @Test
    void a_module_that_reports_a_stuck_event_loop_has_no_state_and_is_killed() throws IOException {
        start();
        TestNode.ok(node.run("set", "module=mirror", "resource=a.b", "value=stuck"));
        assertThat(node.run("state", "module=mirror", "quiet=on").err())
                .startsWith("Error: the process of the module mirror does not answer");
        TestNode.await("restart", () -> node.events.size() == 5);
        TestNode.await("state", () -> node.isState("ALONE Ready"));
        assertThat(node.events).containsExactly("end", "cut off", "clean", "begin", "end");
    }

    /** A module does that after too many restarts. Killing it must not make it start again. */
    @Test
    void a_module_that_stops_by_itself_and_hangs_stays_stopped() throws IOException {
        start();
        TestNode.ok(node.run("set", "module=mirror", "resource=a.b", "value=end"));
        TestNode.await("killed", () -> node.events.contains("begin"));
        assertThat(node.run("state", "module=mirror").out()).isEqualTo("STOP NotReady\n");
        assertThat(node.events).containsExactly("end", "cut off", "clean", "begin");
    }

    @Test
    void forcestop_ends_a_hung_module_for_good() throws IOException {
        start();
        TestNode.ok(node.run("set", "module=mirror", "resource=a.b", "value=hang"));
        node.run("forcestop", "module=mirror");
        TestNode.await("stop", () -> node.isState("STOP NotReady"));
    }

    @Test
    void a_new_safeadmin_adopts_a_running_module_and_notices_its_death() throws IOException {
        start();
        node.restartDaemon();
        assertThat(node.run("state", "module=mirror").out()).isEqualTo("ALONE Ready\n");
        node.events.clear();
        dies("die");
        assertThat(node.events).containsExactly("clean", "begin", "end");
        node.restartDaemon();
        node.events.clear();
        node.run("stop", "module=mirror");
        TestNode.ok(node.run("waitstop", "module=mirror"));
        TestNode.await("stand in", () -> node.events.size() == 1);
        assertThat(node.events).containsExactly("begin");
    }

    /** The scripts of a module may have to wait for those of others. Its address must go before. */
    @Test
    void a_new_safeadmin_cuts_a_dead_module_off_before_it_cleans_up() throws IOException {
        start();
        node.events.clear();
        node.restartDaemon(() -> {
            String noted = content(node.home.module("mirror").userVar().resolve("process"));
            long pid = Long.parseLong(noted.split(" ", -1)[0]);
            ProcessHandle process = ProcessHandle.of(pid).orElseThrow();
            process.destroyForcibly();
            process.onExit().join();
        });
        TestNode.await("restart", () -> node.events.contains("end"));
        assertThat(node.events).startsWith("cut off", "clean", "begin");
    }

    @Test
    void a_process_that_was_never_noted_is_found_by_its_lock() throws IOException {
        start();
        Files.delete(node.home.module("mirror").userVar().resolve("process"));
        node.restartDaemon();
        assertThat(node.run("state", "module=mirror").out()).isEqualTo("ALONE Ready\n");
        node.events.clear();
        dies("die");
        assertThat(node.events).containsExactly("clean", "begin", "end");
    }

    @Test
    void a_process_that_finds_the_module_running_is_not_cleaned_up_after() throws IOException {
        start();
        Path userVar = node.home.module("mirror").userVar();
        Path lock = userVar.resolve("module.lock");
        String holder = Files.readString(lock);
        Files.delete(userVar.resolve("process"));
        Files.writeString(lock, "");
        node.restartDaemon();
        assertThat(node.run("state", "module=mirror").out()).isEqualTo("STOP NotReady\n");
        node.events.clear();
        Files.writeString(lock, holder);
        TestNode.ok(node.run("start", "module=mirror"));
        Path note = userVar.resolve("process");
        TestNode.await("adopted", () -> content(note).equals(holder));
        assertThat(node.isState("ALONE Ready")).isTrue();
        assertThat(node.starts().lines()).hasSize(1);
        assertThat(node.events).containsExactly("end");
        node.run("stop", "module=mirror");
        TestNode.ok(node.run("waitstop", "module=mirror"));
    }

    @Test
    void damaged_files_of_a_module_do_not_stop_safeadmin() throws IOException {
        Path userVar = node.home.module("mirror").userVar();
        Files.writeString(userVar.resolve("process"), "7 no numbers\n");
        Files.writeString(userVar.resolve("incarnation"), "");
        node.restartDaemon();
        TestNode.await("cleaning", () -> node.events.contains("clean"));
        TestNode.await("restart", () -> node.isState("ALONE Ready"));
    }

    @Test
    void a_process_that_cannot_be_noted_is_killed_and_stood_in_for_again() throws IOException {
        Path note = Files.createDirectory(node.home.module("mirror").userVar().resolve("process"));
        Files.writeString(note.resolve("in the way"), "");
        DaemonTest.refused(node.run("start", "module=mirror"), "process");
        assertThat(node.events).containsExactly("end", "begin");
        assertThat(node.run("state", "module=mirror").out()).isEqualTo("STOP NotReady\n");
        Files.delete(note.resolve("in the way"));
        Files.delete(note);
        start();
    }

    @Test
    void failover_is_remembered_and_config_forgets_it() throws IOException {
        TestNode.ok(node.run("failover", "module=mirror", "value=off"));
        start();
        assertThat(node.starts()).contains("failover=off");
        node.run("stop", "module=mirror");
        TestNode.ok(node.run("waitstop", "module=mirror"));
        TestNode.ok(node.run("config", "module=mirror"));
        TestNode.ok(node.run("start", "module=mirror"));
        TestNode.await("second start", () -> starts().contains("failover=on"));
    }

    @Test
    void a_configuration_sets_the_switches_of_a_running_module_back() throws IOException {
        start();
        TestNode.ok(node.run("checker", "module=mirror", "value=off"));
        TestNode.ok(node.run("failover", "module=mirror", "value=off"));
        TestNode.ok(node.run("config", "module=mirror"));
        assertThat(node.starts().lines().skip(1))
                .containsExactly(
                        "told [checker, off]",
                        "told [failover, off]",
                        "told [config]",
                        "told [failover, on]",
                        "told [checker, on]");
        assertThat(node.home.module("mirror").userVar().resolve("usersetting.checker"))
                .doesNotExist();
    }

    @Test
    void a_module_with_boot_on_starts_with_the_machine_only() throws IOException {
        Path mark = node.home.var().resolve("safeadmin.boot");
        node.restartDaemon();
        assertThat(node.run("state", "module=mirror").out()).isEqualTo("STOP NotReady\n");
        Files.writeString(mark, "another boot\n");
        node.restartDaemon();
        TestNode.await("start", () -> node.isState("ALONE Ready"));
        assertThat(node.starts()).contains("author=called at boot time");
    }

    @Test
    void what_ran_before_safeadmin_restarts_runs_after_it_whatever_the_boot_setting_says()
            throws IOException {
        TestNode.ok(node.run("boot", "module=mirror", "value=off"));
        start();
        node.restartInOrder(() -> {});
        TestNode.await("start", () -> node.isState("ALONE Ready"));
        assertThat(node.starts().lines().skip(1))
                .singleElement()
                .asString()
                .contains("author=called automatically");
        node.run("stop", "module=mirror");
        TestNode.ok(node.run("waitstop", "module=mirror"));
        node.restartInOrder(() -> {});
        assertThat(node.run("state", "module=mirror").out()).isEqualTo("STOP NotReady\n");
    }

    /** The first version removed its mark at its end, and did not note which modules ran. */
    @Test
    void what_ran_before_an_update_of_the_first_version_runs_after_it() throws IOException {
        TestNode.ok(node.run("boot", "module=mirror", "value=off"));
        start();
        node.restartInOrder(() -> {
            delete(node.home.var().resolve("safeadmin.boot"));
            delete(node.home.module("mirror").userVar().resolve("boot.pending"));
        });
        TestNode.await("start", () -> node.isState("ALONE Ready"));
    }

    @Test
    void the_boot_setting_counts_when_the_machine_restarts() throws IOException {
        TestNode.ok(node.run("boot", "module=mirror", "value=off"));
        start();
        Path mark = node.home.var().resolve("safeadmin.boot");
        node.restartInOrder(() -> write(mark, "another boot\n"));
        assertThat(node.run("state", "module=mirror").out()).isEqualTo("STOP NotReady\n");
        assertThat(node.home.module("mirror").userVar().resolve("boot.pending")).doesNotExist();
    }

    @Test
    void a_start_waits_for_the_stop_before_it_and_another_stop_ends_it() throws Exception {
        start();
        TestNode.ok(node.run("set", "module=mirror", "resource=a.b", "value=linger"));
        TestNode.ok(node.run("stop", "module=mirror"));
        var waiting = new FutureTask<>(() -> node.run("start", "module=mirror"));
        Thread.ofPlatform().daemon().start(waiting);
        // An order that comes before the wait begins is no later order.
        TestNode.await(
                "given up",
                () -> {
                    stop();
                    return waiting.isDone();
                });
        DaemonTest.refused(waiting.get(), "start given up");
        var next = new FutureTask<>(() -> node.run("start", "module=mirror"));
        Thread.ofPlatform().daemon().start(next);
        node.run("set", "module=mirror", "resource=a.b", "value=die");
        TestNode.ok(next.get());
        TestNode.await("start", () -> node.isState("ALONE Ready"));
    }

    @Test
    void a_start_on_all_nodes_waits_for_a_transition_and_starts_a_module_that_is_stopping()
            throws Exception {
        start();
        TestNode.ok(node.run("set", "module=mirror", "resource=a.b", "value=transition"));
        assertThat(node.run("module start", "module=mirror", "seconds=1").err())
                .contains("is still ALONE Transient after 1 s");

        TestNode.ok(node.run("stop", "module=mirror"));
        var waiting = new FutureTask<>(() -> node.run("module start", "module=mirror"));
        Thread.ofPlatform().daemon().start(waiting);
        TestNode.await(
                "given up",
                () -> {
                    stop();
                    return waiting.isDone();
                });
        assertThat(waiting.get().err()).contains("start given up");
        node.run("set", "module=mirror", "resource=a.b", "value=die");
        TestNode.await("stop", () -> node.isState("STOP NotReady"));
    }

    @Test
    void a_module_with_boot_auto_that_was_stopped_by_force_does_not_start_with_the_machine()
            throws IOException {
        Path file = node.home.module("mirror").userconfig();
        String text = Files.readString(file);
        Files.writeString(file, text.replace("boot=\"on\"", "boot=\"auto\""));
        TestNode.ok(node.run("config", "module=mirror"));
        start();
        assertThat(node.run("boot status", "module=mirror").out()).isEqualTo("mirror on\n");
        TestNode.ok(node.run("forcestop", "module=mirror"));
        assertThat(node.run("boot status", "module=mirror").out()).isEqualTo("mirror off\n");
    }

    private static void held(CountDownLatch until) {
        try {
            boolean _ = until.await(2, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private TestNode.Result shutdown() {
        try {
            return node.run("shutdown");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void stop() {
        try {
            TestNode.ok(node.run("stop", "module=mirror"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(Path file) {
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String content(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String starts() {
        try {
            return node.starts();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void start() throws IOException {
        TestNode.ok(node.run("start", "module=mirror"));
        TestNode.ok(node.run("waitstate", "module=mirror", "state=ALONE"));
    }

    private void dies(String how) {
        int before = starts().split("\n", -1).length;
        try {
            node.run("set", "module=mirror", "resource=a.b", "value=" + how);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        TestNode.await("restart", () -> starts().split("\n", -1).length > before);
        TestNode.await("state", () -> node.isState("ALONE Ready"));
    }
}
