package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.acceptance.WithArbiter.awaitStatus;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import safekit.lab.host.Outcome;

/** Repositories that are damaged, locked by others, or changed while the user reads a question. */
@EnabledIf(value = WithBackups.HAS_RESTIC, disabledReason = WithBackups.NO_RESTIC)
class BackupRepositoryTest extends WithBackups {
    private void changeEightBytes(String file) {
        sh(
                node1,
                "f=%s; cp $f intact; printf XXXXXXXX | dd of=$f bs=1 seek=100 conv=notrunc; ln -sf $f damaged"
                        .formatted(file));
    }

    private void awaitLock() {
        await(node1, "ls %s/locks | grep -xE '[0-9a-f]{64}'".formatted(repository));
    }

    private String fileIn(String backup) {
        node1.order("backup", "restore", backup, "--to", "copy");
        return sh(node1, "cat copy$PWD/replicated/file; rm -r copy");
    }

    @ParameterizedTest
    @MethodSource("restics")
    void damaged_data_is_a_problem_until_it_is_repaired(Path restic) {
        use(restic);
        sh(node1, "head -c 1M /dev/urandom >replicated/file");
        backUp();
        changeEightBytes("$(ls -S %s/data/*/* | head -n 1)".formatted(repository));
        node1.order("backup", "set", "--verify-days", "1");
        assertThat(node1.attempt("backup", "now").err()).contains("is damaged");
        awaitStatus(node1, "BACKUP_DAMAGED");

        sh(node1, "cat intact >damaged");
        backUp();
        awaitStatus(node1, "All is well.");
    }

    @ParameterizedTest
    @MethodSource("restics")
    void latest_is_refused_while_a_backup_is_unreadable(Path restic) {
        use(restic);
        sh(node1, "echo older >replicated/file");
        String older = backUp();
        sh(node1, "echo newer >replicated/file");
        changeEightBytes("$(echo %s/snapshots/%s*)".formatted(repository, backUp()));
        pair.nodes().forEach(node -> sh(node, "rm -r var/modules/notes/backup/cache"));

        Outcome refused = node1.attempt("backup", "restore", "--yes");
        assertThat(refused.succeeded()).isFalse();
        assertThat(refused.err()).contains("load snapshot", "unreadable backup", older);
        assertThat(node1.attempt("backup", "list").err()).contains("lacks backups");
        assertThat(fileIn(older)).isEqualTo("older\n");

        node1.order("backup", "set", "--verify-days", "7");
        assertThat(node1.attempt("backup", "now").err()).contains("is damaged");
        assertThat(fileIn(backups().getFirst())).isEqualTo("newer\n");
    }

    @Test
    void a_scheduled_drill_reports_a_backup_that_cannot_be_restored() {
        sh(node1, "head -c 1M /dev/urandom >replicated/file");
        backUp();
        changeEightBytes("$(ls -S %s/data/*/* | head -n 1)".formatted(repository));
        node1.order("backup", "set", "--drill", "* * * * *");
        awaitStatus(node1, "BACKUP_DRILL_FAILED");

        sh(node1, "cat intact >damaged");
        await(node1, "safekit/safekit backup list -m notes -o json | grep PASSED");
        node1.order("backup", "set", "--drill", "off").order("backup", "set", "--keep-daily", "3");
        assertThat(node1.attempt("backup", "list", "-o", "json").out()).contains("\"drill\":\"\"");
        awaitStatus(node1, "All is well.");
        assertThat(sh(node2, "ls")).doesNotContain("drill");
    }

    @Test
    void the_backup_of_the_question_is_restored() {
        sh(node1, "echo good >replicated/file; mkfifo answer");
        backUp();
        sh(node1, "echo ruined >replicated/file");
        launch(node1, "safekit/safekit backup restore latest -m notes <>answer");
        await(node1, "grep 'Type yes' outcome");
        backUp();
        sh(node1, "echo yes >answer");
        assertThat(outcome(node1)).contains("exit code 0");
        assertThat(sh(node1, "cat replicated/file")).isEqualTo("good\n");
    }

