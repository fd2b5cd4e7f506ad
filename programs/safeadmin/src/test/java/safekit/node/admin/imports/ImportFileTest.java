package safekit.node.admin.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static safekit.core.imports.ImportStep.FORGET;
import static safekit.core.imports.ImportStep.HOLD;
import static safekit.core.imports.ImportStep.READ_MARK;
import static safekit.core.imports.ImportStep.SETTLE;
import static safekit.core.imports.ImportStep.START_MODULE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.imports.Import;
import safekit.core.imports.Import.Event;
import safekit.core.imports.Import.Place;
import safekit.core.imports.Import.Task;
import safekit.core.imports.ImportRecord;
import safekit.core.imports.ImportStep;
import safekit.linux.process.Program;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;

/**
 * Each test begins with the files that the scripts of 87c1e46d have written for a pending import.
 */
class ImportFileTest {
    private static final String ID = "0b0e6f0c-5f0e-4c59-9a43-6d1f0f6c2a7e";

    @TempDir Path top;
    private ModuleHome module;
    private ImportFile file;
    private final List<Import.Pass> passes = new ArrayList<>();

    @BeforeEach
    void writeFilesOfScripts() throws IOException {
        module = new Home(top.resolve("safe"), top.resolve("var")).module("office");
        file = new ImportFile(module);
        Files.createDirectories(module.userVar().resolve("import"));
        Files.writeString(module.userVar().resolve("import/pending"), ID + "\n");
        Files.writeString(module.userVar().resolve("import.address"), "10.1.0.4");
    }

    private ImportRecord stored(Place place) throws IOException {
        return Objects.requireNonNull(file.read(place == Place.REMOTE));
    }

    /** Returns the steps of a task. Those without an answer succeed. */
    private List<ImportStep> run(Task task, Place place, Map<ImportStep, Event> answers)
            throws IOException {
        var steps = new ArrayList<ImportStep>();
        Import state = Import.begin(task, new Import.Setting(place, 7, Set.of()), stored(place));
        while (!state.isOver()) {
            steps.add(state.next());
            Event usual = new Event.Done();
            switch (state.next()) {
                case SAVE -> file.write(state.record());
                case FORGET -> file.delete();
                case SYNC_SOURCE -> usual = new Event.Clock(1_800_000_000);
                case COPY_RUNNING, COPY_STOPPED -> passes.add(Objects.requireNonNull(state.pass()));
                default -> {}
            }
            state = state.step(answers.getOrDefault(state.next(), usual));
        }
        assertThat(state.hasFailed()).isFalse();
        return steps;
    }

    @Test
    void a_pending_import_copies_all_files_once_and_keeps_its_id() throws IOException {
        assertThat(run(Task.CUTOVER, Place.LOCAL, Map.of())).contains(HOLD);
        assertThat(passes).extracting(Import.Pass::copiesAll).containsExactly(true, false, false);
        assertThat(stored(Place.LOCAL))
                .isEqualTo(
                        new ImportRecord(
                                1,
                                ID,
                                ImportRecord.Phase.CUTOVER,
                                1_800_000_000L,
                                null,
                                "10.1.0.4"));
    }

    @Test
    void the_module_starts_if_its_node_has_committed() throws IOException {
        assertThat(run(Task.RESUME, Place.LOCAL, Map.of(SETTLE, new Event.Retired())))
                .endsWith(START_MODULE);
    }

    @Test
    void a_machine_that_was_powered_off_is_not_needed_again() throws IOException {
        Map<ImportStep, Event> answers =
                Map.of(READ_MARK, new Event.Marked(), ImportStep.POWER_OFF, new Event.Failed());
        assertThat(run(Task.CUTOVER, Place.REMOTE, answers)).doesNotContain(SETTLE, HOLD);
        assertThat(run(Task.COMMIT, Place.REMOTE, answers)).endsWith(FORGET);
        assertThat(file.exists()).isFalse();
    }

    @Test
    void a_committed_import_needs_only_the_mark_in_its_image() throws IOException {
        file.delete();
        Path image = Files.createDirectories(top.resolve("image/import"));
        Path script =
                Path.of(
                        System.getProperty("repository.root"),
                        "templates/libexec/shared/commit-import");
        Program check =
                Program.of(script.toString())
                        .environment(
                                Map.of(
                                        "SAFEUSERVAR", module.userVar().toString(),
                                        "DIRECTORY", top.resolve("image").toString()));
        assertThat(check.run(Duration.ofMinutes(1)).code()).isEqualTo(1);
        Files.createFile(image.resolve("committed"));
        assertThat(check.run(Duration.ofMinutes(1)).code()).isZero();
    }

    @Test
    void the_record_of_version_1_is_read_and_a_later_one_refused() throws IOException {
        String json =
                "{\"version\":1,\"id\":\"a\",\"phase\":\"COPYING\",\"since\":5,\"openInBoot\":-9000000000}";
        Files.writeString(module.pendingImport(), json);
        assertThat(stored(Place.LOCAL))
                .isEqualTo(
                        new ImportRecord(
                                1, "a", ImportRecord.Phase.COPYING, 5L, -9_000_000_000L, null));
        Files.writeString(module.pendingImport(), json.replace(":1,", ":2,"));
        assertThatThrownBy(() -> file.read(false)).isInstanceOf(IOException.class);
    }
}
