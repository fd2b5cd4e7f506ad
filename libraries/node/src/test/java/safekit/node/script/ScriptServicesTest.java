package safekit.node.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.ha.script.ScriptCall;
import safekit.core.ha.script.ScriptCall.Timeout;
import safekit.node.errd.RecordedSystemd;
import safekit.node.errd.ShutdownOrder;

/** Which services the scripts find in SERVICES. */
class ScriptServicesTest {
    private static final ScriptCall START = call("start_prim", Timeout.NONE);
    private static final ScriptCall STOP = call("stop_prim", Timeout.NICE);
    private static final ScriptCall FORCE = call("stop_prim", Timeout.FORCE);

    private final List<String> log = new ArrayList<>();
    @TempDir private Path directory;
    private RecordedSystemd systemd;
    private ScriptServices services;

    @BeforeEach
    void boot() throws IOException {
        systemd = new RecordedSystemd(directory);
        services = anotherProcess();
    }

    private ScriptServices anotherProcess() {
        return new ScriptServices(directory, systemd.systemctl(), log::add);
    }

    private static ScriptCall call(String name, Timeout timeout, String... extra) {
        return new ScriptCall(name, List.of(), List.of(extra), timeout);
    }

    private String run(ScriptCall call, String configured) {
        Map<String, String> environment = services.before(call, Map.of("SERVICES", configured));
        services.after(call);
        return environment.getOrDefault("SERVICES", "");
    }

    @Test
    void what_was_started_is_stopped_once_even_after_a_crash() {
        assertThat(run(START, "old,db")).isEqualTo("old,db");
        assertThat(run(STOP, "db, new")).isEqualTo("old, db, new");
        services = anotherProcess();
        assertThat(run(FORCE, "db, new")).isEqualTo("old, db, new");
        assertThat(run(FORCE, "db, new")).isEqualTo("db, new");
        assertThat(log).isEmpty();
    }

    @Test
    void a_restart_of_some_services_does_not_forget_the_others() {
        run(START, "old, db");
        run(call("stop_prim", Timeout.FORCE, "-Services", "db"), "db");
        run(call("start_prim", Timeout.NONE, "-Services", "db"), "db");
        assertThat(run(STOP, "db")).isEqualTo("old, db");
    }

    @Test
    void a_removed_service_is_forgotten_once_it_has_been_stopped() {
        run(START, "old, db");
        assertThat(run(call("stop_prim", Timeout.FORCE, "-Services", "old"), "db"))
                .isEqualTo("old, db");
        run(call("start_prim", Timeout.NONE, "-Services", "db"), "db");
        assertThat(run(STOP, "db")).isEqualTo("db");
    }

    @Test
    void a_list_from_before_a_reboot_is_forgotten() {
        run(START, "old");
        services = anotherProcess();
        run(call("prestart", Timeout.NONE), "db");
        assertThat(run(FORCE, "db")).isEqualTo("db");
    }

    @Test
    void scripts_get_real_names_instead_of_aliases() throws IOException {
        systemd.unit("redis-server.service");
        systemd.disabledAlias("redis-server.service", "redis.service");
        assertThat(run(START, "db redis")).isEqualTo("db redis-server");
        assertThat(services.arguments(call("start_prim", Timeout.NONE, "-Services", "redis, db")))
                .containsExactly("-Services", "redis-server, db");
    }

    @Test
    void a_failure_of_systemctl_does_not_keep_a_script_from_running() throws IOException {
        systemd.fail("Failed to connect to bus");
        assertThat(run(STOP, "redis")).isEqualTo("redis");
        assertThat(log).isNotEmpty().allMatch(line -> line.endsWith("Failed to connect to bus"));
    }

    @Test
    void only_units_that_would_wait_for_safeadmin_are_stopped_out_of_order() throws Exception {
        systemd.unit("dns.service", "Job=1", "Before=nss-lookup.target shutdown.target");
        systemd.unit("db.service", "Job=2", "Before=shutdown.target");
        systemd.unit("nss-lookup.target", "Job=3", "Before=safeadmin.service");
        ShutdownOrder.release(systemd.systemctl(), List.of("dns", "db"));
        assertThat(systemd.calls()).as("while safeadmin is not being stopped").isEmpty();
        systemd.unit("safeadmin.service", "Job=4");
        services.before(STOP, Map.of("SERVICES", "dns, db"));
        try {
            // More than once: the script may queue another job after the first has run.
            while (systemd.calls().lines().count() < 2) {
                assertThat(Thread.currentThread().isInterrupted()).as("timed out").isFalse();
                LockSupport.parkNanos(20_000_000);
            }
        } finally {
            services.after(STOP);
        }
        assertThat(systemd.calls().lines())
                .containsOnly("stop --no-block --job-mode=ignore-dependencies -- dns.service");
    }
}
