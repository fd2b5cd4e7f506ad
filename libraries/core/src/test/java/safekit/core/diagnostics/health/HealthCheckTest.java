package safekit.core.diagnostics.health;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.core.diagnostics.health.Examples.DATA;
import static safekit.core.diagnostics.health.Examples.STOP;
import static safekit.core.diagnostics.health.Examples.group;
import static safekit.core.diagnostics.health.Examples.node;
import static safekit.core.diagnostics.health.Examples.ownedBy;
import static safekit.core.diagnostics.health.Examples.primary;
import static safekit.core.diagnostics.health.Examples.secondary;
import static safekit.core.diagnostics.health.Examples.silent;
import static safekit.core.diagnostics.health.Examples.user;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import safekit.core.config.module.application.ApplicationKind;
import safekit.core.diagnostics.health.Fact.Kind;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.status.ConfiguredProtection;
import safekit.core.diagnostics.status.ProtectionState;

class HealthCheckTest {
    private static final long GIB = 1L << 30;

    /** The warnings and errors, each followed by its commands. */
    private static List<String> findings(NodeFacts... nodes) {
        return findings(Examples.compare(nodes));
    }

    private static List<String> findings(ModuleHealth health) {
        var lines = new ArrayList<String>();
        for (CheckResult result : health.results()) {
            if (result.level() != CheckResult.Level.OK) {
                lines.add(result.level() + " " + result.what(Language.ENGLISH));
                result.remedies().forEach(step -> lines.add(step.node() + "$ " + step.command()));
            }
        }
        return lines;
    }

    private static Fact unit(String name, String load, boolean enabled, boolean running) {
        boolean worker = name.contains("@");
        return new Fact.Unit("postgresql", name + ".service", worker, load, enabled, running, "");
    }

    private static Fact loaded(String name) {
        return unit(name, "loaded", false, false);
    }

    private static Fact installed(String name, String version) {
        return new Fact.InstalledPackage("postgresql", name, version, "apt-get");
    }

    private static Fact volume(String type, long freeBytes, long freeInodes) {
        return new Fact.Volume(DATA, DATA, type, false, 10 * GIB, freeBytes, 1000, freeInodes);
    }

    @Test
    void equal_nodes_have_no_findings() {
        assertThat(findings(Examples.pairWithUids(102, 102))).isEmpty();
    }

    @Test
    void swapped_uids_are_an_error_with_one_command_for_both_users() {
        assertThat(
                        findings(
                                primary(ownedBy(102), user("postgres", 102), user("redis", 101)),
                                secondary(ownedBy(102), user("postgres", 101), user("redis", 102))))
                .containsExactly(
                        "ERROR The user postgres has uid 102 on node1 and uid 101 on node2, where"
                                + " 102 is redis",
                        "node2$ safekit -r setids user:postgres:102 user:redis:101");
    }

    @Test
    void without_a_primary_the_node_whose_accounts_match_the_data_stays_unchanged() {
        assertThat(
                        findings(
                                node(
                                        "node1",
                                        STOP,
                                        ownedBy(102),
                                        user("postgres", 101),
                                        user("redis", 102)),
                                node("node2", STOP, ownedBy(102), user("postgres", 102))))
                .contains("node1$ safekit -r setids user:postgres:102");
    }

    @Test
    void a_missing_user_is_created_with_its_group_and_is_an_error_only_for_the_application() {
        Fact[] accounts = {user("postgres", 102), group("postgres", 110)};
        assertThat(findings(primary(accounts).with(List.of(ownedBy(102))), secondary()))
                .containsExactly(
                        "ERROR The user postgres has uid 102 on node1 and does not exist on node2",
                        "node2$ safekit -r setids user:postgres:102:postgres:/var/lib/postgresql:"
                                + "/bin/bash group:postgres:110");
        Fact strayFile = new Fact.Owner(DATA, Kind.USER, 1000, false);
        assertThat(findings(primary(strayFile, user("alice", 1000)), secondary()).getFirst())
                .startsWith("WARN The user alice");
    }

