package safekit.node.admin.web.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.CommandFailed;
import safekit.api.web.WebServiceStatus.State;
import safekit.api.web.WebSettings.Transport;
import safekit.linux.file.FileTree;
import safekit.linux.process.ProcessIdentity;
import safekit.node.admin.platform.service.ServiceControl;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.web.account.Accounts;
import safekit.node.admin.web.account.NoPeers;
import safekit.node.admin.web.certificate.Certificates;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterFiles;
import safekit.node.home.Home;
import safekit.node.local.CollectedReports;
import safekit.node.problem.ProblemBoard;
import safekit.node.web.WebRoute;

/** The service without systemd. A script stands for the launcher, and the test reports its port. */
class WebServiceTest {
    private static final String OPEN_TO_ALL = "Define plainhttp\nDefine httpmonitor\n";

    @TempDir private Path directory;
    private Home home;
    private Accounts accounts;
    private WebSettingsSource source;
    private WebService service;
    private final WebPresence presence = new WebPresence();
    private final ProblemBoard board = new ProblemBoard();

    @BeforeEach
    void open() throws IOException {
        home = new Home(directory.resolve("safe"), directory.resolve("var"));
        Files.createDirectories(home.var());
        Files.createDirectories(home.bin());
        Files.createDirectories(home.safe().resolve("web/conf"));
        launcher("exec tail --pid=%s -f /dev/null".formatted(ProcessHandle.current().pid()));
        var entries = new SharedEntries(home, new NoPeers());
        var cluster = new ClusterCommands(new ClusterFiles(home.cluster()), _ -> {});
        accounts = new Accounts(home, entries);
        source = new WebSettingsSource(cluster, accounts, new Certificates(home, cluster, entries));
        service = new WebService(home, source, presence);
    }

    @AfterEach
    void close() {
        service.close();
        board.close();
    }

    private void launcher(String script) throws IOException {
        Path file = home.bin().resolve("safewebserver");
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        FileTree.makeExecutable(file);
    }

    private void configure(String text) throws IOException {
        Files.writeString(home.safe().resolve("web/conf/httpd.conf"), text);
    }

    private Path file(String name) {
        return WebService.stateDirectory(home).resolve(name);
    }

