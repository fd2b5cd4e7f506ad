package safekit.core.config.init;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import safekit.core.config.Parsed;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;

class TemplateValuesTest {
    private static final Path TEMPLATES =
            Path.of(System.getProperty("repository.root"), "templates");

    private static String userconfig(String name) throws IOException {
        return Files.readString(TEMPLATES.resolve(name).resolve("conf/userconfig.xml"));
    }

    private static Parsed<TemplateDeclaration> declaration(String name) throws IOException {
        return TemplateDeclaration.read(
                name, Files.readString(TEMPLATES.resolve(name).resolve(TemplateDeclaration.FILE)));
    }

    private static TemplateValues values(String name, String discovery, String... settings)
            throws IOException {
        return new TemplateValues(
                declaration(name).usable(),
                userconfig(name),
                TemplateValues.withSettings(Map.of(), List.of(settings)),
                discovery);
    }

    @Test
    void the_options_answer_only_declared_parameters_and_yield_to_the_dialog() throws IOException {
        TemplateDeclaration server = declaration("server").usable();
        var options = Map.of("ports", "none", "image", "2G");

        assertThat(TemplateValues.withOptions(options, server))
                .isEqualTo(Map.of("ports", "none", "set.PORTS", "", "set.SIZE", "2G"));
        assertThat(TemplateValues.withOptions(Map.of("image", "x", "set.SIZE", "3G"), server))
                .isEqualTo(Map.of("set.SIZE", "3G"));
        assertThat(TemplateValues.withOptions(options, declaration("redis").usable()))
                .isEqualTo(options);
    }

    @Test
    void every_shipped_declaration_is_valid() throws IOException {
        try (Stream<Path> all = Files.list(TEMPLATES)) {
            assertThat(all.filter(each -> Files.exists(each.resolve(TemplateDeclaration.FILE))))
                    .isNotEmpty()
                    .allSatisfy(
                            each -> assertThat(declaration(each.toString()).findings()).isEmpty());
        }
    }

    @Test
    void an_answer_overrides_a_discovery_which_overrides_the_macro() throws IOException {
        assertThat(values("postgresql", "").value("PORT")).isEqualTo("5432");
        assertThat(values("postgresql", "PORT=5433").value("PORT")).isEqualTo("5433");
        assertThat(values("postgresql", "PORT=5433", "PORT= '5434' ").value("PORT"))
                .isEqualTo("5434");
        assertThat(values("postgresql", "").value("VIRTUAL_IP")).isEmpty();
    }

    @Test
    void a_wrong_answer_is_named() throws IOException {
        TemplateValues values =
                values(
                        "kvm",
                        "VM_NAME! no such guest",
                        "VM_NAME=a",
                        "VM_PATH=srv",
                        "NORMAL_STOP=SAVE",
                        "FORCE_STOP=x");
        assertThat(values.reject("VM_NAME")).isEqualTo("no such guest");
        assertThat(values.reject("VM_PATH")).contains("begins with /");
        assertThat(values.reject("NORMAL_STOP")).isNull();
        assertThat(values.reject("FORCE_STOP")).contains("stop or off");
        assertThat(values.reject("VM_NAM")).contains("did you mean 'VM_NAME'");
    }

    @Test
    void a_password_is_asked_for_only_when_needed_and_never_stored() throws IOException {
        assertThat(values("postgresql", "", "DATABASE=none").parameters())
                .extracting(TemplateParameter::key)
                .doesNotContain("password");
        TemplateValues values = values("postgresql", "", "DATABASE=shop", "PASSWORD= secret");
        assertThat(values.parameters()).extracting(TemplateParameter::key).contains("password");
        assertThat(values.environment()).containsEntry("PASSWORD", " secret");
        assertThat(values.answered()).containsOnlyKeys("DATABASE");
        assertThat(values.fill(userconfig("postgresql"))).doesNotContain("secret");
    }

    @Test
    void discovered_directories_and_parameters_reach_the_configuration_as_text()
            throws IOException {
        String xml =
                values(
                                "postgresql",
                                "CONFIGURATION=/etc/pg\n<parameter name='OCF_a_b'/>",
                                "OCF_a_b=<\"$1&")
                        .fill(userconfig("postgresql"));
        ModuleConfig config = ModuleReader.read("", xml, Map.of()).usable();
        assertThat(config.directories())
                .extracting(each -> each.directory())
                .containsExactly("/srv/postgresql", "/etc/pg");
        assertThat(Objects.requireNonNull(config.user()).variables().getLast().value())
                .isEqualTo("<\"$1&");
    }

    @Test
    void a_directory_is_not_replicated_twice() throws IOException {
        TemplateValues values =
                values(
                        "mariadb",
                        "CONFIGURATION=/etc/mysql",
                        "DIRECTORY=/var/lib/mysql /etc/mysql");
        assertThat(values.fill(userconfig("mariadb"))).doesNotContain("/etc/mysql");
    }

    @Test
    void each_tablespace_is_replicated() throws IOException {
        TemplateValues values =
                values("postgresql", "TABLESPACES=/srv/fast,/srv/very large", "DIRECTORY=/srv/pg");
        assertThat(values.fill(userconfig("postgresql")))
                .contains("dir=\"/srv/fast\"", "dir=\"/srv/very large\"");
    }

    @Test
    void a_macro_is_set_however_it_is_written() {
        String comment = "<!-- <macro name=\"A\" value=\"0\"/> -->";
        assertThat(FilledTemplate.with(comment + "<macro value='1'\r\n name = 'A' />", "A", "2"))
                .isEqualTo(comment + "<macro name=\"A\" value=\"2\" />");
    }
}
