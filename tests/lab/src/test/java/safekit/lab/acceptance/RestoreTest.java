package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.acceptance.WithArbiter.awaitStatus;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;

/** Restores into a module: through other volumes, and with a power loss in the middle. */
@EnabledIf(value = WithBackups.HAS_RESTIC, disabledReason = WithBackups.NO_RESTIC)
class RestoreTest extends WithBackups {
    private static final String ATTRIBUTES = "cd replicated; getfacl . file; getfattr -d . file";
    private static final String SCRIPT = "safekit/private/bin/backup-restore";

    private String backup;
    private String attributes;

    @BeforeEach
    void back_up_and_change_a_file() {
        sh(
                node1,
                "rm -rf safekit-restore-*; cd replicated; chown 12:13 .; echo saved >file; setfacl -m u:14:r file; setfattr -n user.a -v 1 file");
        attributes = sh(node1, ATTRIBUTES);
        backup = backUp();
        sh(node1, "echo changed >replicated/file");
    }

    /** Cuts the power when the restore reaches this line of its script. */
    private void losePowerAt(String line) {
        sh(
                node1,
                "sed '/%1$s/i sync -f \"$work\"; touch /run/reached; sleep 999' %2$s >/run/script; chmod +x /run/script; mount --bind /run/script %2$s"
                        .formatted(line, SCRIPT));
        launch(node1, "safekit/safekit backup restore --yes -m notes");
        await(node1, "test -e /run/reached");
        assertThat(node2.safekit("status").out()).doesNotContain("RESTORE_INTERRUPTED");
        node1.host().powerOff();
    }

    private static String criticalStatus(Node node, String text) {
        awaitStatus(node, text);
        assertThat(node.safekit("status").exit()).isEqualTo(4);
        return node.safekit("status").out();
    }

    private void bothNodesHave(String text) {
        pair.converges();
        pair.becomesEqual();
        assertThat(sh(node2, "cat replicated/file")).isEqualTo(text + "\n");
        pair.nodes().forEach(node -> awaitStatus(node, "All is well."));
    }

    @Test
    void a_restore_fails_with_the_start_of_the_application() {
        String script = "safekit/private/modules/notes/bin/start_prim";
        sh(node1, "sed -i '2i exit 1' " + script);
        Outcome outcome = node1.attempt("backup", "restore", "--yes");
        sh(node1, "sed -i 2d " + script);
        assertThat(outcome.exit()).as(outcome.toString()).isOne();
        assertThat(outcome.err()).contains("start_prim");
        pair.converges();
        node1.order("restart");
        bothNodesHave("saved");
    }

    @Test
    void a_node_without_restic_fails_the_health_check() {
        sh(node2, "mount --bind /dev/null " + SYSTEM_RESTIC);
        Outcome check = node1.attempt("healthcheck", "-o", "json");
        assertThat(check.exit()).as(check.toString()).isOne();
        assertThat(check.out()).contains("BACKUP_NEEDS_RESTIC", "install -y restic");
        awaitStatus(node1, "BACKUP_NEEDS_RESTIC");
    }

    @Test
    void a_volume_that_would_drop_attributes_is_refused() {
        sh(node1, "mkdir ram; mount -t ramfs ram ram");
        assertThat(node1.attempt("backup", "restore", "--yes", "--work", "ram").err())
                .contains("cannot store the files' ACLs, extended attributes");
        assertThat(sh(node1, "cat replicated/file; ls -A ram")).isEqualTo("changed\n");
    }

    /** restic restores no hole between blocks that are this close together. */
    @Test
    @EnabledIf(value = HAS_NEWER_RESTIC, disabledReason = NO_RESTIC)
    void a_download_that_outgrows_its_estimate_is_ended() {
        use(NEWER_RESTIC);
        sh(node1, "for i in $(seq 300); do echo $i | dd of=replicated/holes bs=128k seek=$i; done");
        backUp();
        sh(node1, "rm replicated/holes; mkdir small; mount -t tmpfs -o size=20M small small");
        assertThat(node1.attempt("backup", "drill", "--work", "small").err())
                .contains("would fill the volume")
                .doesNotContain("it needs");
        assertThat(sh(node1, "ls -A small")).isEmpty();
    }

    @Test
    void a_node_that_runs_alone_restores_through_another_volume() {
        sh(
                node1,
                """
                setfacl -m u:15:rwx replicated; setfattr -n user.later -v 1 replicated
                truncate -s 200M volume; mkfs.ext4 -q volume; mkdir other; mount -o loop volume other
                setfacl -d -m u:16:rwx other
                """);
        node2.host().powerOff();
        node1.becomes("ALONE Ready").order("backup", "restore", "--yes", "--work", "other");
        assertThat(sh(node1, "cat other/*/replaced$PWD/replicated/file; umount other"))
                .isEqualTo("changed\n");
        assertThat(sh(node1, ATTRIBUTES)).isEqualTo(attributes);
        pair.whole();
        bothNodesHave("saved");
    }

    @Test
    void an_immutable_file_is_restored_and_stays_immutable() {
        pair.bothStopped();
        node1.order("rfs", "open");
        sh(node1, "chattr +i replicated/file");
        pair.paired();
        node1.order("backup", "restore", "--yes");
        bothNodesHave("saved");
        pair.bothStopped();
        for (Node node : pair.nodes()) {
            node.order("rfs", "open");
            assertThat(sh(node, "lsattr -l replicated/file; chattr -i replicated/file"))
                    .contains("Immutable");
        }
        pair.paired();
    }

    @Test
    void other_programs_cannot_write_what_the_restore_would_delete() {
        sh(
                node1,
                "sed '/-exec rm -rf/i nsenter -t 1 -m touch \"$1/stray\" 2>/run/stray || true' %1$s >/run/script; chmod +x /run/script; mount --bind /run/script %1$s"
                        .formatted(SCRIPT));
        node1.order("backup", "restore", "--yes");
        assertThat(sh(node1, "umount " + SCRIPT + "; cat /run/stray")).contains("Read-only");
        bothNodesHave("saved");
    }

    @Test
    void a_restore_that_was_replacing_files_is_repeated_as_status_advises() {
        losePowerAt("-exec mv");
        criticalStatus(node2, "a restore on node1 was interrupted");
        node2.start().becomes("WAIT NotReady");
        node1.boot();
        String advice = "safekit backup restore %s -m notes".formatted(backup);
        assertThat(criticalStatus(node2, advice)).doesNotContain("safekit start");
        assertThat(node1.attempt("start").err()).contains("has not finished");

        sh(node1, "echo yes | safekit/" + advice);
        bothNodesHave("saved");
        assertThat(sh(node1, "ls safekit-restore-*; cat safekit-restore-*/*$PWD/replicated/file"))
                .isEqualTo("replaced\nchanged\n");
    }

    @Test
    void a_restore_that_had_changed_nothing_lets_the_module_start() {
        losePowerAt("sync -f \"$kept\"");
        node1.boot();
        criticalStatus(node1, "safekit module start -m notes");
        node1.order("module", "start");
        bothNodesHave("changed");
    }

    @Test
    void incomplete_files_are_resynced_if_the_other_node_was_made_primary() {
        losePowerAt("-exec mv");
        node2.prim().becomes("ALONE Ready");
        node1.boot();
        awaitStatus(node1, "safekit second fullsync -m notes");
        node1.order("second", "fullsync");
        bothNodesHave("changed");
        node1.stop().becomes("STOP NotReady").start().becomes("SECOND Ready");
    }
}
