package safekit.node.admin.platform.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.linux.file.FileTree;

/**
 * Runs the scripts of the packages on directories of the test instead of /opt/safekit and
 * /var/safekit. Programs that note their calls stand in for safekit, firewallcfg and systemctl.
 */
class PackageScriptsTest {
    private static final Path SCRIPTS =
            Path.of(System.getProperty("repository.root", ".."))
                    .toAbsolutePath()
                    .resolve("packaging/package");

    /** safeadmin answers while the process in its lock runs. */
    private static final String SAFEKIT =
            """
            case "$1" in
            level) kill -0 "$(cut -d ' ' -f 1 "$VAR/safeadmin.lock")" ;;
            *) echo "safekit $*" >>"$CALLS" ;;
            esac
            """;

    /** The unit does not run, and every other one is disabled. */
    private static final String SYSTEMCTL =
            """
            case "$*" in
            is-enabled*) echo disabled ;;
            show*) echo 0 ;;
            *is-active*) exit 3 ;;
            *) echo "systemctl $*" >>"$CALLS" ;;
            esac
            """;

    @TempDir Path directory;
    private Path safe;
    private Path known;
    private List<String> shell = List.of("sh");

    @BeforeEach
    void install() throws IOException {
        safe = directory.resolve("safe");
        known = directory.resolve("var/modules/db");
        Files.createDirectories(directory.resolve("systemd"));
        program("bin/systemctl", SYSTEMCTL);
        program("bin/getent", "[ -e \"$VAR/group\" ]\n");
        program("bin/groupadd", "echo \"$*\" >>\"$VAR/group\"\n");
        program("safe/safekit", SAFEKIT);
        program("safe/private/bin/firewallcfg", "echo \"firewallcfg $*\" >>\"$CALLS\"\n");
        program("safe/private/bin/close-stores", "echo close-stores >>\"$CALLS\"\n");
        program("safe/private/bin/leave", "echo leave >>\"$CALLS\"\n");
        String replicates =
                """
                <safe>
                  <macro name="SERVICES" value="app, web"/>
                  <replicated dir="%s">
                </safe>
                """
                        .formatted(directory);
        write("safe/private/modules/db/conf/safeconf.xml", replicates);
        write("safe/private/modules/web/conf/safeconf.xml", "<safe/>\n");
        write("var/modules/db/generation", "");
        write("calls", "");
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(FileTree.parent(file));
        return Files.writeString(file, text);
    }

