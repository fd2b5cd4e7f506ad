package safekit.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.diagnostics.message.Message;
import safekit.node.store.CommandLog.Origin;

final class CleanupTest {
    @TempDir Path directory;

    @Test
    void an_open_log_is_emptied_and_no_id_is_used_twice() throws IOException, SQLException {
        Path file = directory.resolve("log.db");
        try (var log = new ModuleLog(file)) {
            write(log, "confidential");
            write(log, "second");

            assertThat(Cleanup.MODULE_LOG.empty(file)).isTrue();

            write(log, "third");
        }
        assertThat(ModuleLog.last(file, 10, true)).extracting(LogEntry::id).containsExactly(3L);
        assertThat(Files.readAllBytes(file)).asString().doesNotContain("confidential");
    }

    @Test
    void a_corrupt_log_is_replaced_by_one_with_greater_ids() throws IOException, SQLException {
        Path file = directory.resolve("log.db");
        Files.writeString(file, "not a database".repeat(500));

        assertThat(Cleanup.MODULE_LOG.empty(file)).isFalse();
        Cleanup.MODULE_LOG.replace(file);

        try (var log = new ModuleLog(file)) {
            write(log, "first");
        }
        assertThat(ModuleLog.last(file, 10, true).getFirst().id()).isGreaterThan(1L << 40);
    }

    @Test
    void only_expired_lines_are_deleted_on_request() throws IOException, SQLException {
        Path file = directory.resolve("log.db");
        try (var log = new ModuleLog(file)) {
            write(log, "old");
            write(log, "new");
        }
        try (Connection connection = Sqlite.write(file, ModuleLog.SCHEMA);
                Statement statement = connection.createStatement()) {
            statement.execute("UPDATE log SET date = 1 WHERE text = 'old'");
        }

        Cleanup.MODULE_LOG.deleteExpired(file);

        assertThat(ModuleLog.last(file, 10, true)).extracting(LogEntry::id).containsExactly(2L);
    }

    @ParameterizedTest
    @CsvSource({"40 20 0, 2", "366 365 0, 3", "366 365, 2", "5 9999 0, 3", "-365 40 20, 2"})
    void a_jump_of_the_clock_expires_no_lines(String daysAgo, int kept)
            throws IOException, SQLException {
        Path file = directory.resolve("log.db");
        String[] ages = daysAgo.split(" ", -1);
        try (var log = new ModuleLog(file)) {
            List.of(ages).forEach(each -> write(log, each));
        }
        try (Connection connection = Sqlite.write(file, ModuleLog.SCHEMA)) {
            Sqlite.execute(connection, "UPDATE log SET date = date - text * 86400000000");
            Retention.apply(connection, "log", Retention.cautiousNow(connection, "log"));
        }
        assertThat(ModuleLog.last(file, 10, true)).hasSize(kept);
    }

    @Test
    void a_flood_of_commands_displaces_only_its_own_lines() throws IOException, SQLException {
        Path file = directory.resolve("log.db");
        try (var log = new CommandLog(file)) {
            log.write(CommandLogLine.started("db", 1, "earlier version"));
            log.write(CommandLogLine.started("db", 2, "other user"), new Origin("root", "set"));
            log.write(
                    CommandLogLine.started("db", 3, "other command"),
                    new Origin("eve@web:a", "stop"));
            log.write(CommandLogLine.started("db", 4, "flood"), new Origin("eve@web:b", "set"));
            assertThat(log.flush(60_000)).isTrue();
        }
        try (Connection connection = Sqlite.write(file, CommandLog.SCHEMA)) {
            Sqlite.execute(connection, "DELETE FROM quota WHERE id = 1");
            Sqlite.execute(
                    connection,
                    """
                    WITH RECURSIVE ids(n) AS (VALUES(5) UNION ALL SELECT n + 1 FROM ids LIMIT 101000)
                    INSERT INTO command SELECT n, date, type, module, pid, phase, text
                    FROM ids, command WHERE id = 4\
                    """);
            Sqlite.execute(
                    connection,
                    "INSERT INTO quota SELECT id, '%s' FROM command WHERE id > 4"
                            .formatted(new Origin("eve@web:c", "set").quota()));
        }

        Cleanup.COMMAND_LOG.deleteExpired(file);

        List<CommandLog.Entry> kept = CommandLog.last(file, 200_000);
        assertThat(kept.size()).isEqualTo(100_003);
        assertThat(kept.subList(0, 4))
                .extracting(entry -> entry.line().text())
                .containsExactly("earlier version", "other user", "other command", "flood");
    }

    @Test
    void a_huge_command_is_shortened_and_keeps_its_author() throws SQLException {
        Path file = directory.resolve("log.db");
        try (var log = new CommandLog(file)) {
            String text = "set -v " + "x".repeat(1 << 20) + " (eve)";
            log.write(CommandLogLine.started("db", 1, text), new Origin("eve", "set"));
            assertThat(log.flush(60_000)).isTrue();
        }
        assertThat(CommandLog.last(file, 1).getFirst().line().text())
                .hasSizeLessThan(2100)
                .startsWith("set -v x")
                .endsWith("x (eve)");
    }

    private static void write(ModuleLog log, String text) {
        log.write(Message.PRINT_EVENT.line(text), 0);
        assertThat(log.flush(60_000)).isTrue();
    }
}
