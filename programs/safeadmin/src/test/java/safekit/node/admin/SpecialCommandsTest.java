package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code gencron} and {@code boundcmd}. The real crontab gets a directory of its own; without
 * one a script of that name stands in for it.
 */
class SpecialCommandsTest {
    private static final Path SAFEBIN =
            TestNode.ROOT.resolve("packaging/tree/private/bin").toAbsolutePath().normalize();

    private static final String STAND_IN =
            """
            #!/bin/sh
            file=/var/spool/cron/$2
            case "$3" in
            -l) cat "$file" 2>/dev/null || { echo "no crontab for $2" >&2; exit 1; } ;;
            -) cat >"$file" ;;
            esac
            """;

    private static final String TABLE =
            """
            # m h dom mon dow command
            PATH=/usr/bin:/bin
            TARGETS = a b c d backup

            5 0 * * * /srv/app/backup --all 100\\%
              */5 1-3 * * mon cd /srv/app && (./backup; true)
            @reboot /srv/app/backup.old
            #0 1 * * * /srv/app/backup
            0 1 * * * find /srv/backups
            """;

    @TempDir Path directory;

    private record Outcome(int code, String out) {}

    private Outcome run(String script) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        var builder =
                new ProcessBuilder("unshare", "-m", "sh", "-c", script)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment().put("SAFEVAR", directory.toString());
        builder.environment().merge("PATH", SAFEBIN.toString(), (path, ours) -> ours + ":" + path);
        builder.environment()
                .merge("PATH", directory.toString(), (path, ours) -> path + ":" + ours);
        return new Outcome(builder.start().waitFor(), Files.readString(output));
    }

    private Outcome withCrontab(String script) throws IOException, InterruptedException {
        Path standIn = directory.resolve("crontab");
        Files.writeString(standIn, STAND_IN);
        Files.setPosixFilePermissions(standIn, PosixFilePermissions.fromString("rwxr-xr-x"));
        return run(
                "mount -t tmpfs none /var/spool && mkdir -p /var/spool/cron/crontabs\n" + script);
    }

    @Test
    void entries_of_a_command_become_comments_and_entries_again() throws Exception {
        Outcome outcome =
                withCrontab(
                        """
                        crontab -u root - <<'E'
                        %sE
                        for each in 1 2; do gencron del root backup -c "module a.b*"; done
                        crontab -u root -l
                        gencron add root backup -c "module"
                        gencron add root none -c "module a.b*"
                        crontab -u root -l | cksum
                        gencron add root backup -c "module a.b*"
                        echo ---
                        crontab -u root -l
                        """
                                .formatted(TABLE));
        assertThat(outcome.code()).isZero();
        String commented =
                TABLE.replace("5 0 * * *", "#module a.b*: 5 0 * * *")
                        .replace("  */5", "#module a.b*:   */5");
        assertThat(outcome.out()).startsWith(commented).endsWith("\n---\n" + TABLE);
    }

    @Test
    void all_entries_become_comments_and_a_user_without_any_is_no_error() throws Exception {
        Outcome outcome =
                withCrontab(
                        """
                        gencron del root all -c off
                        printf 'A=b\\n# c\\n1 2 3 4 5 x\\n@daily y\\n' | crontab -u root -
                        gencron del root all -c off
                        crontab -u root -l
                        """);
        assertThat(outcome)
                .isEqualTo(new Outcome(0, "A=b\n# c\n#off: 1 2 3 4 5 x\n#off: @daily y\n"));
    }

    @Test
    void what_gencron_does_not_understand_changes_nothing() throws Exception {
        for (String wrong :
                List.of("", "del root all", "off root all -c x", "add root all -c ''")) {
            assertThat(withCrontab("gencron " + wrong).code()).as(wrong).isEqualTo(2);
        }
    }

    @Test
    void boundcmd_is_transparent_while_there_is_time() throws Exception {
        assertThat(run("echo read | boundcmd 60 sh -c 'cat; exit 124'"))
                .isEqualTo(new Outcome(124, "read\n"));
        assertThat(run("boundcmd 60 sh -c 'echo \"$1\"' x 'a  b'").out()).isEqualTo("a  b\n");
        assertThat(run("boundcmd soon true").code()).isEqualTo(2);
    }

    @Test
    @Tag("extended") // The shell must start its child within the limit.
    void boundcmd_ends_what_takes_longer_with_all_that_it_started() throws Exception {
        Outcome outcome =
                run("boundcmd 1 sh -c 'trap \"\" TERM; sleep 4321 & echo $!; wait; echo no'");
        assertThat(outcome.code()).isEqualTo(2);
        long started = Long.parseLong(outcome.out().strip());
        TestNode.await("it is gone", () -> ProcessHandle.of(started).filter(this::runs).isEmpty());
    }

    /** A process that is dead but not yet collected by its parent has no command line. */
    private boolean runs(ProcessHandle process) {
        return process.info().command().isPresent();
    }
}
