package safekit.node.admin.config.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.CommandFailed;
import safekit.core.config.init.TemplateFiles;
import safekit.linux.file.FileTree;

class TemplateUpdateTest {
    private static final String SCRIPT = "bin/start_prim";
    private static final String XML = TemplateFiles.USERCONFIG;
    private static final TemplateFiles OLD =
            files("one\ntwo\nthree\n", "1", "mode=\"light\" boot=\"on\"");
    private static final TemplateFiles NEW =
            files("one\ntwo\nfixed\n", "2", "mode=\"light\" recovery=\"escalate\" boot=\"on\"")
                    .with("bin/monitor", "new\n");

    private final Path module;

    TemplateUpdateTest(@TempDir Path module) {
        this.module = module;
    }

    private static TemplateFiles files(String script, String port, String service) {
        return new TemplateFiles(
                "t.safe",
                Map.of(
                        SCRIPT,
                        script,
                        XML,
                        "<safe>\n<macro name=\"PORT\" value=\"%s\"/>\n<service %s/>\n</safe>\n"
                                .formatted(port, service)));
    }

    private TemplateUpdate update(
            TemplateFiles own,
            TemplateFiles base,
            TemplateFiles next,
            List<String> keep,
            List<String> replace)
            throws IOException, CommandFailed {
        for (var file : own.files().entrySet()) {
            Path path = module.resolve(file.getKey());
            Files.createDirectories(FileTree.parent(path));
            Files.writeString(path, file.getValue(), StandardCharsets.ISO_8859_1);
        }
        try (var merge = TextMerge.in(module)) {
            return TemplateUpdate.of(
                    module, base, next, new TemplateUpdate.Choices(keep, replace), merge);
        }
    }

    @Test
    void values_and_edits_survive_an_update_and_its_undo() throws Exception {
        TemplateFiles own =
                files(
                        "# été\r\none\r\ntwo\r\nthree\r\n",
                        "1",
                        "mode=\"light\" boot=\"off\" maxloop=\"5\"");
        TemplateUpdate update = update(own, OLD, NEW, List.of(), List.of());
        assertThat(update.after())
                .isEqualTo(
                        files(
                                        "# été\none\ntwo\nfixed\n",
                                        "1",
                                        "mode=\"light\" recovery=\"escalate\" boot=\"off\" maxloop=\"5\"")
                                .with("bin/monitor", "new\n"));
        assertThat(update.lines()).contains("-three", "+fixed");

        List<TemplateFiles> stored =
                TemplateFiles.parse(update.after().print() + update.before().print());
        TemplateUpdate undo =
                update(update.after(), stored.getFirst(), stored.getLast(), List.of(), List.of());
        assertThat(undo.after())
                .isEqualTo(own.with(SCRIPT, "# été\none\ntwo\nthree\n").with("bin/monitor", ""));
    }

    @Test
    void a_conflict_is_named_until_the_administrator_chooses() throws Exception {
        TemplateFiles own = OLD.with(SCRIPT, "one\ntwo\nmine\n");
        assertThatThrownBy(() -> update(own, OLD, NEW, List.of(), List.of()))
                .hasMessageContainingAll(SCRIPT, "mine", "fixed", "--keep");
        assertThat(update(own, OLD, NEW, List.of(SCRIPT), List.of()).after().files())
                .doesNotContainKey(SCRIPT);
        assertThat(update(own, OLD, NEW, List.of(), List.of(SCRIPT)).after().text(SCRIPT))
                .isEqualTo(NEW.text(SCRIPT));
        assertThatThrownBy(() -> update(own, OLD, NEW, List.of("start_prim"), List.of()))
                .hasMessageContaining("no file start_prim");
    }

    @Test
    void each_released_template_is_recognized() throws IOException {
        Path file =
                Path.of(
                        System.getProperty("repository.root"),
                        "packaging/tree/private/conf/released-templates.gz");
        try (var in = new GZIPInputStream(Files.newInputStream(file))) {
            List<TemplateFiles> all =
                    TemplateFiles.parse(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1));
            assertThat(all).hasSize(55);
            assertThat(
                            all.stream()
                                    .filter(each -> !each.closest(all).equals(Optional.of(each)))
                                    .map(TemplateFiles::template))
                    .isEmpty();
            assertThat(OLD.closest(all)).isEmpty();
        }
    }
}
