package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;

/** Planned maintenance of a mirror with a monitored process and a replicated directory. */
class MaintenanceTest extends OnServers {
    private static final String NAME = "app";
    private static final String KILL =
            "grep -qsx myapp /proc/$(cat app.pid)/comm && kill $(cat app.pid)";
    private static final String RESTARTED = "Action restart called by errd";

    private Node node2;
    private Path data;

    MaintenanceTest() {
        super(2, NAME);
    }

    @BeforeAll
    void install() {
        node2 = nodes.getLast();
        data = node1.replicated();
        Path disk = node1.host().disk();
        for (Node node : nodes) {
            node.sh("mkdir -p %s && cp /bin/sleep myapp".formatted(data)).orThrow();
        }
        node1.sh("echo old >%s/file".formatted(data)).orThrow();
        servers.configure(
                """
                <safe><service mode="mirror" boot="on" defaultprim="node1">
                 %s<heartbeat name="default"/></heart>
                 <rfs><replicated dir="%s"/></rfs>
                 <errd polltimer="1s"><proc name="myapp" action="restart" class="prim"/></errd>
                 <user/>
                </service></safe>
                """
                        .formatted(SOON, data),
                Map.of(
                        "start_prim",
                        "#!/bin/sh\ncd %s\nsetsid ./myapp 1d <&- >&- 2>&- &\necho $! >app.pid\n"
                                .formatted(disk),
                        "stop_prim",
                        "#!/bin/sh\ncd %s\n%s\nrm -f app.pid\n".formatted(disk, KILL)));
        node1.prim().becomes("ALONE Ready");
        node2.second();
    }

    @BeforeEach
    void paired() {
        node2.becomes("SECOND Ready");
        node1.becomes("PRIM Ready").order("resetloop");
        nodes.forEach(Node::mark);
    }

    private static String status(Node node) {
        return node.safekit("status", "-v").out().replaceAll("\\s+", " ");
    }

    private static void shows(Node node, String text) {
        Await.until("status shows " + text, PROGRESS, () -> status(node).contains(text));
    }

    private static Outcome run(Node node, String script) {
        var words = new ArrayList<>(List.of("maintenance", "run", "-m", NAME, "--"));
        words.addAll(List.of("sh", "-c", script));
        return node.safekit(words.toArray(String[]::new));
    }

    private boolean applicationRuns(Node node) {
        return !node.host().processes("myapp").isEmpty();
    }

    @Test
    void maintenance_covers_all_nodes_survives_config_and_ends_only_with_a_healthy_application() {
        node2.order("maintenance", "on", "--for", "2h", "--reason", "new version", "-u", "alice");
        assertThat(status(node1))
                .contains("in maintenance until", "Started by alice at", "(new version)")
                .doesNotContain("All is well.");
        node1.order("config").sh(KILL).orThrow();

        node2.order("maintenance", "on", "--for", "1s");
        shows(node2, "maintenance cannot end on node1: proc.myapp is down");
        assertThat(node1.attempt("restart", "-i", "mychecker").err()).contains("in maintenance");
        node1.neverLogged(RESTARTED);
        assertThat(applicationRuns(node1)).isFalse();

        node2.order("maintenance", "off");
        node1.logged(RESTARTED).becomes("PRIM Ready");
        assertThat(applicationRuns(node1)).isTrue();

        // The checker's refused restart belonged to the maintenance that has ended.
        Set<Long> application = node1.host().processes("myapp").keySet();
        run(node1, "true").orThrow();
        assertThat(node1.host().processes("myapp")).containsOnlyKeys(application);
    }

    @Test
    void on_the_secondary_a_command_may_write_and_its_changes_are_discarded() {
        Outcome outcome =
                run(
                        node2,
                        "cd %s && echo new >>file && chown -R 7 . && cat file; exit 42"
                                .formatted(data));
        assertThat(outcome.exit()).isEqualTo(42);
        assertThat(outcome.out()).isEqualTo("old\nnew\n");
        assertThat(node2.sh("cd %s; cat file; stat -c %%u file".formatted(data)).out())
                .isEqualTo("old\n0\n");
        assertThat(node2.sh("touch %s/file".formatted(data)).err()).contains("Read-only");
        node2.neverLogged("Local state SECOND Transient");
        shows(node1, "All is well.");
    }

    @Test
    void on_the_primary_an_application_that_the_command_stopped_is_started_again() {
        String swap = "! %s/safekit swap -m %s".formatted(node1.safe(), NAME);
        Outcome outcome = run(node1, "%s && echo live >%s/other && %s".formatted(KILL, data, swap));
        assertThat(outcome.orThrow().err())
                .contains("swap is refused", "Restarting the application");
        assertThat(applicationRuns(node1)).isTrue();
        node1.neverLogged(RESTARTED);
        Await.until(
                "it is replicated",
                PROGRESS,
                () -> node2.sh("cat %s/other".formatted(data)).out().equals("live\n"));
        shows(node1, "All is well.");
    }

    @Test
    void status_shows_who_set_a_switch() {
        node2.order("checker", "off", "-u", "bob");
        shows(node1, "checker is off on node2. Switched off by bob at 20");
        node2.order("checker", "on");
        assertThat(status(node2)).doesNotContain("checker is off");
    }

    @Test
    void after_a_failed_or_killed_command_nothing_is_restarted_until_the_application_is_fixed() {
        Outcome failed = run(node1, KILL + "; exit 100");
        assertThat(failed.exit()).isEqualTo(100);
        assertThat(failed.err()).contains("proc.myapp is down", "safekit restart -m app");
        assertThat(applicationRuns(node1)).isFalse();
        shows(node2, "maintenance cannot end on node1");

        assertThat(run(node1, "kill -KILL $PPID").succeeded()).isFalse();
        shows(node1, "a maintenance command has ended on node1");
        node1.neverLogged(RESTARTED).order("restart");
        shows(node2, "All is well.");
    }

    @Test
    void a_node_that_was_off_follows_and_does_not_take_over() {
        node2.host().powerOff();
        node1.becomes("ALONE Ready");
        assertThat(node1.attempt("maintenance", "on").orThrow().out()).contains("until");
        node2.boot();
        node2.becomes("SECOND Ready");
        node1.becomes("PRIM Ready").host().powerOff();
        node2.becomes("WAIT NotReady");

        node1.boot();
        node1.becomes("SECOND Ready");
        assertThat(node1.resource("usersetting.maintenance")).isEqualTo("on");
        node2.becomes("PRIM Ready").swap().becomes("SECOND Ready");
        node1.order("maintenance", "on", "--for", "1s");
        shows(node2, "All is well.");
    }

    @Test
    void a_drained_node_stays_secondary_after_a_reboot_although_it_is_the_defaultprim() {
        assertThat(node1.safekit("node", "drain").orThrow().out()).contains("node2 is primary now");
        assertThat(applicationRuns(node1)).isFalse();
        assertThat(applicationRuns(node2)).isTrue();
        node1.host().powerOff();
        node2.becomes("ALONE Ready");
        assertThat(node2.safekit("node", "drain").err()).contains("the only up-to-date data");

        node1.boot();
        node2.logged("defaultprim is suspended for maintenance: no automatic swap");
        node1.becomes("SECOND Ready");
        node2.becomes("PRIM Ready");
        shows(node2, "node1 is drained");
        assertThat(node2.safekit("node", "drain").err()).contains("node1 is drained");
        node1.safekit("node", "resume").orThrow();
        node1.swap().becomes("PRIM Ready");
        shows(node2, "All is well.");
    }
}
