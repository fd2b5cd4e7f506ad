package safekit.node.module;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.ha.failover.ResourceLimit;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.node.address.Addresses;
import safekit.node.fixture.Deadline;
import safekit.node.fixture.TestHome;
import safekit.node.module.replication.Replication;

/** Runs two modules with real heartbeats, scripts and files. Only the replication is a stub. */
@Tag("extended")
final class ModulePairTest {
    @TempDir Path directory;

    @Test
    void becomes_primary_and_secondary_then_the_secondary_takes_over_after_an_ordered_stop()
            throws Exception {
        Twins[] twins = Twins.pair();
        try (var node1 = node(1, "node1", twins[0]);
                var node2 = node(1, "node2", twins[1])) {
            node1.start(1, Command.prim);
            node1.awaitState("ALONE Ready");
            node2.start(1, Command.start);
            node1.awaitState("PRIM Ready");
            node2.awaitState("SECOND Ready");
            assertThat(node1.ask("order", "stop", "0", "0", "called by root").code()).isZero();
            assertThat(node1.process.awaitEnd(120_000)).isEqualTo(ModuleProcess.ENDED);
            node2.awaitState("ALONE Ready");
            assertThat(node2.ask("get", "heart.failovers").text()).isEqualTo("1\n");
            node1.end();
            node2.end();
            assertThat(node1.home.lines())
                    .contains(
                            "Action prim called by root",
                            "Local state WAIT Transient",
                            "Local state ALONE Ready",
                            "Remote state SECOND Ready",
                            "Local state PRIM Ready",
                            "Action stop called by root",
                            "Local state STOP NotReady");
            assertThat(node2.home.lines())
                    .contains(
                            "Action start called by root",
                            "Local state SECOND Ready",
                            "Action alone called by heart: remote stop",
                            "Local state ALONE Ready");
            assertThat(node1.home.calls())
                    .containsSubsequence(
                            "transition STOP WAIT start",
                            "prestart start",
                            "start_prim WAIT ALONE start",
                            "stop_prim PRIM WAIT stop",
                            "stop_prim force WAIT STOP stop",
                            "poststop WAIT STOP stop");
        }
    }

    @Test
    void takes_over_after_the_death_of_the_primary() throws Exception {
        Twins[] twins = Twins.pair();
        try (var node1 = node(2, "node1", twins[0]);
                var node2 = node(2, "node2", twins[1])) {
            node1.start(1, Command.prim);
            node1.awaitState("ALONE Ready");
            node2.start(1, Command.start);
            node2.awaitState("SECOND Ready");
            node1.end();
            node2.await("Action alone called by heart: no heartbeat");
            node2.awaitState("ALONE Ready");
            assertThat(node2.ask("get", "heart.failovers").text()).isEqualTo("1\n");
            String millis = node2.ask("get", "heart.failover_duration").text().strip();
            assertThat(Long.parseLong(millis))
                    .as("includes the timeout")
                    .isBetween(2000L, 120_000L);
            node2.end();
            assertThat(node2.home.lines())
                    .contains(
                            "Resource heartbeat.a set to down by heart",
                            "Resource heartbeat.b set to down by heart",
                            "Remote state UNKNOWN Unknown");
            assertThat(node2.home.chain())
                    .startsWith(
                            "SECONDARY: the primary has stopped answering, so a failover is prepared")
                    .containsSubsequence(
                            "Remote state UNKNOWN Unknown",
                            "Action alone called by heart: no heartbeat",
                            "Local state ALONE Transient",
                            "Local state ALONE Ready")
                    .anyMatch(line -> line.startsWith("Script start_prim"));
        }
    }

