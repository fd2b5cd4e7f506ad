package safekit.node.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.diagnostics.message.Level;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;

class SystemdTest {
    @TempDir Path directory;

    @Test
    void the_journal_gets_the_lines_of_the_log_with_module_state_and_cause() throws IOException {
        try (var journald = new Receiver(directory.resolve("journal"))) {
            var journal = new SystemJournal(journald.path(), "db");
            journal.write(new LogLine(Level.C, "errd", 0, "failed\r\nPRIORITY=0"), 17);
            journal.write(new LogLine(Level.W, "heart", 0, "only in the log"), 17);
            journal.write(Message.LOCAL_STATE.line("ALONE Ready"), 0);
            assertThat(journald.next())
                    .isEqualTo(
                            """
                            MESSAGE=db | errd | failed  PRIORITY=0
                            PRIORITY=4
                            SYSLOG_IDENTIFIER=safekit
                            SYSLOG_PID=%d
                            SAFEKIT_MODULE=db
                            SAFEKIT_CAUSE=17
                            """,
                            ProcessHandle.current().pid());
            assertThat(journald.next())
                    .isEqualTo(
                            """
                            MESSAGE=db | heart | Local state ALONE Ready
                            PRIORITY=6
                            SYSLOG_IDENTIFIER=safekit
                            SYSLOG_PID=%d
                            SAFEKIT_MODULE=db
                            SAFEKIT_STATE=ALONE Ready
                            """,
                            ProcessHandle.current().pid());
        }
    }

    @Test
    void the_journal_gets_commands_with_their_user() throws IOException {
        try (var journald = new Receiver(directory.resolve("journal"))) {
            var line = CommandLogLine.started("db", 7, "stop -m db\nSAFEKIT_USER=root (eve)");
            new SystemJournal(journald.path(), "").write(line, "eve");
            assertThat(journald.next())
                    .isEqualTo(
                            """
                            MESSAGE=7 | START | stop -m db SAFEKIT_USER=root (eve)
                            PRIORITY=6
                            SYSLOG_IDENTIFIER=safekit-cmdlog
                            SAFEKIT_MODULE=db
                            SAFEKIT_USER=eve
                            """);
        }
    }

    @Test
    void a_journal_that_does_not_read_loses_lines_instead_of_blocking() throws IOException {
        try (var journald = new Receiver(directory.resolve("journal"))) {
            var journal = new SystemJournal(journald.path(), "db");
            for (int number = 0; number < 5000; number++) {
                journal.write(new LogLine(Level.E, "heart", 0, "line " + number), 0);
            }
            assertThat(journald.next()).startsWith("MESSAGE=db | heart | line 0\n");
        }
    }

    @Test
    void a_journal_that_is_gone_holds_nobody_up() {
        var journal = new SystemJournal(directory.resolve("nobody").toString(), "db");
        journal.write(Message.LOCAL_STATE.line("ALONE Ready"), 0);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void systemd_hears_of_a_safeadmin_only_while_it_decides() throws Exception {
        try (var systemd = new Receiver(directory.resolve("notify"))) {
            var manager = new ServiceManager(systemd.path(), TimeUnit.HOURS.toMicros(1));
            var decided = new CountDownLatch(1);
            manager.ready(() -> {
                try {
                    decided.await();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            });
            manager.stopping();
            decided.countDown();
            assertThat(systemd.next()).isEqualTo("READY=1");
            assertThat(systemd.next()).isEqualTo("STOPPING=1");
            assertThat(systemd.next()).isEqualTo("WATCHDOG=1");
        }
    }
}
