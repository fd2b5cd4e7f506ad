package safekit.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.Boot;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.GenerationSlots;

/** Writes real SQLite files and a real generation record file. */
final class StoresTest {
    private static final LogLine UP = Message.HEARTBEAT_UP.line("a");
    private static final LogLine STATE = Message.LOCAL_STATE.line("ALONE Ready");

    @TempDir Path directory;

    @Test
    void the_log_gives_back_its_lines_in_order_and_only_normal_ones_unless_asked()
            throws Exception {
        Path file = directory.resolve("log.db");
        try (var log = new ModuleLog(file)) {
            log.write(UP, 7);
            log.write(STATE, 8);
            assertThat(log.flush(60_000)).isTrue();
            assertThat(ModuleLog.last(file, 10, true))
                    .extracting(LogEntry::line)
                    .containsExactly(UP, STATE);
            assertThat(ModuleLog.last(file, 10, false))
                    .extracting(LogEntry::line)
                    .containsExactly(STATE);
            var first = ModuleLog.last(file, 10, true).getFirst();
            assertThat(first.cause()).isEqualTo(7);
            assertThat(ModuleLog.after(file, first.id(), true))
                    .extracting(LogEntry::line)
                    .containsExactly(STATE);
            assertThat(first.line().print(Dates.local(first.dateMicros())))
                    .matches(
                            "\\| \\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{6} \\| heart \\| I"
                                    + " \\| Resource heartbeat.a set to up by heart");
        }
    }

    @Test
    void a_transition_has_all_lines_with_the_cause_of_its_state() throws Exception {
        Path file = directory.resolve("log.db");
        try (var log = new ModuleLog(file)) {
            log.write(Message.REMOTE_STATE.line("PRIM Ready"), 1);
            log.write(UP, 7);
            log.write(Message.PRINT_EVENT.line("another story"), 8);
            log.write(STATE, 7);
            assertThat(log.flush(60_000)).isTrue();
            var found = ModuleLog.transition(file, Long.MAX_VALUE);
            assertThat(found.chain()).extracting(LogEntry::line).containsExactly(UP, STATE);
            assertThat(found.state()).isEqualTo(found.chain().getLast().id());
            assertThat(found.remote()).hasSize(1);
            long earlier = found.chain().getLast().dateMicros();
            assertThat(ModuleLog.transition(file, earlier)).isEqualTo(ModuleLog.Transition.NONE);
        }
    }

    @Test
    void a_transition_is_complete_while_the_log_changes() throws Exception {
        Path file = directory.resolve("log.db");
        try (var log = new ModuleLog(file)) {
            log.write(STATE, 7);
            assertThat(log.flush(60_000)).isTrue();
        }
        try (var writer = Sqlite.write(file, ModuleLog.SCHEMA)) {
            var reader =
                    new FutureTask<>(() -> {
                        for (int round = 0; round < 50; round++) {
                            assertThat(ModuleLog.transition(file, Long.MAX_VALUE).chain())
                                    .hasSize(1);
                        }
                        return true;
                    });
            Thread.ofPlatform().start(reader);
            while (!reader.isDone()) {
                Sqlite.execute(writer, "UPDATE log SET cause = cause + 1");
            }
            assertThat(reader.get()).isTrue();
        }
    }

    @Test
    void a_corrupt_log_is_put_aside_and_begun_anew() throws Exception {
        Path file = directory.resolve("log.db");
        Files.writeString(file, "this is not a database at all, but it is long enough".repeat(50));
        try (var log = new ModuleLog(file)) {
            log.write(STATE, 0);
            assertThat(log.flush(60_000)).isTrue();
            assertThat(ModuleLog.last(file, 10, true)).hasSize(1);
            assertThat(directory.resolve("log.db.corrupt")).exists();
        }
    }

