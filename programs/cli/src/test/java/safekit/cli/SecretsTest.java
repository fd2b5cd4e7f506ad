package safekit.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.api.Operation;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.catalog.AccountOperations;
import safekit.api.catalog.ClusterOperations;
import safekit.api.catalog.NotificationOperations;

class SecretsTest {
    private static final Secrets ADD = new Secrets(AccountOperations.USER_ADD);

    private static List<String> split(String line) {
        return List.of(line.split(" ", -1));
    }

    private static List<String> read(String options) throws UsageError {
        return new Usage(AccountOperations.USER_ADD)
                .read(split(("user add bob --role Admin " + options).strip()), Map.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"-passwd %s", "-passwd=%s", "--passwd %s", "--passwd=%s"})
    void every_spelling_is_sent_and_masked(String form) throws UsageError {
        assertThat(read(form.formatted("top=secret"))).contains("password=top=secret");
        assertThat(ADD.mask(split("user add " + form.formatted("top=secret") + " bob")))
                .isEqualTo("user add " + form.formatted("***") + " bob");
    }

    @Test
    void a_password_may_look_like_an_option() throws UsageError {
        assertThat(read("-passwd --role=topsecret")).contains("password=--role=topsecret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topsecret",
                "-passwd very topsecret",
                "-passwdtopsecret",
                "--password=topsecret",
                "--password topsecret",
                "-passwd topsecret -passwd topsecret"
            })
    void usage_errors_do_not_show_the_password(String options) {
        assertThatThrownBy(() -> read(options))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("[-passwd PASSWORD]")
                .hasMessageNotContaining("topsecret");
    }

    @Test
    void a_required_password_is_asked_for_when_it_is_absent() throws UsageError {
        assertThat(ADD.missing(read(""))).isEqualTo(AccountOperations.PASSWORD);
        assertThat(ADD.missing(read("-passwd topsecret"))).isNull();
    }

    @Test
    void an_optional_password_is_asked_for_when_there_is_nothing_else_to_do() {
        Parameter<String> password = Parameter.secret("password").asOption("-passwd", "password");
        var secrets =
                new Secrets(
                        new Operation.Subject(Operation.Group.WEB)
                                .action("setup", Role.ADMIN)
                                .with(
                                        password,
                                        Parameter.name("name").withDefault("admin"),
                                        Parameter.flag("http"))
                                .add());

        assertThat(secrets.missing(List.of("output=json"))).isEqualTo(password);
        assertThat(secrets.missing(List.of("name=bob"))).isEqualTo(password);
        assertThat(secrets.missing(List.of("http=on"))).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"pass wörd ", "pass wörd \n", "\uFEFFpass wörd \r\nmore\r\n"})
    void the_first_line_of_standard_input_is_the_password(String input) throws Exception {
        assertThat(ask(input)).isEqualTo("pass wörd ");
    }

    @Test
    void empty_input_is_an_error() {
        assertThatThrownBy(() -> ask("")).hasMessageContaining("user add needs a password");
    }

    @Test
    void each_secret_given_as_a_dash_is_a_line_of_standard_input() throws UsageError, IOException {
        var secrets = new Secrets(NotificationOperations.SET_WEBHOOK);
        var words = new ArrayList<>(List.of("token=-", "secret=given", "url=-"));
        var in = new ByteArrayInputStream("https://h/x\r\nt0k\n".getBytes(StandardCharsets.UTF_8));

        secrets.askForDashes(words, false, in);

        assertThat(words).containsExactly("token=t0k", "secret=given", "url=https://h/x");
        assertThatThrownBy(() -> secrets.askForDashes(new ArrayList<>(List.of("url=-")), false, in))
                .hasMessageContaining("--url - got no value");
    }

    @Test
    void the_code_of_an_invitation_can_come_from_standard_input() throws UsageError, IOException {
        var words =
                new ArrayList<>(
                        new Usage(ClusterOperations.JOIN)
                                .read(
                                        List.of("cluster", "join", "10.1.0.2", "-", "node2"),
                                        Map.of()));
        var in = new ByteArrayInputStream("K7QF\n".getBytes(StandardCharsets.UTF_8));

        new Secrets(ClusterOperations.JOIN).askForDashes(words, false, in);

        assertThat(words).contains("code=K7QF", "name=node2");
    }

    private static String ask(String input) throws UsageError, IOException {
        var in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        return ADD.ask(AccountOperations.PASSWORD, false, in);
    }
}