    @Test
    void a_different_gid_is_an_error_only_if_access_depends_on_the_group() {
        for (boolean essential : List.of(true, false)) {
            Fact owner = new Fact.Owner(DATA, Kind.GROUP, 110, essential);
            assertThat(findings(primary(owner, group("app", 110)), secondary(group("app", 111))))
                    .containsExactly(
                            (essential ? "ERROR" : "WARN")
                                    + " The group app has gid 110 on node1 and gid 111 on node2",
                            "node2$ safekit -r setids group:app:110");
        }
    }

    @Test
    void accounts_that_could_not_be_read_are_not_taken_for_missing() {
        assertThat(
                        findings(
                                primary(ownedBy(102), user("postgres", 102)),
                                secondary(new Fact.Gap(Fact.Topic.ACCOUNTS, "no answer", true))))
                .containsExactly(
                        "WARN The accounts of node2 could not be checked: no answer",
                        "node2$ safekit status");
    }

    @Test
    void services_must_exist_and_be_neither_masked_nor_enabled_nor_running_on_the_secondary() {
        NodeFacts primary =
                primary(unit("postgresql", "loaded", false, true), installed("postgresql", "15"));
        assertThat(findings(primary, secondary(unit("postgresql", "not-found", false, false))))
                .startsWith(
                        "ERROR The service postgresql.service does not exist on node2",
                        "node2$ safekit maintenance run -m db -- apt-get install -y postgresql");
        assertThat(findings(primary, secondary(unit("postgresql", "masked", false, false))))
                .startsWith(
                        "ERROR The service postgresql.service is masked on node2",
                        "node2$ systemctl unmask postgresql.service");
        assertThat(findings(primary, secondary(unit("postgresql", "loaded", true, true))))
                .startsWith(
                        "ERROR postgresql.service is running on the secondary node2",
                        "node2$ systemctl stop postgresql.service",
                        "WARN postgresql.service is enabled on node2",
                        "node2$ systemctl disable postgresql.service");
    }

    @Test
    void another_major_version_of_postgresql_is_an_error() {
        assertThat(
                        findings(
                                primary(loaded("postgresql"), loaded("postgresql@15-main")),
                                secondary(loaded("postgresql"), loaded("postgresql@16-main"))))
                .containsExactly(
                        "ERROR The service postgresql@15-main.service does not exist on node2");
    }

    @Test
    void a_file_of_the_start_command_must_exist_where_another_node_has_it() {
        var present = new Fact.StartFile("postgresql", "/etc/db.conf", true);
        var absent = new Fact.StartFile("postgresql", "/etc/db.conf", false);
        Fact unit = loaded("postgresql");
        assertThat(findings(primary(unit, present), secondary(unit, absent)))
                .containsExactly(
                        "ERROR The file /etc/db.conf of postgresql does not exist on node2");
        assertThat(findings(primary(unit, absent), secondary(unit, absent))).isEmpty();
    }

    @Test
    void different_versions_and_configuration_files_are_warnings() {
        assertThat(
                        findings(
                                primary(
                                        loaded("postgresql"),
                                        installed("postgresql-15", "15.8"),
                                        new Fact.ConfigFile("postgresql", "/etc/a", "1"),
                                        new Fact.ConfigFile("postgresql", "/etc/b", "1")),
                                secondary(
                                        loaded("postgresql"),
                                        installed("postgresql-15", "15.7"),
                                        new Fact.ConfigFile("postgresql", "/etc/a", "2"))))
                .filteredOn(line -> !line.contains("$"))
                .containsExactly(
                        "WARN The package postgresql-15 is 15.8 on node1 and 15.7 on node2",
                        "WARN Configuration files of postgresql differ between node1 and node2:"
                                + " /etc/a, /etc/b (only on node1)");
    }

    @Test
    void the_accounts_and_packages_of_the_nodes_do_not_matter_to_a_self_contained_module() {
        var server =
                new CheckedModule(
                        "db",
                        true,
                        true,
                        new ApplicationKind.SelfContained(Optional.empty(), List.of(), List.of()),
                        2,
                        Examples.DB.protection(),
                        List.of(),
                        "userconfig.xml");
        NodeFacts first =
                primary(
                        ownedBy(104),
                        user("postgres", 104),
                        loaded("postgresql"),
                        installed("postgresql-15", "15.8"),
                        new Fact.ConfigFile("postgresql", "/etc/a", "1"));
        NodeFacts second = secondary(loaded("postgresql"), installed("postgresql-15", "15.7"));
        assertThat(Examples.compare(first, second).results())
                .filteredOn(each -> each.level() != CheckResult.Level.OK)
                .hasSize(3);
        assertThat(findings(HealthCheck.compare(server, List.of(first, second)))).isEmpty();
    }

