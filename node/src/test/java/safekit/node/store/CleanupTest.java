package safekit.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.message.Message;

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
        try (Connection connection = Database.write(file, ModuleLog.SCHEMA);
                Statement statement = connection.createStatement()) {
            statement.execute("UPDATE log SET date = 1 WHERE text = 'old'");
        }

        Cleanup.MODULE_LOG.deleteExpired(file);

        assertThat(ModuleLog.last(file, 10, true)).extracting(LogEntry::id).containsExactly(2L);
    }

    private static void write(ModuleLog log, String text) {
        log.write(Message.PRINT_EVENT.line(text), 0);
        assertThat(log.flush(60_000)).isTrue();
    }
}
