package safekit.node.errd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.config.module.application.Errd;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.xml.Source;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;

/** Watches real processes, which have names that no other process has. */
class ProcessMonitorTest implements ProcessMonitor.Results {
    private static final Duration CYCLE = Duration.ofMillis(50);
    private static final Duration NEVER = Duration.ofHours(1);

    private final String name = "skt" + ProcessHandle.current().pid();

    /** Like the event loop, it drops the results that arrive after its end. */
    private final ExecutorService deciding =
            new ScheduledThreadPoolExecutor(1, new ThreadPoolExecutor.DiscardPolicy());

    private final Map<String, String> resources = new ConcurrentHashMap<>();
    private final Map<String, Integer> failures = new ConcurrentHashMap<>();
    private final BlockingQueue<String> notes = new LinkedBlockingQueue<>();
    private final Set<Long> own = ConcurrentHashMap.newKeySet();
    private Errd.Detection detection = Errd.Detection.POLL;
    @TempDir private Path directory;

    @AfterEach
    void end() {
        deciding.shutdownNow();
    }

    @Test
    void a_process_is_found_by_its_name_and_missed_when_it_is_killed() throws Exception {
        Process running = run("60");
        try (var monitor = monitor(process(name, "", "", 1))) {
            becomes("up");
            running.destroyForcibly().waitFor();
            becomes("down");
            assertThat(failures).containsEntry("proc." + name, 0);
            deciding.submit(() -> monitor.show(_ -> 0)).get();
            assertThat(resources).containsEntry("proc." + name, "init");
        }
    }

    @Test
    void a_name_that_is_longer_than_the_kernel_keeps_is_found_as_it_is() throws Exception {
        String whole = name + "_with_a_long_name";
        Path file = Files.createSymbolicLink(directory.resolve(whole), Path.of("/bin/sleep"));
        Process running = new ProcessBuilder(file.toString(), "64").start();
        try (var _ = monitor(process(whole, "", "", 1))) {
            becomes(whole, "up");
        } finally {
            running.destroyForcibly().waitFor();
            Files.delete(file);
        }
    }

    @Test
    void expressions_choose_by_name_and_arguments() throws Exception {
        Process one = run("61");
        Process two = run("62");
        try (var _ = monitor(process("both", name + "$", "6[12]$", 2))) {
            becomes("both", "up");
            two.destroyForcibly().waitFor();
            becomes("both", "down");
            assertThat(failures).containsEntry("proc.both", 1);
        } finally {
            one.destroyForcibly();
        }
    }

    @Test
    void a_process_of_another_account_hides_no_crash() throws Exception {
        Process stranger = runAs(47201);
        Process server = runAs(47202);
        var all = new ArrayList<>(List.of(stranger, server));
        own.add(server.pid());
        try (var _ = monitor(process(name, "", "", 1))) {
            becomes("up");
            server.destroyForcibly().waitFor();
            becomes("down");
            assertThat(failures).containsEntry("proc." + name, 0);
            all.add(runAs(47202)); // As an administrator would, by hand.
            becomes("up");
        } finally {
            all.forEach(Process::destroyForcibly);
        }
    }

    @Test
    void any_account_counts_unless_the_module_has_started_enough_processes_itself()
            throws Exception {
        List<Process> all = List.of(runAs(47201), runAs(47202), runAs(0));
        try {
            var found = new ArrayList<ProcessEntry>();
            for (Process each : all) {
                found.add(Objects.requireNonNull(ProcessTable.byId(each.pid())));
            }
            var ofUser = new LookAlikes(found.get(1)::equals);
            assertThat(ofUser.removeFrom(process(name, "", "", 2), found)).isEqualTo(found);
            assertThat(ofUser.removeFrom(process(name, "", "", 1), found))
                    .isEqualTo(found.subList(1, 3));
            ofUser.forget(process(name, "", "", 1));
            assertThat(ofUser.removeFrom(process(name, "", "", 1), found.subList(0, 1))).hasSize(1);

            var ofRoot = new LookAlikes(found.get(2)::equals);
            assertThat(ofRoot.removeFrom(process(name, "", "", 1), found)).isEqualTo(found);
            assertThat(ofRoot.removeFrom(process(name, "", "67", 1), found))
                    .containsOnly(found.get(2));
        } finally {
            all.forEach(Process::destroyForcibly);
        }
    }

