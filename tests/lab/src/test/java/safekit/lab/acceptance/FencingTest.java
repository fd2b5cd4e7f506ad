package safekit.lab.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.acceptance.WithArbiter.awaitResource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** The real {@code fence_vmware_rest} powers lab hosts off through a {@link Hypervisor}. */
class FencingTest extends OnTwoNodes {
    private static final String PASSWORD = "Tr0ub4dor-and-3";
    private static final String FENCED = "Fencing of <node> succeeded: it is powered off";
    private static final String REFUSED = "This node may not continue without <node>: <reason>";
    private static final Duration DELAY = Await.patient(Duration.ofSeconds(6));
    private static final Duration AGENT_TIMEOUT = Await.patient(Duration.ofSeconds(15));

    private Hypervisor hypervisor;

    FencingTest() {
        super(NotesModule.quick());
    }

    @BeforeAll
    void start() {
        hypervisor = new Hypervisor(pair.lab());
        for (Node node : pair.nodes()) {
            node.sh("umask 077 && echo %s >%s && sync -f .".formatted(PASSWORD, secret(node)))
                    .orThrow();
        }
        pair.paired();
    }

    @AfterAll
    void closeHypervisor() throws IOException {
        hypervisor.close();
    }

    private static Path secret(Node node) {
        return node.host().disk().resolve("fence-password");
    }

    /** With {@code verbose}, the agent prints the hypervisor's error messages. */
    private String fencing(String moreParameters) {
        var xml =
                new StringBuilder(
                        "<fencing delay=\"%ds\" timeout=\"%ds\">\n"
                                .formatted(DELAY.toSeconds(), AGENT_TIMEOUT.toSeconds()));
        for (Node node : pair.nodes()) {
            xml.append(
                    """
                    <device node="%1$s" agent="fence_vmware_rest">
                     <param name="ip" value="%2$s"/><param name="ipport" value="%3$d"/>
                     <param name="plug" value="%1$s"/><param name="username" value="%4$s"/>
                     <param name="password" file="%5$s"/>
                     <param name="verbose" value="1"/>%6$s
                    </device>
                    """
                            .formatted(
                                    node.name(),
                                    hypervisor.address(),
                                    hypervisor.port(),
                                    Hypervisor.USER,
                                    secret(node),
                                    moreParameters));
        }
        return xml + "</fencing>";
    }

    private static Outcome configure(Node node, String fencing) throws IOException {
        edit(node, fencing);
        return node.attempt("config");
    }

    private static void edit(Node node, String fencing) throws IOException {
        Path file = node.host().path(node.safe().resolve("modules/notes/conf/userconfig.xml"));
        String without = Files.readString(file).replaceFirst("(?s)<fencing.*</fencing>", "");
        Files.writeString(file, without.replace("</heart>", fencing + "</heart>"));
    }

    /**
     * Repairs everything, applies this {@code <fencing>} to the running pair, returns the primary.
     */
    private Node protectedBy(String fencing) throws IOException {
        hypervisor.accept(PASSWORD);
        pair.whole();
        edit(node2, fencing);
        for (Node node : pair.nodes()) {
            configure(node, fencing).orThrow();
            awaitResource(node, "fencing.state", "up");
        }
        hypervisor.takePoweredOff();
        pair.mark();
        return pair.primary();
    }

    @Test
    void the_primary_powers_the_secondary_off_when_the_link_is_cut() throws IOException {
        Node primary = protectedBy(fencing(""));
        Node secondary = pair.peer(primary);
        Await.until(
                "status reports the protection",
                PROGRESS,
                () -> primary.safekit("status").out().contains("protection by fencing, working"));
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            pair.lab().cut(Cut.between(primary.name(), secondary.name()));
            primary.becomes("ALONE Ready").logged(FENCED).neverLogged(STOP_PRIM);
            assertThat(secondary.host().isOn()).isFalse();
            assertThat(hypervisor.takePoweredOff()).containsExactly(secondary.name());
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
    }

    @Test
    void a_drill_announces_the_power_off_and_passes_when_the_node_is_back() throws IOException {
        Node primary = protectedBy(fencing(""));
        Node secondary = pair.peer(primary);
        String port = "" + NotesModule.PORT;
        String[] plan = {"drill", "--dry-run", "--lose-primary", "--port", port};
        Drills.awaitReadiness(secondary);
        assertThat(primary.attempt(plan).err()).contains("run this drill on " + secondary.name());
        assertThat(secondary.attempt(plan).out()).contains("POWERS OFF " + primary.name());

        Drills.launch(secondary, "--port", port);
        Await.until(
                "the drill asks for power",
                Drills.RECOVERY,
                () -> secondary.sh("grep -q 'Power it on' drill.out").succeeded());
        assertThat(hypervisor.takePoweredOff()).containsExactly(primary.name());
        primary.boot();
        Drills.leavesNothing(primary, secondary);
        assertThat(primary.attempt("drill", "report").out()).contains(": passed");
    }