    private ProcessIdentity process() throws Exception {
        await(() -> Files.exists(file("process")));
        return Objects.requireNonNull(ProcessIdentity.read(file("process")));
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(120);
        while (!condition.call()) {
            assertThat(deadline - System.nanoTime()).as("time left").isPositive();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    /** Another boot leaves marks that name another kernel. */
    private void reboot() throws IOException {
        service.close();
        for (String mark : new String[] {"started", "decided", "stopped"}) {
            if (Files.exists(file(mark))) {
                Files.writeString(file(mark), "another boot\n");
            }
        }
    }

    @Test
    void nothing_runs_before_the_setup() throws Exception {
        assertThatThrownBy(() -> service.ensureRunning(new CollectedReports()))
                .hasMessageContaining("set it up with safekit webservercfg");

        assertThat(service.status().state()).isEqualTo(State.NOT_SET_UP);
        assertThat(service.route()).isEqualTo(WebRoute.NOT_SET_UP);
        assertThat(source.current().transport()).isEqualTo(Transport.NONE);
        assertThat(file("")).doesNotExist();
    }

    @Test
    void it_starts_when_the_node_becomes_set_up_and_port_9010_follows_it() throws Exception {
        service.start(board);
        configure(OPEN_TO_ALL);
        accounts.reload();

        ProcessIdentity process = process();
        assertThat(process.isAlive()).isTrue();
        assertThat(file("configured")).hasContent("9453");
        assertThat(service.route()).isEqualTo(WebRoute.NOT_RUNNING);
        try (var _ = presence.announce(40_000, "token", null);
                var _ = presence.announce(40_001, null, "a second process has failed")) {
            service.ensureRunning(new CollectedReports());
            assertThat(process()).isEqualTo(process);
            assertThat(service.status().url()).startsWith("http://").endsWith(":9010");
            assertThat(service.route()).isEqualTo(new WebRoute.Relay(40_000, "token"));

            service.stop();

            assertThat(process.isAlive()).isFalse();
            assertThat(service.route()).isEqualTo(WebRoute.NOT_RUNNING);
            assertThat(service.status().state()).isEqualTo(State.STOPPED);
            assertThat(board.all()).isEmpty();
        }
    }

    @Test
    void a_node_with_weboff_or_a_stopped_service_does_not_start_it_at_the_setup() throws Exception {
        for (boolean stop : new boolean[] {false, true}) {
            service.setStartsAtBoot(stop);
            if (stop) {
                service.stop();
            }
            Files.deleteIfExists(file("configured"));
            configure(OPEN_TO_ALL);

            assertThatCode(service::check).doesNotThrowAnyException();

            assertThat(file("configured")).exists();
            assertThat(service.status().state()).isEqualTo(State.STOPPED);
        }
    }

    @Test
    void a_stop_lasts_until_the_next_boot_and_weboff_beyond() throws Exception {
        WebService.control(home).stop();
        assertThat(stateInNextSafeadmin()).isEqualTo(ServiceControl.State.STOPPED);
        reboot();
        assertThat(stateInNextSafeadmin()).isEqualTo(ServiceControl.State.RUNNING);

        ProcessIdentity adopted = process();
        service.setStartsAtBoot(false);
        assertThat(stateInNextSafeadmin()).isEqualTo(ServiceControl.State.RUNNING);
        assertThat(process()).isEqualTo(adopted);
        service.close();
        assertThat(adopted.isAlive()).isFalse();
        assertThat(stateInNextSafeadmin()).isEqualTo(ServiceControl.State.RUNNING);

        reboot();
        assertThat(stateInNextSafeadmin()).isEqualTo(ServiceControl.State.STOPPED);
    }

    private ServiceControl.State stateInNextSafeadmin() throws IOException {
        var control = WebService.control(home);
        control.supervise();
        return control.state();
    }

    @Test
    void a_process_that_has_inherited_the_pid_is_not_signalled() throws Exception {
        Process other = new ProcessBuilder("cat").start();
        try {
            Files.createDirectories(file(""));
            long boot = ProcessIdentity.own().boot();
            Files.writeString(file("process"), new ProcessIdentity(other.pid(), 1, boot).print());

            service.stop();

            assertThat(other.isAlive()).isTrue();
        } finally {
            other.destroy();
        }
    }

    @Test
    void a_launcher_that_fails_is_reported_with_the_command_that_shows_its_log() throws Exception {
        launcher("echo no Java; exit 1");
        configure(OPEN_TO_ALL);

        assertThatThrownBy(() -> service.ensureRunning(new CollectedReports()))
                .isInstanceOf(CommandFailed.class)
                .hasMessageContainingAll("its process has ended", "tail -n 30", "httpd.log");
        assertThat(home.var().resolve("httpd.log")).content().contains("no Java");
        assertThat(service.status().state()).isEqualTo(State.NOT_LISTENING);
    }

    @Test
    void a_slow_start_that_succeeds_just_after_a_wait_is_no_failure() {
        var running = ServiceControl.State.RUNNING;
        var listening = new WebPresence.Announcement(9453, null, null);
        var refused = new WebPresence.Announcement(9453, null, "the port is in use");
        Duration waited = Duration.ofSeconds(20);

        assertThat(WebService.hasFailedToStart(running, listening, waited)).isFalse();
        assertThat(WebService.hasFailedToStart(running, null, waited)).isFalse();
        assertThat(WebService.hasFailedToStart(running, refused, waited)).isTrue();
        assertThat(WebService.hasFailedToStart(running, null, Duration.ofMinutes(2))).isTrue();
    }

    @Test
    void https_without_a_certificate_does_not_fall_back_to_http() throws Exception {
        configure("Define useldap\n");

        assertThat(source.current().transport()).isEqualTo(Transport.NONE);
        assertThatThrownBy(() -> service.restart(new CollectedReports()))
                .hasMessageContainingAll("no certificate", "safekit webservercfg");
    }

    @Test
    void the_last_valid_settings_stay_while_httpd_conf_has_an_error() throws Exception {
        configure(OPEN_TO_ALL + "Define ServerAlias \"Ha.Example.com a/b\"\nDefine accesslog\n");
        var valid = source.current();
        assertThat(valid.hostNames()).contains("ha.example.com", "localhost").doesNotContain("a/b");

        configure("Define httpsport none\n");

        assertThat(source.current().transport()).isEqualTo(Transport.HTTP);
        assertThat(source.current().accessLog()).isTrue();
    }

    @Test
    @Tag("slow")
    void a_port_that_is_taken_is_named() throws Exception {
        configure(OPEN_TO_ALL);
        try (var _ = presence.announce(9453, null, "port 9453 is in use")) {
            assertThatThrownBy(() -> service.ensureRunning(new CollectedReports()))
                    .hasMessageContaining("did not start: port 9453 is in use");
        }
    }

    @Test
    @Tag("slow")
    void a_service_that_keeps_crashing_is_restarted_and_reported_until_it_is_stopped()
            throws Exception {
        launcher("echo started");
        configure(OPEN_TO_ALL);
        service.start(board);

        await(() -> Files.exists(file("process")));
        Path log = home.var().resolve("httpd.log");
        await(() -> Files.readAllLines(log).size() > 3);
        await(() -> !board.all().isEmpty());

        assertThat(board.all().getFirst().cause()).contains("its process has ended");
        service.stop();
        assertThat(board.all()).isEmpty();
    }
}