    @Test
    void a_module_owns_the_units_of_its_services_and_agents() {
        assertThat(
                        Stream.of(
                                        "postgresql@15-main.service",
                                        "mariadb.service",
                                        "safekit-ocf-db:ip.scope",
                                        "safekit-ocf-db2:ip.scope",
                                        "postgresql-exporter.service",
                                        "user@1000.service",
                                        "session-4.scope")
                                .filter(unit ->
                                        LookAlikes.isUnitOf(
                                                "db",
                                                List.of("postgresql", "mariadb.service"),
                                                unit)))
                .containsExactly(
                        "postgresql@15-main.service", "mariadb.service", "safekit-ocf-db:ip.scope");
    }

    /** Returns when the process has its name. It ends with its input. */
    private Process runAs(int uid) throws IOException {
        Process process =
                new ProcessBuilder(
                                "setpriv",
                                "--reuid=" + uid,
                                "sh",
                                "-c",
                                "printf %s $0 >/proc/$$/comm; echo; read line",
                                name,
                                "67")
                        .start();
        assertThat(process.getInputStream().read()).isEqualTo('\n');
        return process;
    }

    @Test
    void another_configuration_disturbs_only_what_it_changes() throws Exception {
        Process running = run("63");
        try (var monitor = monitor(process(name, "", "", 1))) {
            becomes("up");
            reconfigure(monitor, NEVER, process(name, "", "", 1), process("gone", "", "", 1));
            assertThat(resources)
                    .containsEntry("proc." + name, "up")
                    .containsEntry("proc.gone", "init");
            reconfigure(monitor, CYCLE, process(name, "", "", 1), process("gone", "", "", 1));
            becomes("gone", "down");
            reconfigure(monitor, CYCLE, process(name, "", "", 2));
            assertThat(resources).containsOnlyKeys("proc." + name);
            becomes("down");
        } finally {
            running.destroyForcibly();
        }
    }

    @Test
    void immediate_detection_follows_a_restart_and_reports_a_crash_without_a_poll()
            throws Exception {
        detection = Errd.Detection.IMMEDIATE;
        Process running = run("65");
        try (var monitor = monitor(process(name, "", "", 1))) {
            becomes("up");
            reconfigure(monitor, NEVER, process(name, "", "", 1));
            running.destroy();
            assertThat(notes.take()).endsWith("may be restarting");
            running = run("66");
            Files.writeString(directory.resolve("pid"), running.pid() + "\n/srv/data\n");
            assertThat(notes.take()).endsWith("is running again");
            assertThat(failures).isEmpty();

            running.destroyForcibly();
            becomes("down");
            assertThat(failures).containsEntry("proc." + name, 0);
        } finally {
            running.destroyForcibly();
        }
    }

    private void reconfigure(ProcessMonitor monitor, Duration cycle, MonitoredProcess... processes)
            throws Exception {
        deciding.submit(
                        () -> {
                            monitor.reconfigure(errd(cycle, processes));
                            monitor.show(name -> name.equals("both") ? 1 : 0);
                        })
                .get();
    }

    private Errd errd(Duration cycle, MonitoredProcess... processes) {
        return new Errd(cycle, detection, NEVER, List.of(processes), Source.NOWHERE);
    }

    private MonitoredProcess process(String name, String names, String arguments, int atLeast) {
        return new MonitoredProcess(
                name,
                false,
                names,
                arguments,
                atLeast,
                -1,
                "noaction",
                List.of(),
                "both",
                0,
                directory.resolve("pid").toString(),
                Source.NOWHERE);
    }

    private ProcessMonitor monitor(MonitoredProcess process) throws Exception {
        var errd = errd(CYCLE, process);
        var monitor =
                new ProcessMonitor(errd, this, deciding, each -> own.contains((long) each.id()));
        deciding.submit(() -> monitor.show(name -> name.equals("both") ? 1 : 0)).get();
        return monitor;
    }

    private Process run(String seconds) throws IOException {
        Path file = directory.resolve(name);
        if (Files.notExists(file)) {
            Files.copy(Path.of("/bin/sleep"), file);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        }
        return new ProcessBuilder(file.toString(), seconds).start();
    }

    private void becomes(String value) {
        becomes(name, value);
    }

    private void becomes(String process, String value) {
        while (!value.equals(resources.get("proc." + process))) {
            LockSupport.parkNanos(1_000_000);
        }
        // Waits until everything that follows from it is done.
        CompletableFuture.runAsync(() -> {}, deciding).join();
    }

    @Override
    public void set(String resource, String value) {
        resources.put(resource, value);
    }

    @Override
    public void remove(String resource) {
        resources.remove(resource);
    }

    @Override
    public void failed(MonitoredProcess process, int running, boolean again) {
        failures.put("proc." + process.name(), running);
    }

    @Override
    public void note(String text) {
        notes.add(text);
    }

    @Override
    public void unknown(String why) {
        throw new AssertionError(why);
    }
}