    @Test
    void answers_the_verbs_of_safeadmin() throws Exception {
        Twins[] twins = Twins.pair();
        try (var node = node(3, "node1", twins[0])) {
            node.start(1, Command.prim);
            node.awaitState("ALONE Ready");
            assertThat(node.ask("pulse").text())
                    .matches(
                            """
                            ALONE ALONE Ready 65536 consistent cluster=[0-9a-f]+ epoch=[1-9][0-9]+
                            state=ALONE Ready;copy=NONE;.*
                            """);
            assertThat(node.ask("state").text().lines().findFirst().orElse(""))
                    .startsWith("state.local                             ALONE Ready       ");
            assertThat(node.ask("get", "heart.failovers").text()).isEqualTo("0\n");
            assertThat(node.ask("set", "custom.x", "down", "me", "default").code()).isZero();
            node.await("Resource custom.x set to down by me");
            assertThat(node.ask("get", "custom.x").text()).isEqualTo("down\n");
            long free = ResourceLimit.MAX_RESOURCES - node.ask("state").text().lines().count();
            for (int number = 0; number < free; number++) {
                var _ = node.ask("set", "many." + number, "up", "me", "no");
            }
            assertThat(node.ask("set", "many.more", "up", "me", "no").text())
                    .contains("the limit of 1000 resources");
            assertThat(node.ask("set", "many.0", "down", "me", "no").code()).isZero();
            assertThat(node.ask("printe", "hello").code()).isZero();
            node.await("hello");
            assertThat(node.ask("failover", "off").code()).isZero();
            assertThat(node.ask("get", "usersetting.failover").text()).isEqualTo("off\n");
            assertThat(node.ask("order", "swap", "0", "0", "called by root"))
                    .isEqualTo(
                            Requests.Answer.error(
                                    "swap needs PRIM Ready and SECOND Ready, not ALONE Ready"));
            assertThat(node.ask("dance").text()).isEqualTo("Error: unknown verb 'dance'\n");
        }
    }

    @Test
    void the_fourth_counted_restart_stops_the_module() throws Exception {
        Twins[] twins = Twins.pair();
        try (var node = node(4, "node1", twins[0])) {
            node.start(1, Command.prim);
            node.awaitState("ALONE Ready");
            for (int i = 0; i < 3; i++) {
                assertThat(node.ask("order", "restart", "0", "1", "called by errd").code())
                        .isZero();
                node.awaitState("ALONE Ready");
            }
            assertThat(node.ask("order", "restart", "0", "1", "called by errd").code()).isZero();
            assertThat(node.process.awaitEnd(120_000)).isEqualTo(ModuleProcess.ENDED);
            node.end();
            assertThat(node.home.lines())
                    .contains("Action restart called by errd", "Action stop called by maxloop");
        }
    }

    /** The script update never finds the application half started or half stopped. */
    @Test
    void what_changes_during_a_transition_waits_for_its_end() throws Exception {
        try (var node = node(10, "node1", Twins.pair()[0])) {
            Path held = node.home.module.userVar().resolve("held");
            String call = "echo $(basename $0) \"$@\" >> $SAFEUSERVAR/calls";
            node.home.script("update", call);
            node.home.script(
                    "start_both", call + "; while [ -e " + held + " ]; do sleep 0.1; done");
            node.start(1, Command.prim);
            node.awaitState("ALONE Ready");
            Files.createFile(held);
            assertThat(node.ask("order", "restart", "0", "0", "called by root").code()).isZero();
            assertThat(node.ask("checker", "off").code()).isZero();
            assertThat(node.ask("config").text()).contains("the module is ALONE Transient");
            Files.delete(held);
            node.awaitState("ALONE Ready");
            assertThat(node.ask("config").code()).isZero();
            String update = "update ALONE ALONE update";
            Deadline.until("update", () -> "", () -> node.home.calls().contains(update));
            assertThat(node.home.calls())
                    .containsSubsequence(
                            "start_both ALONE ALONE restart",
                            "start_prim ALONE ALONE restart",
                            update);
        }
    }

    @Test
    void a_script_update_that_hangs_does_not_keep_the_secondary_from_taking_over()
            throws Exception {
        Twins[] twins = Twins.pair();
        try (var node1 = node(12, "node1", twins[0]);
                var node2 = node(12, "node2", twins[1])) {
            String call = "echo $(basename $0) \"$@\" >> $SAFEUSERVAR/calls";
            node2.home.script("update", call + "; sleep 1000");
            node1.start(1, Command.prim);
            node1.awaitState("ALONE Ready");
            node2.start(1, Command.start);
            node2.awaitState("SECOND Ready");
            assertThat(node2.ask("config").code()).isZero();
            String update = "update SECOND SECOND update";
            Deadline.until("update", () -> "", () -> node2.home.calls().contains(update));
            node1.end();
            node2.awaitState("ALONE Ready");
            node2.await("the script update was ended: a transition waited for it");
        }
    }