    @Test
    void a_store_with_a_damaged_index_is_put_aside_too() throws Exception {
        Path file = directory.resolve("store.db");
        List<String> schema =
                List.of(
                        "create table if not exists t(a)",
                        "create table if not exists other(a)",
                        "create index if not exists of_t on t(a)",
                        "create index if not exists of_other on other(a)");
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = connection.createStatement()) {
            for (String line : schema) {
                statement.execute(line);
            }
            statement.execute("insert into t values (1)");
            statement.execute("pragma writable_schema = on");
            statement.execute(
                    "update sqlite_master set rootpage ="
                            + " (select rootpage from sqlite_master where name = 'of_other')"
                            + " where name = 'of_t'");
        }
        try (var store = new Database(file, schema, _ -> {}, Database.Losses.IGNORED)) {
            store.offer(connection -> {
                try (var statement = connection.createStatement()) {
                    statement.execute("delete from t where rowid = 1");
                }
            });
            assertThat(store.flush(60_000)).isTrue();
            assertThat(directory.resolve("store.db.corrupt")).exists();
        }
    }

    @Test
    void a_log_that_cannot_be_written_costs_lines_and_tells_how_many_afterwards() throws Exception {
        Path file = directory.resolve("missing/log.db");
        try (var log = new ModuleLog(file)) {
            log.write(STATE, 0);
            log.write(UP, 0);
            assertThat(log.flush(60_000)).isTrue();
            Files.createDirectory(file.getParent());
            log.write(STATE, 0);
            log.write(STATE, 0);
            assertThat(log.flush(60_000)).isTrue();
            List<LogEntry> lines = ModuleLog.last(file, 10, true);
            assertThat(lines.getFirst().line().text())
                    .startsWith("2 lines of this log are lost: ")
                    .contains("unable to open");
            assertThat(lines.subList(1, 3)).extracting(LogEntry::line).containsOnly(STATE);
            assertThat(lines).hasSize(3);
        }
    }

    @Test
    void a_full_queue_drops_lines_and_never_blocks() throws Exception {
        Path file = directory.resolve("missing/log.db");
        try (var log = new ModuleLog(file)) {
            for (int i = 0; i < 3 * Database.QUEUE; i++) {
                log.write(STATE, 0);
            }
            assertThat(log.flush(60_000)).isTrue();
            Files.createDirectory(file.getParent());
            log.write(UP, 0);
            assertThat(log.flush(60_000)).isTrue();
            assertThat(ModuleLog.last(file, 10, true).getFirst().line().text())
                    .startsWith(3 * Database.QUEUE + " lines of this log are lost: ");
        }
    }

    @Test
    void resources_have_a_value_and_a_history() throws Exception {
        Path file = directory.resolve("resource.db");
        try (var store = new ResourceStore(file)) {
            store.put(new ResourceStore.Assignment("ip.a", "up", Dates.nowMicros(), "ipcheck"));
            store.put(new ResourceStore.Assignment("ip.a", "down", Dates.nowMicros(), "ipcheck"));
            assertThat(store.flush(60_000)).isTrue();
            assertThat(ResourceStore.current(file))
                    .extracting(ResourceStore.Assignment::value)
                    .containsExactly("down");
            assertThat(ResourceStore.history(file, "ip.a"))
                    .extracting(ResourceStore.Assignment::value)
                    .containsExactly("up", "down");
        }
    }

    @Test
    void the_command_log_prints_the_columns_that_scripts_expect() throws Exception {
        Path file = directory.resolve("log.db");
        try (var log = new CommandLog(file)) {
            log.write(CommandLogLine.started("mirror", 6883, "config -m mirror"));
            assertThat(log.flush(60_000)).isTrue();
            assertThat(CommandLog.last(file, 5).getFirst().line().print(Dates.local(0)))
                    .endsWith(" |   safekit |   mirror |  6883 | START | config -m mirror");
        }
    }

    @Test
    void the_newest_generation_survives_and_a_torn_write_costs_only_the_torn_one()
            throws Exception {
        Path file = directory.resolve("generation");
        GenerationRecord first = GenerationRecord.empty(1).first(11);
        GenerationRecord second = first.stale();
        try (var generations = GenerationFile.open(file, GenerationRecord.empty(1))) {
            generations.write(first);
            generations.write(second);
        }
        try (var generations = GenerationFile.open(file, GenerationRecord.empty(1))) {
            assertThat(generations.generation()).isEqualTo(second);
        }
        byte[] bytes = Files.readAllBytes(file);
        int newest = GenerationSlots.offset(4);
        bytes[newest + 40] ^= 1;
        Files.write(file, bytes);
        try (var generations = GenerationFile.open(file, GenerationRecord.empty(1))) {
            assertThat(generations.generation()).isEqualTo(first);
            assertThat(generations.warning()).contains("damaged");
        }
        bytes[GenerationSlots.offset(3) + 40] ^= 1;
        Files.write(file, bytes);
        assertThatThrownBy(() -> GenerationFile.open(file, GenerationRecord.empty(1)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cannot be trusted");
    }

    @Test
    void after_another_set_of_directories_no_log_counts() throws Exception {
        Path file = directory.resolve("generation");
        GenerationRecord paired =
                GenerationRecord.empty(1)
                        .first(11)
                        .offering(12, Boot.CLEAN)
                        .pairedAsPrimary("peer", Boot.CLEAN);
        try (var generations = GenerationFile.open(file, 1)) {
            generations.write(paired);
        }
        try (var generations = GenerationFile.open(file, 1)) {
            assertThat(generations.generation()).isEqualTo(paired);
            assertThat(paired.logValid()).isTrue();
        }
        for (int turn = 0; turn < 2; turn++) {
            try (var generations = GenerationFile.open(file, 2)) {
                assertThat(generations.generation()).isEqualTo(paired.configured(2));
                assertThat(generations.generation().logValid()).isFalse();
            }
        }
    }

    @Test
    void kept_values_survive() throws Exception {
        Path file = directory.resolve("kept");
        StoredValues.open(file).put(Map.of("count", "3", "word", "a=b"));
        StoredValues again = StoredValues.open(file);
        assertThat(again.number("count", 0)).isEqualTo(3);
        assertThat(again.text("word", "")).isEqualTo("a=b");
        assertThat(again.number("word", 9)).isEqualTo(9);
    }
}
