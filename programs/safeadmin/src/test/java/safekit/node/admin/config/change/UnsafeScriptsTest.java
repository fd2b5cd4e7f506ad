package safekit.node.admin.config.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.api.CommandFailed;
import safekit.core.config.init.TemplateFiles;
import safekit.core.config.init.UnsafeScripts;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.StaticChanges;
import safekit.node.admin.config.change.TemplateUpdate.Choices;

/** Checks private/conf/unsafe-scripts.txt against the released and the current templates. */
class UnsafeScriptsTest {
    private static final String LIST = "packaging/tree/private/conf/unsafe-scripts.txt";
    private static final String START = "bin/start_prim";
    private static final String STOP = "bin/stop_prim";

    private final UnsafeScripts known;
    private final Path module;

    UnsafeScriptsTest(@TempDir Path module) throws IOException {
        this.module = module;
        known = UnsafeScripts.parse(Files.readString(ReleasedTemplates.ROOT.resolve(LIST)));
    }

    /**
     * The count is that of the newest releases; the script is harmless or missing in the others.
     */
    @ParameterizedTest
    @CsvSource({
        "container, engine, 4",
        "kvm, guest setup start_prim, 4",
        "mariadb, crash_recovery, 2",
        "mariadb, unit, 3",
        "mariadb, drill_probe, 4",
        "mariadb, processes, 9",
        "mosquitto, setup setup-functions, 5",
        "nfs, start_prim, 4",
        "nginx, unit, 2",
        "nginx, processes, 7",
        "postgresql, crash_recovery, 2",
        "postgresql, monitor unit, 3",
        "postgresql, drill_probe, 4",
        "postgresql, server setup setup-functions, 6",
        "postgresql, processes start_prim, 9",
        "redis, monitor, 2",
        "redis, setup, 3"
    })
    void each_release_with_a_fault_is_recognized(String name, String scripts, int count)
            throws IOException {
        List<TemplateFiles> releases = ReleasedTemplates.named(name);
        for (String script : scripts.split(" ", -1)) {
            assertThat(releases.stream().filter(each -> known.in(each).contains("bin/" + script)))
                    .as(script)
                    .containsExactlyElementsOf(releases.subList(0, count));
        }
    }

    @Test
    void each_entry_matches_a_release_and_no_current_template() throws IOException {
        List<TemplateFiles> releases = ReleasedTemplates.all();
        for (UnsafeScripts.Fault fault : known.faults()) {
            for (String name : fault.templates()) {
                assertThat(releases)
                        .as("%s in %s", fault, name)
                        .anyMatch(each ->
                                ReleasedTemplates.nameOf(each).equals(name) && fault.isIn(each));
                assertThat(known.in(ReleasedTemplates.current(name))).as(name).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"container", "kvm", "mariadb", "mosquitto", "nfs", "postgresql", "redis"})
    void a_running_module_of_each_release_can_take_the_current_settings(String name)
            throws IOException {
        TemplateFiles current = ReleasedTemplates.current(name);
        for (TemplateFiles old : ReleasedTemplates.named(name)) {
            String before = old.text(TemplateFiles.USERCONFIG);
            String after =
                    new TemplateOrigins.Update(old, current)
                            .keepingDurability()
                            .latest()
                            .text(TemplateFiles.USERCONFIG);
            assertThat(
                            StaticChanges.between(
                                    read(before), read(FilledTemplate.withMacrosOf(after, before))))
                    .isEmpty();
        }
    }

    private static ModuleConfig read(String xml) {
        return Objects.requireNonNull(ModuleReader.read("userconfig.xml", xml, Map.of()).value());
    }

    @Test
    void an_edited_script_is_unsafe_until_its_line_is_gone() throws IOException {
        TemplateFiles old = ReleasedTemplates.named("nfs").getFirst();
        String edited = old.text(START).replace("chown -R --", "chown  -R \\\n --") + "true\n";
        assertThat(known.in(old.with(START, edited))).containsExactly(START);
        String commented = old.text(START).replace("    if [ -d $own ]", "    # if [ -d $own ]");
        assertThat(known.in(old.with(START, commented))).isEmpty();
        assertThat(known.in(old.with(START, "#!/bin/sh\nsystemctl start nfs-server\n"))).isEmpty();
        assertThat(known.in(new TemplateFiles("generic/mirror.safe", old.files()))).isEmpty();
    }

    @Test
    void the_advised_options_repair_edited_and_kept_scripts() throws Exception {
        TemplateFiles old = ReleasedTemplates.named("nfs").getFirst();
        TemplateFiles next = ReleasedTemplates.current("nfs");
        TemplateFiles appended = old.with(START, old.text(START) + "echo mine\n");
        assertThat(repair(appended, old, next)).isEmpty();

        String conflicting = old.text(START).replace("\"$STATE\"; fi", "\"$STATE\"; fi # mine");
        assertThat(repair(old.with(START, conflicting), old, next))
                .isEqualTo(" --replace " + START);
        assertThat(repair(old.with(STOP, "#!/bin/sh\ntrue\n"), old, next))
                .isEqualTo(" --keep " + STOP);

        // After --keep, the module's origin is already the current template.
        assertThat(repair(next.with(START, old.text(START)), next, next))
                .isEqualTo(" --replace " + START);
    }

    /** Runs the advised update, which must leave no fault, and returns its options. */
    private String repair(TemplateFiles own, TemplateFiles base, TemplateFiles next)
            throws IOException, CommandFailed {
        Path files = Files.createTempDirectory(module, "module");
        ReleasedTemplates.install(own, files);
        assertThat(known.in(own)).isNotEmpty();
        try (var merge = TextMerge.in(module)) {
            Choices choices = TemplateUpdate.repairing(files, base, next, known, merge);
            ReleasedTemplates.install(
                    TemplateUpdate.of(files, base, next, choices, merge).after(), files);
            TemplateFiles repaired = TemplateOrigins.read(files, known.scripts());
            assertThat(known.in(new TemplateFiles(next.template(), repaired.files()))).isEmpty();
            return choices.options();
        }
    }
}