    private void program(String name, String text) throws IOException {
        Path program = write(name, "#!/bin/sh\n" + text);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private record Outcome(int code, String said, List<String> calls) {}

    private Outcome run(String script, String... arguments) throws Exception {
        String text =
                Files.readString(SCRIPTS.resolve(script))
                        .replace("/opt/safekit", safe.toString())
                        .replace("/etc/systemd/system", directory.resolve("units").toString())
                        .replace("/var/safekit", directory.resolve("var").toString())
                        .replace("/run/systemd/system", directory.resolve("systemd").toString());
        var builder = new ProcessBuilder(new ArrayList<>(shell));
        builder.command().add(write("script", text).toString());
        builder.command().addAll(List.of(arguments));
        builder.environment().put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));
        builder.environment().put("CALLS", directory.resolve("calls").toString());
        builder.environment().put("VAR", directory.resolve("var").toString());
        Path said = directory.resolve("said");
        int code =
                builder.redirectErrorStream(true).redirectOutput(said.toFile()).start().waitFor();
        return new Outcome(
                code, Files.readString(said), Files.readAllLines(directory.resolve("calls")));
    }

    /** A program that safekit takes for safeadmin. systemd did not start it. */
    private Process safeadmin() throws IOException {
        Process daemon = new ProcessBuilder("sleep", "600").start();
        write("var/safeadmin.lock", daemon.pid() + " 1 1\n");
        try (var socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(directory.resolve("var/safeadmin.sock")));
        }
        return daemon;
    }

    @Test
    void a_removal_opens_the_data_and_says_which_services_stay_disabled() throws Exception {
        Process daemon = safeadmin();
        try {
            Outcome removal = run("prerm", "remove");
            assertThat(removal.code()).as(removal.said()).isZero();
            assertThat(removal.said()).endsWith("\n    systemctl enable --now app web\n");
            assertThat(removal.calls())
                    .containsExactly(
                            "safekit shutdown",
                            "safekit rfs open -m db",
                            "leave",
                            "systemctl stop safewebserver.service safeadmin.service safenotif.service",
                            "systemctl --quiet disable safewebserver.service safeadmin.service",
                            "close-stores",
                            "firewallcfg close");
            assertThat(daemon.isAlive()).isFalse();
            assertThat(directory.resolve("var/removed")).exists();
        } finally {
            daemon.destroy();
        }
    }

    @Test
    void without_safeadmin_replicated_data_refuses_a_removal_and_no_upgrade() throws Exception {
        Outcome removal = run("prerm", "remove");
        assertThat(removal.code()).isEqualTo(1);
        assertThat(removal.said()).contains(" db. Type\n    systemctl start safeadmin\n");
        assertThat(run("prerm", "upgrade", "2").code()).isZero();
        assertThat(run("prerm", "upgrade", "2").calls()).isEmpty();
        write("var/modules/db/rfs.open", "");
        assertThat(run("prerm", "remove").code()).isZero();
    }

    @Test
    void safenotif_restarts_after_a_change_of_version() throws Exception {
        write("var/notifications/enabled", "1\n");
        assertThat(run("postinst", "configure", "1").calls())
                .endsWith("systemctl restart safenotif.service");
    }

    @Test
    void a_release_before_the_previous_one_is_replaced_only_while_it_is_stopped() throws Exception {
        assertThat(run("preinst", "upgrade", "1").code()).isZero();
        Process daemon = safeadmin();
        try {
            Outcome refused = run("preinst", "upgrade", "1");
            assertThat(refused.code()).isEqualTo(1);
            assertThat(refused.said()).contains("previous release", "systemctl stop safeadmin\n");
            assertThat(run("preinst", "install").code()).as("over a tree").isEqualTo(1);
            assertThat(run("preinst", "abort-upgrade", "1").code()).isZero();

            write("safe/private/bin/trust", "");
            assertThat(run("preinst", "upgrade", "1").code()).isZero();
        } finally {
            daemon.destroy();
        }
    }

    @Test
    void a_fresh_node_is_told_to_run_init_and_one_with_a_cluster_is_not() throws Exception {
        assertThat(run("postinst", "configure", "").said()).contains("\n    safekit init ");
        write("var/cluster/cluster.xml", "<cluster/>");
        assertThat(run("postinst", "configure", "").said()).doesNotContain("safekit init");
    }

    @Test
    void a_safeadmin_that_runs_without_systemd_goes_on_after_the_installation() throws Exception {
        assertThat(run("postinst", "configure", "").calls())
                .endsWith("systemctl start safeadmin.service");
        write("calls", "");
        Process daemon = safeadmin();
        try {
            Outcome installation = run("postinst", "configure", "");
            assertThat(installation.code()).as(installation.said()).isZero();
            assertThat(installation.said())
                    .contains(
                            "\n    kill " + daemon.pid() + " && ",
                            " && systemctl start safeadmin\n");
            assertThat(installation.calls())
                    .containsExactly(
                            "systemctl --quiet enable safeadmin.service",
                            "systemctl --quiet enable safewebserver.service",
                            "systemctl daemon-reload",
                            "systemctl restart safewebserver.service");
            assertThat(daemon.isAlive()).isTrue();
        } finally {
            daemon.destroy();
        }
    }

    @Test
    void a_purge_leaves_only_quarantines_that_hold_something() throws Exception {
        Path full = write("var/modules/db/quarantine/20261128T094000Z-01/manifest", "kept\n");
        Files.createDirectories(known.resolve("quarantine/20261129T094000Z-02"));
        Outcome purge = run("postrm", "purge");
        assertThat(purge.code()).as(purge.said()).isZero();
        assertThat(purge.said())
                .contains("\n    " + directory + "\n", "\n    " + FileTree.parent(full) + "\n")
                .doesNotContain("20261129");
        assertThat(safe).doesNotExist();
        try (var left = Files.walk(directory.resolve("var"))) {
            assertThat(left.filter(Files::isRegularFile)).containsExactly(full);
        }
        Files.delete(full);
        run("postrm", "purge");
        assertThat(directory.resolve("var")).doesNotExist();
    }

    @Test
    void the_group_is_created_once() throws Exception {
        assertThat(run("postinst", "configure", "").code()).isZero();
        assertThat(run("postinst", "configure", "1.0").code()).isZero();
        assertThat(directory.resolve("var/group")).hasContent("--system safekit");
    }

    @Test
    void a_purge_empties_directories_that_are_mount_points() throws Exception {
        Files.createDirectory(directory.resolve("var/lost+found"));
        // The script runs in a mount namespace of its own.
        String mounts = "mount --bind $VAR $VAR && mount --bind %1$s %1$s".formatted(safe);
        shell = List.of("unshare", "-m", "sh", "-c", mounts + " && exec sh \"$@\"", "sh");
        Outcome purge = run("postrm", "purge");
        assertThat(purge.code()).as(purge.said()).isZero();
        assertThat(purge.said()).doesNotContain("quarantine", "busy");
        assertThat(safe).isEmptyDirectory();
        assertThat(directory.resolve("var").toFile().list()).containsExactly("lost+found");
    }
}
