package safekit.node.errd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.ha.checker.RestartGrace.Presence;

/** Finds the units behind the name of a service, and whether they run. */
class ResolvedServiceTest {
    private static final String ACTIVE = "ActiveState=active";

    private RecordedSystemd systemd;

    @BeforeEach
    void boot(@TempDir Path root) throws IOException {
        systemd = new RecordedSystemd(root);
    }

    private ResolvedService service(String name) throws IOException {
        return ResolvedService.of(systemd.systemctl(), name);
    }

    @Test
    void every_spelling_of_systemctl_works() throws IOException {
        systemd.unit("web@1.service", ACTIVE);
        systemd.unit("web.socket", ACTIVE);
        for (String name : List.of("web@1", "web@1.service", "web.socket", "web@*")) {
            assertThat(service(name).isActive()).as(name).isTrue();
            assertThat(service(name).realName()).isEqualTo(name);
        }
        for (String name : List.of("other", "other@*")) {
            assertThat(service(name).exists()).as(name).isFalse();
            assertThat(service(name).presence()).as(name).isNotEqualTo(Presence.RUNNING);
        }
    }

    @Test
    void an_alias_is_resolved_after_disable_has_removed_it() throws IOException {
        systemd.unit("redis-server.service", ACTIVE);
        systemd.disabledAlias("redis-server.service", "redis.service");
        assertThat(service("redis").isActive()).isTrue();
        assertThat(service("redis").realName()).isEqualTo("redis-server");
        assertThat(service("redis.service").realName()).isEqualTo("redis-server.service");
        systemd.disabledAlias("valkey.service", "redis.service");
        assertThat(service("redis").exists()).as("an ambiguous alias").isFalse();
    }

    @Test
    void a_service_that_crashes_repeatedly_does_not_run() throws IOException {
        systemd.unit("db.service", "ActiveState=activating", "SubState=start");
        assertThat(service("db").presence()).isEqualTo(Presence.RUNNING);
        assertThat(service("db").isActive()).isFalse();
        systemd.unit("db.service", "ActiveState=activating", "SubState=auto-restart");
        assertThat(service("db").presence()).isNotEqualTo(Presence.RUNNING);
    }

    /** systemd 252 prints these properties for postgresql.service of Debian 12. */
    @Test
    void a_wrapper_counts_by_its_workers() throws IOException {
        systemd.unit(
                "postgresql.service",
                ACTIVE,
                "MainPID=0",
                "Requires=system.slice sysinit.target",
                "Wants=postgresql@15-main.service network-online.target",
                "ConsistsOf=postgresql@15-main.service postgresql@13-old.service");
        systemd.unit("postgresql@15-main.service", ACTIVE, "TriggeredBy=\"a\\\\x2db.timer\"");
        assertThat(service("postgresql").isActive()).isTrue();
        assertThat(service("postgresql").triggers()).containsExactly("a\\x2db.timer");
        systemd.unit("postgresql@15-main.service", "ActiveState=failed");
        assertThat(service("postgresql").presence()).isNotEqualTo(Presence.RUNNING);
    }

    @Test
    void a_failure_of_systemctl_is_passed_on() throws IOException {
        systemd.fail("System has not been booted with systemd");
        assertThatThrownBy(() -> service("db"))
                .hasMessage("systemctl says: System has not been booted with systemd");
    }

    @Test
    void a_worker_that_its_own_condition_skipped_is_not_required() throws IOException {
        String worker = "rpc-svcgssd.service";
        Path file = systemd.systemctl().root().resolve("unit-file");
        Files.writeString(file, "[Unit]\nConditionPathExists=/etc/krb5.keytab\n");
        systemd.unit("nfs-server.service", ACTIVE, "Wants=" + worker, "ConsistsOf=" + worker);
        String inactive = "ActiveState=inactive\nFragmentPath=/unit-file\nConditionResult=no";

        systemd.unit(worker, inactive, "ConditionTimestampMonotonic=0");
        assertThat(service("nfs-server").isActive()).as("never started").isFalse();
        systemd.unit(worker, inactive, "ConditionTimestampMonotonic=8150321");
        assertThat(service("nfs-server").isActive()).isTrue();
        assertThat(service("nfs-server").presence()).isEqualTo(Presence.RUNNING);
        assertThat(service(worker).isActive()).as("named in SERVICES").isFalse();
        Files.writeString(file, "[Unit]\n");
        assertThat(service("nfs-server").isActive()).as("blocked by a drop-in").isFalse();
    }
}