    @Test
    void a_full_volume_is_an_error_and_a_nearly_full_one_a_warning() {
        NodeFacts primary = primary(volume("ext4", 5 * GIB, 500));
        String subject = "The volume of " + DATA + " on node2 ";
        assertThat(findings(primary, secondary(volume("ext4", 0, 500))))
                .startsWith("ERROR " + subject + "is full");
        assertThat(findings(primary, secondary(volume("ext4", GIB * 5, 0))))
                .startsWith("ERROR " + subject + "has no free inodes");
        assertThat(findings(primary, secondary(volume("ext4", GIB / 2, 50))))
                .contains(
                        "WARN " + subject + "has only 512 of 10240 MiB free",
                        "WARN " + subject + "has only 50 of 1000 inodes free");
    }

    @Test
    void volumes_that_are_unmounted_too_small_or_of_another_type_are_warnings() {
        var small = new Fact.Volume(DATA, "/", "ext4", false, GIB, GIB / 2, 0, 0);
        assertThat(
                        findings(
                                primary(volume("xfs", 5 * GIB, 500)),
                                node("node2", STOP, small, new Fact.Unmounted(DATA, DATA))))
                .contains(
                        "WARN " + DATA + " is listed in /etc/fstab but not mounted on node2",
                        "WARN "
                                + DATA
                                + " holds about 5120 MiB on node1, but node2 has room for only 1024 MiB",
                        "WARN " + DATA + " is on xfs on node1 and on ext4 on node2",
                        "ERROR node2 is not an up-to-date secondary: its state is STOP NotReady");
    }

    @Test
    void network_findings_are_warnings() {
        var exposed =
                new CheckedModule(
                        "db",
                        true,
                        true,
                        new ApplicationKind.Native(),
                        1,
                        new ConfiguredProtection(
                                ProtectionState.Kind.NONE,
                                "",
                                "",
                                ProtectionState.Standing.EXPOSED),
                        List.of("node3"),
                        "userconfig.xml");
        NodeFacts first =
                primary(
                        new Fact.Link("lan", "eth0", 9000),
                        new Fact.Clock(0, 1),
                        new Fact.Heartbeat("lan", 8888, true),
                        new Fact.Port("node2", "10.0.0.2", 5600, "Connect timed out"));
        NodeFacts second =
                secondary(
                        new Fact.Link("lan", "eth1", 1500),
                        new Fact.Clock(-30_000, 5),
                        new Fact.Heartbeat("lan", 8888, false));
        assertThat(findings(HealthCheck.compare(exposed, List.of(first, second))))
                .contains(
                        "node1$ ip link set dev eth0 mtu 1500", "$ safekit arbiter add node3 -m db")
                .filteredOn(line -> !line.contains("$"))
                .containsExactly(
                        "WARN The MTU on the network lan is 9000 on node1 and 1500 on node2",
                        "WARN The clocks of node1 and node2 differ by 30 s",
                        "WARN node1 cannot reach TCP port 5600 of node2 at 10.0.0.2: Connect timed out",
                        "WARN node2 receives no heartbeat on the network lan (UDP port 8888)",
                        "WARN Heartbeats use a single network",
                        "WARN Nothing protects the mirror against split brain");
    }

    @Test
    void a_slow_answer_is_not_taken_for_a_wrong_clock() {
        assertThat(findings(primary(new Fact.Clock(0, 1)), secondary(new Fact.Clock(2500, 1200))))
                .isEmpty();
    }

    @Test
    void an_older_peer_is_a_warning_and_a_dead_one_an_error() {
        assertThat(findings(primary(), silent("node2", Fact.Cause.OLD_VERSION)))
                .startsWith("WARN node2 runs a version of SafeKit that is too old");
        assertThat(findings(primary(), silent("node2", Fact.Cause.OFFLINE)))
                .startsWith("ERROR node2 is unreachable");
    }

