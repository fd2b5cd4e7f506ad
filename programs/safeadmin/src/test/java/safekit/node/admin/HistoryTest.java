package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.event.LogPage;
import safekit.api.event.ResourceHistory;
import safekit.api.event.Timeline;
import safekit.api.monitoring.LogMessage;
import safekit.core.diagnostics.message.Message;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.ModuleHome;
import safekit.node.store.Dates;
import safekit.node.store.ModuleLog;
import safekit.node.store.ResourceStore;

class HistoryTest {
    @TempDir Path directory;
    private TestNode node;
    private ModuleHome module;

    @BeforeEach
    void install() throws IOException {
        node = new TestNode(directory);
        TestNode.ok(node.run("module install", "module=mirror"));
        module = node.home.module("mirror");
        Files.createDirectories(module.userVar());
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void the_log_is_paged_by_id_and_filtered() throws IOException {
        assertThat(page()).isEqualTo("[] false");
        try (var log = new ModuleLog(module.log())) {
            for (String text : List.of("one", "Two", "100%", "two again", "five")) {
                log.write(Message.PRINT_EVENT.line(text), 0);
            }
            log.write(Message.PRINT_INFO.line("verbose"), 0);
            assertThat(log.flush(60_000)).isTrue();
        }
        assertThat(page("limit=2")).isEqualTo("[5, 4] true");
        assertThat(page("limit=3", "before=4")).isEqualTo("[3, 2, 1] false");
        assertThat(page("limit=2", "after=1")).isEqualTo("[3, 2] true");
        assertThat(page("after=1", "before=4")).isEqualTo("[3, 2] false");
        assertThat(page("contains=TWO")).isEqualTo("[4, 2] false");
        assertThat(page("contains=%")).isEqualTo("[3] false");
        assertThat(page("level=iw")).isEqualTo("[6] false");
        assertThat(node.run("history log", "module=mirror", "limit=1").out())
                .matches(" +5  [-0-9]{10} [:.0-9]{12}  \\S+ +E  five\n");
    }

    @Test
    void the_timeline_includes_the_stop_after_a_death() throws IOException {
        long start = Dates.nowMicros();
        try (var log = new ModuleLog(module.log());
                var store = new ResourceStore(module.resources())) {
            store.put(new ResourceStore.Assignment("state.local", "UP Ready", start, "heart"));
            log.write(Message.LOCAL_STATE.line("UP Ready"), 7);
            long later = Dates.nowMicros() + 1;
            store.put(
                    new ResourceStore.Assignment(
                            "state.local", "STOP NotReady", later, "safeadmin"));
            assertThat(log.flush(60_000) && store.flush(60_000)).isTrue();
        }
        assertThat(read(Timeline.class, "timeline").changes())
                .extracting(Timeline.Change::state)
                .containsExactly("STOP NotReady", "UP Ready");

        var first =
                read(ResourceHistory.class, "history resource", "resource=state.local", "limit=1");
        assertThat(first.more()).isTrue();
        String before = "before=" + first.values().getFirst().id();
        assertThat(
                        read(
                                        ResourceHistory.class,
                                        "history resource",
                                        "resource=state.local",
                                        before)
                                .values())
                .containsExactly(
                        new ResourceHistory.Value(
                                1, Dates.instant(start).toString(), "UP Ready", "heart"));
    }

    @Test
    void wrong_arguments_are_refused() throws IOException {
        assertThat(node.run("history log", "module=mirror", "limit=1001").err())
                .isEqualTo("Error: limit takes a number from 1 to 1000, not 1001\n");
        assertThat(node.run("history log", "module=mirror", "level=X").err())
                .isEqualTo("Error: level takes letters out of CEUSIWD, not 'X'\n");
        assertThat(node.run("events", "type=gap").err())
                .isEqualTo("Error: type takes state|resource|log|job, not 'gap'\n");
        assertThat(node.run("events", "module=nothing").err()).contains("nothing");
    }

    private String page(String... options) throws IOException {
        LogPage page = read(LogPage.class, "history log", options);
        return page.lines().stream().map(LogMessage::id).toList() + " " + page.more();
    }

    private <T extends Record> T read(Class<T> type, String operation, String... options)
            throws IOException {
        TestNode.Result result =
                node.run(
                        Stream.concat(
                                        Stream.of(operation, "module=mirror", "output=json"),
                                        Stream.of(options))
                                .toArray(String[]::new));
        TestNode.ok(result);
        return Json.read(type, result.out());
    }
}
