package safekit.node.admin.config.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.api.CommandFailed;
import safekit.core.config.init.TemplateFiles;
import safekit.core.config.module.ConfigEdits;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.replication.Durability;
import safekit.core.config.module.replication.Rfs;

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
        ReleasedTemplates.install(own, module);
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
        List<TemplateFiles> all = ReleasedTemplates.withoutOrigin();
        assertThat(all).hasSize(55);
        assertThat(
                        all.stream()
                                .filter(each -> !each.closest(all).equals(Optional.of(each)))
                                .map(TemplateFiles::template))
                .isEmpty();
        assertThat(OLD.closest(all)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mariadb"})
    void an_old_database_module_keeps_its_commit_mode(String name) throws Exception {
        TemplateFiles old = ReleasedTemplates.named(name).getLast();
        String xml = ConfigEdits.withReplicated(old.text(XML), "/uploads");
        TemplateFiles next =
                new TemplateOrigins.Update(old, ReleasedTemplates.current(name))
                        .keepingDurability()
                        .latest();
        for (List<String> keep : List.of(List.<String>of(), List.of(SCRIPT))) {
            Rfs rfs = rfs(update(old.with(XML, xml), old, next, keep, List.of()).after().text(XML));
            assertThat(rfs.directories()).hasSize(2);
            assertThat(rfs.weakestCommit()).isEqualTo(Rfs.Commit.WRITE);
            assertThat(rfs.verifyDays()).isEqualTo(30);
            assertThat(rfs.async()).isEqualTo(Rfs.Acknowledgement.NONE);
            assertThat(rfs.stallTimeout()).isPositive();
        }
    }

    @Test
    void mariadb_comes_to_wait_for_each_write_because_myisam_syncs_none() throws Exception {
        TemplateFiles old = ReleasedTemplates.named("mariadb").getFirst();
        assertThat(rfs(old.text(XML)).weakestCommit()).isEqualTo(Rfs.Commit.SYNC);
        TemplateFiles next =
                new TemplateOrigins.Update(old, ReleasedTemplates.current("mariadb"))
                        .keepingDurability()
                        .latest();
        Rfs rfs = rfs(update(old, old, next, List.of(), List.of()).after().text(XML));
        assertThat(rfs.weakestCommit()).isEqualTo(Rfs.Commit.WRITE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "apache",
                "aws",
                "container",
                "hetzner",
                "kvm",
                "mariadb",
                "mirror",
                "mosquitto",
                "nfs",
                "ocf",
                "postgresql",
                "redis",
                "samba"
            })
    void an_update_waits_for_both_disks_and_weakens_nothing(String name) throws IOException {
        TemplateFiles current = ReleasedTemplates.current(name);
        assertThat(ReleasedTemplates.named(name))
                .isNotEmpty()
                .allSatisfy(old -> {
                    var update = new TemplateOrigins.Update(old, current);
                    String next = update.keepingDurability().latest().text(XML);
                    assertThat(Durability.weakenings(rfs(old.text(XML)), rfs(next))).isEmpty();
                    assertThat(rfs(next).async()).isEqualTo(Rfs.Acknowledgement.NONE);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "postgresql"})
    void only_a_database_that_has_listened_everywhere_keeps_doing_so(String name)
            throws IOException {
        String marker = "conf/listen-on-all-addresses";
        TemplateFiles current = ReleasedTemplates.current(name);
        for (TemplateFiles old : ReleasedTemplates.named(name)) {
            assertThat(new TemplateOrigins.Update(old, current).keepingAddresses().latest().files())
                    .containsKey(marker);
        }
        assertThat(new TemplateOrigins.Update(current, current).keepingAddresses().latest().files())
                .doesNotContainKey(marker);
    }

    private static Rfs rfs(String xml) {
        // A template need not be valid before it has its answers.
        ModuleConfig config = ModuleReader.read(XML, xml, Map.of()).value();
        return Objects.requireNonNull(Objects.requireNonNull(config).rfs());
    }
}