    @Test
    void only_admin_can_power_off_a_node_and_only_if_no_other_module_needs_it() throws Exception {
        Node primary = protectedBy(fencing(""));
        Node secondary = pair.peer(primary);
        secondary.safekit("webservercfg", "-passwd", PASSWORD).orThrow();
        Outcome key = secondary.safekit("apikey", "create", "Control", "ci", "--module", "notes");
        WebClient control =
                WebClient.of(pair.lab(), secondary)
                        .with("Authorization", "Bearer " + key.orThrow().out().strip());
        String drill = WebClient.API + "/modules/notes/drill?wait=60&accept=data-loss&port=1";
        Drills.awaitReadiness(secondary);
        control.post(drill, "{\"dryRun\": true}").hasStatus(200);
        assertThat(control.post(drill, "{\"loss\": true, \"yes\": true}").hasStatus(403).body())
                .contains("needs the role Admin");

        Node other = primary.with("other");
        other.order("module", "install", "mirror.safe");
        other.sh(
                        "cd safekit/modules/other && rm bin/* && echo '<safe><service mode=\"light\"/></safe>' >conf/userconfig.xml")
                .orThrow();
        other.order("config").start().becomes("UP Ready");
        String[] plan = {"drill", "--dry-run", "--lose-primary", "--port", "1"};
        Await.until(
                "the drill is refused",
                PROGRESS,
                () -> secondary.attempt(plan).err().contains("cannot continue without it: other."));
        other.stop().becomes("STOP NotReady");
        Await.until("the drill is allowed", PROGRESS, () -> secondary.attempt(plan).succeeded());
        other.order("module", "uninstall");

        control.post(
                        WebClient.API
                                + "/nodes/"
                                + primary.name()
                                + "/modules/notes/actions/forcestop?wait=60",
                        "{}")
                .hasStatus(200);
        secondary.becomes("ALONE Ready");
        assertThat(hypervisor.takePoweredOff()).isEmpty();
    }

    @Test
    void the_secondary_waits_while_fencing_fails_and_takes_over_when_it_succeeds()
            throws IOException {
        Node primary = protectedBy(fencing(""));
        Node secondary = pair.peer(primary);
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            hypervisor.accept("another password");
            pair.lab().cut(Cut.around(primary.name()));
            secondary.becomes("WAIT NotReady").logged(REFUSED).neverLogged(START_PRIM);
            awaitResource(secondary, "fencing.state", "down");
            assertThat(primary.host().isOn()).isTrue();
            assertThat(secondary.message(REFUSED))
                    .contains("fence_vmware_rest exited with code 1", "no account fencer:********");

            // A device can be corrected now, but the protection cannot be removed.
            assertThat(configure(secondary, "").toString())
                    .contains("only while both of its nodes");
            configure(secondary, fencing("<param name=\"power_wait\" value=\"0\"/>")).orThrow();
            assertThat(secondary.neverLogged(START_PRIM).state()).isEqualTo("WAIT NotReady");

            hypervisor.accept(PASSWORD);
            secondary.becomes("ALONE Ready").logged(FENCED, START_PRIM);
            assertThat(hypervisor.takePoweredOff()).containsExactly(primary.name());
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        assertThat(secondary.log()).noneMatch(line -> line.contains(PASSWORD));
        secondary.order("snapshot", "/tmp/fencing.zip");
        SnapshotZip zip = SnapshotZip.read(secondary, "/tmp/fencing.zip");
        assertThat(zip.filesWith("no account fencer".getBytes(UTF_8))).isNotEmpty();
        assertThat(zip.filesWith(PASSWORD.getBytes(UTF_8))).isEmpty();
    }

    @Test
    void a_device_that_reports_a_running_peer_as_off_is_not_trusted() throws IOException {
        Node primary = protectedBy(fencing(""));
        Node secondary = pair.peer(primary);
        String plug = "\"plug\" value=\"%s\"";
        String wrong =
                fencing("")
                        .replace(plug.formatted(primary.name()), plug.formatted(Hypervisor.SPARE));
        for (Node node : pair.nodes()) {
            configure(node, wrong).orThrow();
        }
        awaitResource(secondary, "fencing.state", "down");

        primary.host().powerOff();
        secondary.becomes("WAIT NotReady").logged(REFUSED).neverLogged(START_PRIM);
        assertThat(secondary.message(REFUSED)).contains("does not control " + primary.name());
        configure(secondary, fencing("")).orThrow();
        secondary.becomes("ALONE Ready").logged(FENCED);
    }

