package safekit.node.module.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.xml.Source;
import safekit.linux.process.ProcessTable;

/** Runs programs that hang, die, write without end, or start others. */
class CustomProgramTest {
    private static final String RESOURCE = "custom.test";

    @TempDir private Path directory;
    private Bench bench;

    @BeforeEach
    void open() {
        bench = new Bench(directory, checker("one 'two words'"));
    }

    private static Checker checker(String arguments) {
        return new Checker.Custom(
                "test",
                Checker.When.BOTH,
                "checker",
                arguments,
                Checker.Action.NOACTION,
                Source.NOWHERE);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    /** The process group that runs; 0 when there is none. */
    private long leader() {
        return bench.leaders.getOrDefault(RESOURCE, 0L);
    }

    private long started() throws Exception {
        bench.await("it runs", () -> leader() != 0);
        return leader();
    }

    private void awaitEnd() throws Exception {
        bench.await("it is gone", () -> leader() == 0);
    }

    private static boolean anyInGroup(long leader) throws IOException {
        return ProcessTable.read().group(leader).stream().anyMatch(each -> !each.zombie());
    }

    private boolean printed(String text) throws IOException {
        return Files.exists(bench.output()) && Files.readString(bench.output()).contains(text);
    }

    @Test
    void it_runs_once_in_each_window_and_ends_with_all_that_it_started() throws Exception {
        bench.program("echo \"$#:$2\"; sleep 600 & sleep 600");
        bench.show(Bench.RUNNING);
        long first = started();
        bench.await("it has its arguments", () -> printed("2:two words"));
        assertThat(bench.resources).containsEntry(RESOURCE, "init");
        bench.show(Bench.RUNNING.before("stop_both").after("start_both"));
        bench.await("another one runs", () -> leader() > first);
        bench.await("what was killed is gone", () -> !anyInGroup(first));
        long second = started();
        bench.show(Bench.RUNNING.before("stop_both"));
        awaitEnd();
        bench.await("what was killed is gone", () -> !anyInGroup(second));
        assertThat(bench.log).isEmpty();
    }

    /** The first program needs its time to end, and sets its resource until then. */
    @Test
    void with_other_arguments_it_runs_again_once_the_first_one_is_gone() throws Exception {
        bench.program("trap '' TERM; echo \"has $1\"; while :; do sleep 0.1; done");
        bench.show(Bench.RUNNING);
        long first = started();
        bench.await("it does not listen", () -> printed("has one"));
        bench.reconfigure(checker("two"));
        bench.show(Bench.RUNNING);
        bench.await("another one runs", () -> printed("has two"));
        bench.await("what was killed is gone", () -> !anyInGroup(first));
        long second = started();
        bench.reconfigure();
        awaitEnd();
        bench.await("what was killed is gone", () -> !anyInGroup(second));
        bench.await("nobody has the resource", () -> !bench.resources.containsKey(RESOURCE));
    }

    @Test
    void it_starts_again_only_if_a_script_has_changed(@TempDir Path bin) throws Exception {
        Checker same = checker("one 'two words'");
        Path monitor = Files.writeString(bin.resolve("monitor"), "old");
        var changes = new ScriptChanges(bin);
        bench.program("echo first; sleep 600");
        bench.show(Bench.RUNNING);
        long first = started();
        bench.await("it has read its file", () -> printed("first"));
        bench.set(RESOURCE, "up", "checker");

        Files.writeString(monitor, "old");
        changes.read();
        bench.reconfigure(changes.take(), same);
        assertThat(bench.resources).containsEntry(RESOURCE, "up");

        Files.writeString(monitor, "new");
        bench.program("echo second; sleep 600");
        changes.read();
        bench.reconfigure(changes.take(), same);
        bench.show(Bench.RUNNING);
        bench.await("the new one runs", () -> printed("second"));
        bench.await("the old one is gone", () -> !anyInGroup(first));
        assertThat(bench.resources).containsEntry(RESOURCE, "init");
        assertThat(changes.take()).isFalse();
    }

    @Test
    void one_that_dies_is_told_and_down_and_leaves_no_children() throws Exception {
        bench.program("sleep 600 & echo $$ > leader; exit 3");
        bench.show(Bench.RUNNING);
        bench.await(RESOURCE, "down");
        assertThat(bench.log)
                .containsExactly("Checker checker of custom.test ended by itself: exit code 3");
        long leader = Long.parseLong(Files.readString(directory.resolve("leader")).trim());
        bench.await("its child is gone", () -> !anyInGroup(leader));
    }

    @Test
    void one_that_cannot_be_started_is_broken_and_not_down() throws Exception {
        bench.show(Bench.RUNNING);
        assertThat(bench.awaitDefect(RESOURCE)).endsWith("is not an executable file");
        assertThat(bench.resources).containsEntry(RESOURCE, "init");
        assertThat(bench.log).singleElement().asString().endsWith("is not an executable file");
        bench.show(Bench.RUNNING.before("stop_both"));
        assertThat(bench.defects()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'#!/no/interpreter', /checker, 127",
        "'#!/bin/sh\\nexec no-such-client', no-such-client, 127",
        "'#!/bin/sh\\n/dev/null', /dev/null, 126",
        "'#!/bin/sh\\necho no password; exit 105', no password, 105"
    })
    void one_that_cannot_run_is_quoted(String text, String output, int code) throws Exception {
        bench.program("");
        Files.writeString(directory.resolve("checker"), text.translateEscapes() + "\n");
        bench.show(Bench.RUNNING);
        assertThat(bench.awaitDefect(RESOURCE)).contains(output, "exit code " + code);
        assertThat(bench.resources).containsEntry(RESOURCE, "init");
    }

    @Test
    void one_that_hangs_at_its_end_is_killed_and_told() throws Exception {
        bench.program("trap '' TERM; echo ready; while :; do sleep 0.1; done");
        bench.show(Bench.RUNNING);
        long leader = started();
        bench.await("it does not listen", () -> printed("ready"));
        bench.close();
        bench.await("what was killed is gone", () -> !anyInGroup(leader));
        assertThat(bench.log)
                .containsExactly("Checker checker of custom.test did not end and was killed");
    }

    @Test
    void a_flood_of_output_is_cut() throws Exception {
        bench.program("while :; do head -c 20000 /dev/zero | tr '\\0' x; sleep 0.01; done");
        bench.show(Bench.RUNNING);
        bench.await("it is cut", () -> printed("output cut after 100000 bytes"));
        bench.show(Bench.RUNNING.before("stop_both"));
        awaitEnd();
        assertThat(Files.size(bench.output())).isLessThan(200_000);
    }
}