    @ParameterizedTest
    @MethodSource("restics")
    void a_backup_counts_although_a_reader_holds_a_lock(Path restic) {
        use(restic);
        sh(node1, "echo before >replicated/file; head -c 1M /dev/urandom >replicated/large");
        backUp();
        sh(node1, "echo locked >replicated/file; rm -f resume; mkfifo resume");
        launch(node1, restic() + "dump latest $PWD/replicated/large | { cat resume; wc -c; }");
        awaitLock();
        String id = backUp();
        assertThat(backups()).hasSize(2).startsWith(id);
        awaitStatus(node1, "already locked");
        assertThat(fileIn("latest")).isEqualTo("locked\n");

        sh(node1, "echo >resume; echo after >replicated/file");
        assertThat(outcome(node1)).contains("1048576");
        backUp();
        assertThat(fileIn(id)).isEqualTo("locked\n");
        assertThat(sh(node1, restic() + "snapshots --json")).doesNotContain("\"safekit-");
        awaitStatus(node1, "All is well.");
    }

    @ParameterizedTest
    @MethodSource("restics")
    void a_finished_upload_waits_for_an_exclusive_lock(Path restic) {
        sh(
                node2,
                """
                rm -f calls proceed password; mkfifo proceed password; cp %s real
                cat >pausing <<E
                #!/bin/sh
                echo "\\$2" >>$PWD/calls
                if [ "\\$2" = tag ] && [ -p $PWD/proceed ]; then cat $PWD/proceed; rm $PWD/proceed; fi
                exec $PWD/real "\\$@"
                E
                chmod +x pausing; mount --bind pausing %s
                """
                        .formatted(restic, SYSTEM_RESTIC));
        launch(node1, "echo waited >replicated/file; safekit/safekit backup now -m notes");
        await(node2, "grep -x tag calls");
        launch(node2, restic() + "key passwd --new-password-file password & echo $! >locker; wait");
        awaitLock();
        sh(node2, ": >calls; echo >proceed");
        await(node2, "grep -x unlock calls");
        sh(node2, "kill -9 $(cat locker)");
        assertThat(outcome(node1)).contains("exit code 0");
        assertThat(fileIn("latest")).isEqualTo("waited\n");
    }

    /** restic ignores libfaketime, so it is given the date. An earlier release sets no serial. */
    private String backUpAt(String date, boolean serial, Path restic) {
        sh(
                node2,
                """
                while umount -l %2$s; do :; done; cp %1$s real
                cat >dating <<E
                #!/bin/bash
                [ "\\$1" != backup ] || set -- "\\${@/#--tag=%3$s=*/--quiet}" --time "$(date -d '%4$s' '+%%F %%T')"
                exec $PWD/real "\\$@"
                E
                chmod +x dating; mount --bind dating %2$s
                """
                        .formatted(restic, SYSTEM_RESTIC, serial ? "none" : "serial", date));
        sh(node1, "echo '%s' >replicated/file".formatted(date));
        return backUp();
    }

    @ParameterizedTest
    @MethodSource("restics")
    void the_latest_backup_is_the_one_that_was_taken_last(Path restic) {
        String old = backUpAt("3 days ago", false, restic);
        String ahead = backUpAt("next year", false, restic);
        String right = backUpAt("2 days ago", false, restic);
        assertThat(fileIn("latest")).isEqualTo("2 days ago\n");
        String behind = backUpAt("last year", true, restic);
        assertThat(fileIn("latest")).isEqualTo("last year\n");
        String last = backUpAt("now", true, restic);
        assertThat(backups()).containsExactly(last, behind, right, ahead, old);
        node1.order("backup", "drill", "--check", "grep -rx now --include=file .");
    }

    @ParameterizedTest
    @MethodSource("restics")
    void retention_removes_what_exceeds_the_plan(Path restic) {
        node1.order(
                "backup", "set", "--keep-daily", "2", "--keep-weekly", "0", "--keep-monthly", "0");
        backUpAt("2 days ago 12:00", true, restic);
        String yesterday = backUpAt("yesterday 12:00", true, restic);
        String today = backUpAt("12:00", true, restic);
        assertThat(backups()).containsExactly(today, yesterday);
    }

    @Test
    void the_schedule_follows_a_change_of_the_time_zone() {
        node1.endDaemon();
        node1.host().define("TZ", "");
        node1.boot();
        node1.order("backup", "list");
        sh(
                node1,
                """
                mkdir /run/upper /run/work
                mount -t overlay -o lowerdir=/etc,upperdir=/run/upper,workdir=/run/work overlay /etc
                cp /run/hosts /etc/hosts; ln -sf /usr/share/zoneinfo/Asia/Kathmandu /etc/localtime
                """);
        try {
            assertThat(node1.attempt("backup", "list").out()).contains("-02-29T00:00:00+05:45");
        } finally {
            sh(node1, "umount -l /etc");
        }
    }
}