    /** A full disk in SAFEVAR costs lines of the log, not the service. */
    @Test
    void a_date_that_cannot_be_kept_ends_no_module() throws Exception {
        Twins[] twins = Twins.pair();
        String rfs = "<rfs syncdelta=\"5m\"><replicated dir=\"/nowhere\"/></rfs>";
        try (var node1 = node(13, "node1", twins[0], rfs);
                var node2 = node(13, "node2", twins[1], rfs)) {
            Path inTheWay = node1.home.module.userVar().resolve("synctime/full");
            Files.createDirectories(inTheWay);
            node1.start(1, Command.prim);
            node1.awaitState("ALONE Ready");
            node2.start(1, Command.start);
            node1.awaitState("PRIM Ready");
            Deadline.until(
                    "the date is not kept",
                    () -> String.join("\n", node1.home.lines()),
                    () ->
                            node1.home.lines().stream()
                                    .anyMatch(line -> line.contains("sync date cannot be saved")));
            node2.end();
            node1.awaitState("ALONE Ready");
        }
    }

    /** A class that was disabled by hand is monitored again from the next start on. */
    @Test
    void an_unknown_class_is_named_and_a_checker_logs_why_it_is_down() throws Exception {
        try (var deaf = new Socket()) {
            deaf.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String watched =
                    """
                    <errd><proc name="missing" class="prim" action="noaction"/></errd>
                    <check><tcp ident="web" when="prim" action="noaction">
                      <to addr="127.0.0.1" port="%d"/>
                    </tcp></check>
                    """
                            .formatted(deaf.getLocalPort());
            try (var node = node(19, "node1", Twins.pair()[0], watched)) {
                node.start(1, Command.prim);
                node.awaitState("ALONE Ready");
                assertThat(node.ask("errd", "enable", "prim").text()).isEmpty();
                assertThat(node.ask("errd", "enable", "prmi").text())
                        .isEqualTo("Note: no monitored process has the class prmi, only [prim]\n");
                node.await("tcp.web is down: Connection refused");
            }
        }
    }

    @Test
    void what_errd_disable_suspends_is_monitored_again_after_a_stopstart() throws Exception {
        String errd = "<errd><proc name=\"missing\" class=\"prim\" action=\"noaction\"/></errd>";
        try (var node = node(11, "node1", Twins.pair()[0], errd)) {
            node.start(1, Command.prim);
            node.awaitState("ALONE Ready");
            assertThat(node.ask("errd", "disable", "prim").code()).isZero();
            assertThat(node.ask("errd", "list").text()).contains(" inactive class=prim ");
            assertThat(node.ask("order", "stopstart", "0", "0", "called by root").code()).isZero();
            node.awaitState("ALONE Ready");
            assertThat(node.ask("errd", "list").text()).contains(" active class=prim ");
        }
    }

    /** The loop counter counts restarts that are carried out, not all that were asked for. */
    @Test
    void four_processes_that_miss_together_are_one_restart() throws Exception {
        String process = "<proc name=\"missing%d\" class=\"prim\" action=\"restart\"/>";
        String errd =
                IntStream.range(0, 4)
                        .mapToObj(process::formatted)
                        .collect(joining("", "<errd polltimer=\"1s\">", "</errd>"));
        try (var node = node(8, "node1", Twins.pair()[0], errd)) {
            node.start(1, Command.prim);
            assertThat(node.process.awaitEnd(120_000)).isEqualTo(ModuleProcess.ENDED);
            node.end();
            assertThat(node.home.lines().stream().filter(line -> line.startsWith("Action ")))
                    .containsExactly(
                            "Action prim called by root",
                            "Action restart called by errd",
                            "Action restart called by errd",
                            "Action restart called by errd",
                            "Action stop called by maxloop");
        }
    }

    /** Each reboot is a shutdown that root orders, and a start at boot. */
    @Test
    void a_fault_that_stays_reboots_the_server_three_times_then_stops_the_module()
            throws Exception {
        var home = new TestHome(directory.resolve("node1"), 7, "automatic_reboot=\"on\"", "");
        home.script("stop_prim", "[ \"$1\" = force ] || sleep 1000"); // Until its time is over.
        ModuleCommand first = ModuleCommand.by("root", Command.prim);
        ModuleCommand atBoot =
                new ModuleCommand(Command.start, false, ModuleCommand.AT_BOOT, false, "");
        for (int boot = 1; boot <= 4; boot++) {
            try (var node = new TestNode(home, "node1", Twins.pair()[0])) {
                node.start(boot, boot == 1 ? first : atBoot);
                node.awaitState("ALONE Ready");
                node.ask("order", "stopstart", "0", "1", "called by errd");
                node.ask("order", "shutdown", "0", "0", "called by root");
                assertThat(node.process.awaitEnd(120_000)).isEqualTo(ModuleProcess.ENDED);
                assertThat(node.reboots).hasValue(boot <= 3 ? 1 : 0);
            }
        }
        assertThat(home.lines())
                .containsSubsequence(
                        "Action stopstart called by errd",
                        "Action shutdown called by automatic_reboot",
                        "Action shutdown called by root",
                        "Action start called at boot time",
                        "Action stop called by maxloop");
    }

