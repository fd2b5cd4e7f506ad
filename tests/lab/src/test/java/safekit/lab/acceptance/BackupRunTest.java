package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.acceptance.WithArbiter.PROGRESS;
import static safekit.lab.acceptance.WithArbiter.awaitStatus;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.lab.host.Await;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;
import safekit.lab.product.PostgresScripts;

/**
 * {@code backup run} on PostgreSQL under pgbench: whatever interrupts it, nothing is lost and
 * nothing is left behind.
 */
@EnabledIf(
        value = "safekit.lab.acceptance.PostgresTest#isInstalled",
        disabledReason = "PostgreSQL is not installed: apt-get install postgresql")
@Tag("lab")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BackupRunTest {
    static final NotesModule MODULE =
            NotesModule.quick().withTimeout(Await.patient(Duration.ofSeconds(8)));

    private static final String RUN = "safekit/safekit backup run -m notes ";

    private Pair pair;
    private Postgres postgres;
    private Node primary;
    private Node secondary;

    @RegisterExtension final FailureReport report = new FailureReport(() -> pair.nodes());

    @BeforeAll
    void open() {
        pair = Pair.open(MODULE);
        pair.nodes().forEach(PostgresScripts::installOn);
        pair.configure(MODULE);
        pair.paired();
        postgres = new Postgres(pair);
        postgres.begin();
    }

    @AfterAll
    void the_copies_are_equal() {
        try (Pair _ = pair) {
            postgres.quiesce();
            pair.peer(pair.primary()).order("rfsverify");
        }
    }

    @BeforeEach
    void find_the_roles() {
        primary = pair.primary();
        secondary = pair.peer(primary);
        pair.mark();
    }

    @AfterEach
    void nothing_is_lost_or_left() {
        pair.whole();
        postgres.awaitProgress(PROGRESS);
        postgres.nothingIsLost();
        assertThat(secondary.host().processes("sleep", "86400")).isEmpty();
        assertThat(
                        secondary
                                .sh(
                                        "ls -l var/modules/notes /proc/%d/fd"
                                                .formatted(secondary.moduleProcess()))
                                .out())
                .doesNotContain("snapshot");
    }

    /** Returns when a command that ignores SIGTERM is running. */
    private void beginHangingBackup(String options) {
        secondary.sh("rm -f begun outcome").orThrow();
        secondary
                .host()
                .launch(
                        secondary.host().disk().resolve("outcome"),
                        "sh",
                        "-c",
                        RUN
                                + options
                                + " -- sh -c 'trap \"\" TERM; touch begun; sleep 86400'; echo exit code $?");
        Await.until("the command runs", PROGRESS, () -> secondary.sh("test -e begun").succeeded());
        postgres.awaitProgress(PROGRESS);
    }

    private void isAborted(String cause) {
        Await.until(
                "the command ends",
                PROGRESS,
                () -> secondary.sh("grep 'exit code' outcome").succeeded());
        assertThat(secondary.sh("cat outcome").out())
                .contains("was aborted", cause, "exit code 125");
    }

    private void rolesAreUnchanged() {
        pair.nodes().forEach(node -> node.neverLogged("Local state <any>"));
    }

    @Test
    void a_command_that_stays_on_one_file_system_copies_the_database() {
        String tar = "tar --one-file-system --exclude=./var --exclude=./safekit";
        String warnings =
                secondary
                        .sh(
                                RUN
                                        + "-- sh -ec '%s -cf var/copy.tar .; tar -df var/copy.tar ./replicated'"
                                                .formatted(tar))
                        .orThrow()
                        .err();
        assertThat(warnings).contains("spool");
        secondary.sh("mkdir copy && tar -xf var/copy.tar -C copy ./replicated").orThrow();
        secondary.sh(Postgres.checkOfCopy("copy/replicated")).orThrow();
        secondary.sh("rm -r copy var/copy.tar").orThrow();
        assertThat(secondary.sh(RUN + "-- " + tar + " -cf /dev/null . replicated").orThrow().err())
                .doesNotContain("spool");
        rolesAreUnchanged();
    }

    @Test
    void status_reports_a_job_on_the_primary_that_skips_the_directory() {
        String tar = "tar --one-file-system -c ";
        String code = "BACKUP_SKIPS_DATA";
        for (String paths : List.of(".", ". replicated")) {
            // The pipe is never read, so tar runs until the file is removed.
            primary.sh(
                            "touch /tmp/job; (%s%s | while [ -e /tmp/job ]; do sleep 1; done) >/dev/null 2>&1 &"
                                    .formatted(tar, paths))
                    .orThrow();
            Await.until(
                    "status judges tar " + paths,
                    PROGRESS,
                    () -> secondary.safekit("status").out().contains(code) == paths.equals("."));
            primary.sh("rm /tmp/job; while pgrep -x tar; do sleep 0.1; done").orThrow();
        }
    }

    @Test
    void a_command_that_misses_the_snapshot_fails() {
        secondary.sh(RUN + "-- ls -l").orThrow();

        secondary.sh("mkdir /tmp/view && mount --bind . /tmp/view").orThrow();
        int below = secondary.sh(RUN + "-- ls /tmp/view/replicated").exit();
        secondary.sh("umount /tmp/view").orThrow();
        assertThat(below).isEqualTo(125);
    }

    @Test
    void tar_sees_no_change_and_its_copy_is_a_database() {
        secondary
                .sh(
                        RUN
                                + "-- sh -c 'tar -cf copy.tar -C $BACKUP_DIRECTORIES . && tar -df copy.tar -C $BACKUP_DIRECTORIES'")
                .orThrow();
        secondary.sh("mkdir copy && tar -xf copy.tar -C copy && rm copy.tar").orThrow();
        secondary.sh(Postgres.checkOfCopy("copy")).orThrow();
        secondary.sh("rm -r copy").orThrow();
        assertThat(secondary.sh(RUN + "-- true").err()).contains("has not read the snapshot");
        assertThat(secondary.sh("cd replicated && ../" + RUN + "-- stat -f -c %T .").out())
                .startsWith("fuse");
        assertThat(secondary.sh(RUN + "-- sh -c 'exit 7'").exit()).isEqualTo(7);
        assertThat(primary.sh(RUN + "-- true").toString())
                .contains("ended with 125", "run the command on " + secondary.name());
        rolesAreUnchanged();
    }

    @Test
    void a_failover_aborts_the_backup() {
        beginHangingBackup("");
        awaitStatus(primary, "a backup is running on " + secondary.name());
        assertThat(secondary.sh(RUN + "-- true").err()).contains("another backup is running");
        secondary
                .sh("safekit/safekit maintenance run -m notes -- touch replicated/discarded")
                .orThrow();
        assertThat(secondary.attempt("rfsverify").err()).contains("a backup is running");
        primary.host().powerOff();
        secondary.becomes("ALONE Ready");
        isAborted("left its role");
    }

    @ParameterizedTest
    @CsvSource({"swap, PRIM Ready", "stop, ALONE Ready"})
    void a_switchover_aborts_the_backup(String command, String state) {
        beginHangingBackup("");
        primary.order(command);
        secondary.becomes(state);
        isAborted("its role");
    }

    @Test
    void a_secondary_that_loses_power_resyncs() {
        beginHangingBackup("");
        secondary.host().powerOff();
        primary.becomes("ALONE Ready");
        pair.whole();
        primary.swap();
        secondary.becomes("PRIM Ready");
    }

    @Test
    void a_killed_module_leaves_no_snapshot() {
        beginHangingBackup("");
        secondary.sh("kill -9 " + secondary.moduleProcess()).orThrow();
        isAborted("");
        primary.becomes("ALONE Ready");
        pair.whole();
        assertThat(secondary.sh("stat -f -c %T replicated").orThrow().out()).doesNotContain("fuse");
    }

    @Test
    void a_hanging_command_is_ended() {
        beginHangingBackup("-t 15");
        isAborted("time limit");
        rolesAreUnchanged();
    }

    @Test
    void a_full_snapshot_fails_the_backup_and_not_the_pair() {

        // Each write waits for the secondary, so use few large ones.
        primary.sh("dd if=/dev/zero of=replicated/large bs=1M count=80").orThrow();
        beginHangingBackup("--spool 30");
        primary.sh(": >replicated/large && rm replicated/large").orThrow();
        isAborted("limit of 30 MiB");
        rolesAreUnchanged();
    }

    @Test
    void the_snapshot_does_not_fill_the_disk() {
        beginHangingBackup("");
        secondary
                .sh("fallocate -l $(($(df -m --output=avail . | tail -n 1) - 60))M filler")
                .orThrow();
        try {
            primary.sh("head -c 5M /dev/zero >replicated/large && rm replicated/large").orThrow();
            isAborted("nearly full");
            rolesAreUnchanged();
        } finally {
            secondary.sh("rm filler").orThrow();
        }
    }

    @Test
    void a_disk_that_something_else_fills_aborts_the_backup() {
        beginHangingBackup("");
        secondary.host().fillDisk();
        try {
            Await.until(
                    "the command ends",
                    PROGRESS,
                    () -> secondary.host().processes("sleep", "86400").isEmpty());
        } finally {
            secondary.host().freeDisk();
        }
    }
}
