package safekit.node.admin.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.CommandFailed;
import safekit.api.event.ScriptLog;
import safekit.api.event.Timeline;
import safekit.core.diagnostics.message.Level;
import safekit.core.diagnostics.message.Message;
import safekit.node.admin.platform.operation.DateArgument;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.store.LogEntry;
import safekit.node.store.ModuleLog;

class LogQueriesTest {
    private static final String FILE = "userlog_2026-12-20T031000_start_prim.ulog";

    @TempDir Path directory;

    private ModuleHome module() {
        return new Home(directory, directory.resolve("var")).module("db");
    }

    @BeforeEach
    void writeLog() throws IOException {
        Files.createDirectories(module().userVar());
        try (var log = new ModuleLog(module().log())) {
            log.write(Message.LOCAL_STATE.line("WAIT NotReady"), 1);
            log.write(Message.SCRIPT_LOGGED.line("start_prim", FILE), 2);
            log.write(Message.LOCAL_STATE.line("ALONE Ready"), 2);
            log.write(Message.PRINT_EVENT.line("Script start_prim > " + FILE), 0);
            log.write(
                    Message.SCRIPT_KILLED.line("stop_prim \"force\"", 300, "forcestoptimeout"), 3);
            log.write(Message.ALONE_NO_HEARTBEAT.line(), 4);
            assertThat(log.flush(60_000)).isTrue();
        }
    }

    @Test
    void passwords_in_the_output_of_a_script_are_masked() throws IOException, CommandFailed {
        Files.createDirectories(module().userConf());
        Files.writeString(
                module().safeconf(),
                "<var name=\"RUN_OPTIONS\" value=\"-e DB_PASSWORD=hunter22\"/>");
        Files.writeString(
                module().userVar().resolve(FILE),
                "GENERATED ROOT PASSWORD: x9!Lq\nlogin with hunter22 failed\n");

        assertThat(HistoryHandlers.script(module(), 2).text())
                .isEqualTo("GENERATED ROOT PASSWORD: ********\nlogin with ******** failed\n");
    }

    @Test
    void only_the_line_of_a_script_leads_to_the_end_of_its_output()
            throws IOException, CommandFailed {
        assertThatThrownBy(() -> HistoryHandlers.script(module(), 2))
                .hasMessageContaining("does not exist");
        Files.writeString(
                module().userVar().resolve(FILE),
                "x".repeat(HistoryHandlers.MAX_SCRIPT_BYTES) + "end");

        ScriptLog output = HistoryHandlers.script(module(), 2);

        assertThat(output.truncated()).isTrue();
        assertThat(output.text()).hasSize(HistoryHandlers.MAX_SCRIPT_BYTES).endsWith("xend");
        assertThatThrownBy(() -> HistoryHandlers.script(module(), 4))
                .hasMessageContaining("no script output");
        assertThatThrownBy(() -> HistoryHandlers.script(module(), 99))
                .hasMessageContaining("no script output");
    }

    @Test
    void only_the_lines_of_a_script_name_it() throws SQLException {
        assertThat(scriptOf(2)).isEqualTo("start_prim");
        assertThat(scriptOf(4)).isNull();
        assertThat(scriptOf(5)).isEqualTo("stop_prim");
    }

    private @Nullable String scriptOf(long id) throws SQLException {
        return ModuleLog.withId(module().log(), id).getFirst().message().script();
    }

    @Test
    void a_failover_ends_the_role_of_the_lost_peer() throws IOException {
        assertThat(TimelineHandlers.losses(module(), "a", "b", 10))
                .singleElement()
                .extracting(Timeline.Change::node, Timeline.Change::state, Timeline.Change::lostBy)
                .containsExactly("b", "UNKNOWN Unknown", "a");
    }

    @Test
    void a_transition_is_found_by_its_line() throws SQLException {
        assertThat(ModuleLog.transitionAt(module().log(), 1).state()).isEqualTo(1);
        assertThat(ModuleLog.transitionAt(module().log(), 3).chain())
                .extracting(LogEntry::id)
                .containsExactly(2L, 3L);
    }

    @Test
    void a_range_includes_both_ends() throws SQLException, CommandFailed {
        String time = ModuleLog.withId(module().log(), 2).getFirst().message().time();

        assertThat(between(time, time)).contains(2L);
        assertThat(between("2000-01-01", "2000-01-02")).isEmpty();
        assertThat(between("2999-01-01", "2999-01-02")).isEmpty();
        assertThat(DateArgument.firstMicros("1970-01-01T01:00:01.5+01:00", ZoneOffset.UTC))
                .isEqualTo(1_500_000);
        assertThat(DateArgument.lastMicros("1970-01-01", ZoneOffset.UTC))
                .isEqualTo(86_399_999_999L);
    }

    private List<Long> between(String from, String until) throws SQLException, CommandFailed {
        var selection =
                new ModuleLog.Selection(
                        null,
                        null,
                        10,
                        EnumSet.allOf(Level.class),
                        "",
                        null,
                        DateArgument.firstMicros(from, ZoneOffset.UTC),
                        DateArgument.lastMicros(until, ZoneOffset.UTC));
        return ModuleLog.select(module().log(), selection).stream().map(LogEntry::id).toList();
    }

    @Test
    void a_clock_offset_comes_from_the_time_of_the_other_node() throws IOException {
        var sent =
                new Timeline(
                        List.of(),
                        false,
                        List.of(),
                        Instant.ofEpochMilli(6010).toString(),
                        List.of());
        Timeline current = Json.read(Timeline.class, Json.write(sent));

        assertThat(new TimelineHandlers.Reply(1000, current, 1020).clock("b"))
                .isEqualTo(new Timeline.Clock("b", 5000, 11));
    }
}