    @Test
    void the_packages_of_a_replaced_service_are_compared_if_both_nodes_report_them() {
        NodeFacts primary = primary(installed("postgresql-15", "15.8"));
        assertThat(findings(primary, secondary(installed("postgresql-15", "15.6"))))
                .contains(
                        "node2$ safekit maintenance run -m db -- apt-get install -y postgresql-15");
        assertThat(findings(primary, secondary(installed("postgresql-15", "15.8")))).isEmpty();
        assertThat(findings(primary, secondary())).isEmpty();
    }

    @Test
    void a_port_of_the_application_that_only_one_firewall_blocks_is_an_error() {
        Fact open = new Fact.ClosedPorts("tcp", "", "");
        Fact closed = new Fact.ClosedPorts("tcp", "1-21,23-65535", "ufw allow {}/tcp");
        NodeFacts listening =
                primary(
                        loaded("postgresql"),
                        new Fact.Listener("postgresql.service", "tcp", 5432),
                        new Fact.Listener("grafana.service", "tcp", 3000));
        NodeFacts standby = secondary(loaded("postgresql"));
        assertThat(findings(listening.with(List.of(open)), standby.with(List.of(closed))))
                .containsExactly(
                        "ERROR The firewall of node2 blocks the application's port 5432/tcp, and that of node1 does not",
                        "node2$ ufw allow 5432/tcp");
        assertThat(findings(listening.with(List.of(closed)), standby.with(List.of(open))))
                .contains("node1$ ufw allow 5432/tcp");
        assertThat(findings(listening.with(List.of(closed)), standby.with(List.of(closed))))
                .isEmpty();
        assertThat(findings(listening.with(List.of(closed)), standby))
                .as("an earlier release")
                .isEmpty();
    }

    @Test
    void a_node_that_cannot_take_the_scheduled_backups_is_an_error() {
        assertThat(
                        findings(
                                primary(),
                                secondary(new Fact.Risk(ProblemCode.BACKUP_NEEDS_RESTIC.here()))))
                .containsExactly("ERROR restic is not installed on node2");
    }

    @Test
    void every_kind_of_fact_survives_the_codec_and_unknown_lines_are_skipped() {

        List<Fact> facts =
                primary(
                                new Fact.Reported(ProblemCode.DEGRADED.here().in("db")),
                                new Fact.Risk(ProblemCode.NOT_STARTED_AT_BOOT.here()),
                                new Fact.StartObstacle("tab\tline\n\r%09"),
                                volume("ext4", 1, 2),
                                new Fact.Unmounted("/a/b", "/a"),
                                new Fact.Contents("/a", 3),
                                ownedBy(4_000_000_000L),
                                user("postgres", 102),
                                unit("postgresql", "loaded", true, false),
                                new Fact.StartFile("s", "/etc/s", true),
                                installed("p", "1"),
                                new Fact.BrokenPackage("p", "unpacked"),
                                new Fact.LeftBehind("/srv/a b", 7, true),
                                new Fact.Disk("/srv", true),
                                new Fact.Listener("", "tcp", 80),
                                new Fact.ClosedPorts("udp", "1-52", "ufw allow {}/udp"),
                                new Fact.ConfigFile("s", "/etc/s", "00"),
                                new Fact.Link("lan", "eth0", 1500),
                                new Fact.Port("node2", "::1", 4800, ""),
                                new Fact.Heartbeat("lan", 8888, true),
                                new Fact.Clock(5, 6),
                                new Fact.Gap(Fact.Topic.OWNERS, "late", true),
                                new Fact.NoAnswer(Fact.Cause.NOT_CONFIGURED, ""))
                        .facts();
        assertThat(facts).hasSameSizeAs(Fact.class.getPermittedSubclasses());
        String text = facts.stream().map(FactCodec::print).collect(Collectors.joining("\tnew\n"));
        assertThat(FactCodec.parse("future\t1\nclock\tx\n" + text)).isEqualTo(facts);
    }
}
