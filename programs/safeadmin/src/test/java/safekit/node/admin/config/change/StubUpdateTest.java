package safekit.node.admin.config.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.api.CommandFailed;
import safekit.core.config.init.TemplateFiles;
import safekit.linux.file.FileTree;
import safekit.linux.process.Program;
import safekit.node.admin.config.change.TemplateUpdate.Choices;

/**
 * Modules with the full scripts of 87c1e46d get the stubs of the scripts that are installed once.
 */
class StubUpdateTest {
    private final Path safe;
    private final Path module;

    StubUpdateTest(@TempDir Path safe) throws IOException {
        this.safe = safe;
        module = Files.createDirectories(safe.resolve("private/modules/stub-update-test"));
        Files.createSymbolicLink(
                safe.resolve("private/libexec"),
                ReleasedTemplates.ROOT.resolve("templates/libexec"));
    }

    /** JUnit warns of a link that leads out of its directory. */
    @AfterEach
    void removeLink() throws IOException {
        Files.deleteIfExists(safe.resolve("private/libexec"));
    }

    private static TemplateFiles old(String name) throws IOException {
        return ReleasedTemplates.withFullScripts().stream()
                .filter(each -> ReleasedTemplates.nameOf(each).equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static TemplateFiles withLine(TemplateFiles files, String script, String line) {
        String path = "bin/" + script;
        return files.with(path, files.text(path).replaceFirst("\n", "\n" + line + "\n"));
    }

    private TemplateUpdate update(TemplateFiles own, Choices choices)
            throws IOException, CommandFailed {
        String name = ReleasedTemplates.nameOf(own);
        ReleasedTemplates.install(own, module);
        TemplateUpdate update;
        try (var merge = TextMerge.in(safe)) {
            update =
                    TemplateUpdate.of(
                            module, old(name), ReleasedTemplates.layers(name), choices, merge);
        }
        ReleasedTemplates.install(update.after(), module);
        for (Path file : FileTree.files(module)) {
            if (Files.size(file) == 0) {
                Files.delete(file);
            } else {
                FileTree.makeExecutable(file);
            }
        }
        return update;
    }

    /** The files in bin that differ from the current template's. */
    private List<String> ownFiles(String template) throws IOException {
        TemplateFiles current = ReleasedTemplates.layers(template);
        List<String> paths =
                FileTree.files(module.resolve("bin")).stream()
                        .map(each -> module.relativize(each).toString())
                        .toList();
        return TemplateOrigins.read(module, paths).files().entrySet().stream()
                .filter(each -> !each.getValue().equals(current.text(each.getKey())))
                .map(each -> each.getKey().substring("bin/".length()))
                .toList();
    }

    /** As in a unit of systemd, SAFE is not set. The server's unit is inactive. */
    private Program.Result run(String script, String... arguments) throws IOException {
        Path systemctl = Files.writeString(safe.resolve("systemctl"), "#!/bin/sh\necho inactive\n");
        FileTree.makeExecutable(systemctl);
        Path bin = module.resolve("bin");
        return Program.of("sh", "-c", bin.resolve(script) + " " + String.join(" ", arguments))
                .directory(bin)
                .environment(
                        Map.of(
                                "PATH",
                                safe + ":/usr/bin:/bin",
                                "SAFEMODULE",
                                "stub-update-test",
                                "SAFEUSERBIN",
                                bin.toString()))
                .mergeErrors()
                .run(Duration.ofMinutes(1));
    }

    @ParameterizedTest
    @CsvSource({"server, server trust", "docker, engine ports trust"})
    void an_unedited_module_keeps_only_what_its_running_checker_sources(String name, String left)
            throws Exception {
        assertThat(update(old(name), Choices.NONE).ownScripts()).isEmpty();
        assertThat(ownFiles(name)).containsExactly(left.split(" ", -1));
    }

    @Test
    void an_edited_script_keeps_the_files_that_it_sources_and_calls_the_stubs() throws Exception {
        TemplateFiles own = withLine(old("server"), "start_prim", "logger starting");

        assertThat(update(own, Choices.NONE).ownScripts()).containsExactly("bin/start_prim");
        assertThat(module.resolve("bin/start_prim"))
                .content(StandardCharsets.ISO_8859_1)
                .isEqualTo(own.text("bin/start_prim"));
        assertThat(ownFiles("server"))
                .contains("import-functions", "processes", "server", "trust")
                .doesNotContain("boot", "network", "monitor", "stop_prim");
        Program.Result check = run("setup", "check_address");
        assertThat(check.succeeded()).as(check.output()).isTrue();
    }

    @Test
    void the_installed_scripts_call_the_edited_ones() throws Exception {
        TemplateFiles own =
                withLine(
                        withLine(old("server"), "network", "echo own network \\$1 && exit"),
                        "stop_prim",
                        "echo own stop_prim");

        assertThat(update(own, Choices.NONE).ownScripts())
                .containsExactly("bin/network", "bin/stop_prim");
        assertThat(run("prestart").output().lines())
                .containsExactly("own stop_prim", "inactive", "inactive", "own network guard");
    }

    @Test
    void the_scripts_that_source_an_edited_file_stay() throws Exception {
        TemplateFiles own = withLine(old("docker"), "ports", "patience=10");

        assertThat(update(own, Choices.NONE).ownScripts())
                .containsExactly("bin/monitor", "bin/ports", "bin/report");
        assertThat(ownFiles("docker"))
                .containsExactly("engine", "monitor", "ports", "report", "survey", "trust");
    }

    @Test
    void an_added_script_keeps_the_files_that_it_sources() throws Exception {
        TemplateFiles own = old("server").with("bin/mine", ". \"$(dirname \"$0\")/processes\"\n");

        assertThat(update(own, Choices.NONE).ownScripts()).isEmpty();
        assertThat(ownFiles("server")).containsExactly("mine", "processes", "server", "trust");
    }

    @Test
    void the_administrator_can_choose_otherwise() throws Exception {
        TemplateFiles own = withLine(old("docker"), "start_prim", "logger starting");
        var choices = new Choices(List.of("bin/report"), List.of("bin/start_prim"));

        assertThat(update(own, choices).ownScripts()).containsExactly("bin/report");
        assertThat(ownFiles("docker"))
                .containsExactly("engine", "ports", "report", "survey", "trust");
    }

    @Test
    void a_node_without_the_scripts_refuses_the_configuration() throws Exception {
        var _ = update(old("server"), Choices.NONE);
        Files.delete(safe.resolve("private/libexec"));

        assertThat(run("confcheck").code()).isEqualTo(127);
    }
}