    @Test
    void the_primary_survives_when_the_devices_return_before_the_link() throws IOException {
        Node primary = protectedBy(fencing(""));
        Node secondary = pair.peer(primary);
        hypervisor.accept("another password");
        pair.lab().cut(Cut.between(primary.name(), secondary.name()));
        pair.nodes().forEach(node -> node.becomes("WAIT NotReady").logged(REFUSED));
        primary.stop()
                .becomes("STOP NotReady")
                .start()
                .logged("Action wait from failover rule fencing");

        hypervisor.accept(PASSWORD);
        primary.becomes("ALONE Ready");
        assertThat(hypervisor.takePoweredOff()).containsExactly(secondary.name());
    }

    @Test
    void a_short_timeout_replaces_that_of_the_heartbeats() throws IOException {
        pair.whole();
        pair.bothStopped();
        // With this timeout, the failover below would not come in time.
        pair.configure(NotesModule.quick().withTimeout(Await.patient(Duration.ofMinutes(3))));
        long seconds = Await.patient(Duration.ofSeconds(3)).toSeconds();
        try {
            Node primary =
                    protectedBy(
                            fencing("")
                                    .replace(
                                            "<fencing",
                                            "<fencing heartbeat_timeout=\"" + seconds + "s\""));
            primary.host().powerOff();
            pair.peer(primary).becomes("ALONE Ready").logged(FENCED);
        } finally {
            pair.bothStopped();
            pair.configure(NotesModule.quick());
        }
    }

    @Test
    void a_running_agent_is_killed_when_the_heartbeats_return() throws IOException {
        Node primary = protectedBy(fencing("<param name=\"delay\" value=\"50\"/>"));
        pair.lab().cut(Cut.oneWay(pair.peer(primary).name(), primary.name()));
        primary.logged("Fencing <node>: no heartbeat");
        Await.until("the agent runs", PROGRESS, () -> !agents(primary).isEmpty());
        assertThat(agents(primary)).noneMatch(line -> line.contains(PASSWORD));

        pair.lab().heal();
        primary.logged("Fencing of <node> is cancelled");
        Await.until("the agent has ended", PROGRESS, () -> agents(primary).isEmpty());
        pair.converges();
        assertThat(hypervisor.takePoweredOff()).isEmpty();
        primary.neverLogged(STOP_PRIM);
    }

    private static List<String> agents(Node node) {
        return List.copyOf(node.host().processes("fence_vmware_rest").values());
    }

    @Test
    void a_running_pair_monitors_its_devices_until_fencing_is_removed() throws IOException {
        Node primary = protectedBy(fencing(""));
        hypervisor.accept("another password");
        primary.order("config").logged("The fence device of <node> does not work: <reason>");
        awaitResource(primary, "fencing.state", "down");
        hypervisor.accept(PASSWORD);
        primary.order("config").logged("The fence device of <node> works again");

        String plug = "\"plug\" value=\"%s\"".formatted(pair.peer(primary).name());
        configure(primary, fencing("").replace(plug, "\"plug\" value=\"mistyped\"")).orThrow();
        awaitResource(primary, "fencing.state", "down");

        assertThat(configure(node2, "").toString()).contains("must be the same on both nodes");
        for (Node node : pair.nodes()) {
            configure(node, "").orThrow();
            Await.until(
                    "the resource is gone",
                    PROGRESS,
                    () -> !node.attempt("state", "-v").orThrow().out().contains("fencing.state"));
            node.neverLogged("Local state <any>");
        }
        pair.peer(primary).host().powerOff();
        primary.becomes("ALONE Ready").neverLogged("Fencing <node>: no heartbeat");
        assertThat(configure(primary, fencing("")).toString())
                .contains("only while both of its nodes are reachable");
    }

    @Test
    void config_refuses_a_device_that_cannot_work() throws IOException {
        pair.whole();
        String wrong =
                fencing("").replace("\"plug\"", "\"plog\"").replace("fence-password", "absent");
        edit(node2, wrong);
        Outcome refused = configure(node1, wrong);
        assertThat(refused.succeeded()).isFalse();
        assertThat(refused.toString())
                .contains(
                        "fence_vmware_rest has no parameter 'plog'",
                        "the device of node2 lacks the parameter 'plug'",
                        "absent does not exist");
    }
}