    @Test
    void a_stop_script_that_hangs_is_killed_with_its_children_and_the_stop_goes_on()
            throws Exception {
        Twins[] twins = Twins.pair();
        try (var node = node(5, "node1", twins[0])) {
            node.home.script("stop_prim", "[ \"$1\" = force ] || sleep 1000");
            node.start(1, Command.prim);
            node.awaitState("ALONE Ready");
            assertThat(node.ask("order", "stop", "0", "0", "called by root").code()).isZero();
            assertThat(node.process.awaitEnd(120_000)).isEqualTo(ModuleProcess.ENDED);
            node.end();
            assertThat(node.home.lines())
                    .contains("Script stop_prim killed after 3 s (nicestoptimeout)");
            List<String> log = node.home.lines();
            assertThat(log.getLast()).isEqualTo("Local state STOP NotReady");
        }
    }

    /** The nodes exchange the resources for such rules beside the heartbeats. */
    @Test
    void a_rule_over_a_resource_of_the_peer_swaps_the_roles() throws Exception {
        Twins[] twins = Twins.pair();
        String rules =
                """
                <failover period="100ms" handle_time="200ms"><![CDATA[
                better: if (custom.x == down && remote.custom.x == up) then swap();
                ]]></failover>
                """;
        try (var node1 = node(6, "node1", twins[0], rules);
                var node2 = node(6, "node2", twins[1], rules)) {
            node1.start(1, Command.prim);
            node1.awaitState("ALONE Ready");
            node2.start(1, Command.start);
            node2.awaitState("SECOND Ready");
            node1.awaitState("PRIM Ready");
            node1.ask("set", "custom.x", "down", "me", "default");
            node2.ask("set", "custom.x", "up", "me", "default");
            node1.await("Action swap from failover rule better");
            node2.awaitState("PRIM Ready");
            node1.awaitState("SECOND Ready");
            node1.end();
            assertThat(node1.home.chain())
                    .startsWith("Resource custom.x set to down by me")
                    .containsSubsequence(
                            "Action swap from failover rule better", "Local state SECOND Ready");
        }
    }

    /**
     * In the product an exception that nobody catches ends the process, and safeadmin cleans up.
     */
    @Test
    void an_address_that_stays_ends_the_process_before_the_role_is_offered() throws Exception {
        String vip =
                "<vip><interface_list><interface><virtual_interface type=\"vmac_directed\">"
                        + "<virtual_addr addr=\"127.9.9.9\" where=\"one_side_alias\"/>"
                        + "</virtual_interface></interface></interface_list></vip>";
        var uncaught = new LinkedBlockingQueue<Throwable>();
        var before = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler((_, bug) -> uncaught.add(bug));
        var home = new TestHome(directory.resolve("node1"), 14, "", vip);
        try (var node = new TestNode(home, "node1", Twins.pair()[0], new Sticking())) {
            node.start(1, Command.prim);
            node.awaitState("ALONE Ready");
            node.ask("order", "stop", "0", "0", "called by root");
            assertThat(uncaught.poll(15, TimeUnit.SECONDS))
                    .hasMessage("a virtual address cannot be removed");
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }
    }

    /** Virtual addresses that nobody can remove. */
    private static final class Sticking implements Addresses {
        @Override
        public void expect() {}

        @Override
        public void claim() {}

        @Override
        public void drop() throws IOException {
            throw new IOException("simulated");
        }
    }

    private TestNode node(int net, String name, Replication replication) throws Exception {
        return node(net, name, replication, "");
    }

    private TestNode node(int net, String name, Replication replication, String parts)
            throws Exception {
        var home = new TestHome(directory.resolve(name), net, "", parts);
        return new TestNode(home, name, replication);
    }
}
