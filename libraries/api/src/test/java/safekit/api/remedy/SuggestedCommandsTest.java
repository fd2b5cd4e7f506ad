package safekit.api.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import safekit.api.monitoring.Remedy.Action;

class SuggestedCommandsTest {
    @Test
    void a_plain_command_becomes_an_operation_with_arguments() {
        assertThat(SuggestedCommands.parse("safekit start -m DB"))
                .isEqualTo(new Action("start", "DB", Map.of()));
        assertThat(SuggestedCommands.parse("safekit checker on -m db"))
                .isEqualTo(new Action("checker", "db", Map.of("value", "on")));
        assertThat(SuggestedCommands.parse("safekit waitstate PRIM -m db"))
                .isEqualTo(new Action("waitstate", "db", Map.of("state", "PRIM")));
        assertThat(SuggestedCommands.parse("safekit state -v -m db"))
                .isEqualTo(new Action("state", "db", Map.of("verbose", "true")));
        assertThat(SuggestedCommands.parse("safekit quarantine show 20261220T031000Z-5f1c -m db"))
                .isEqualTo(
                        new Action("quarantine show", "db", Map.of("id", "20261220T031000Z-5f1c")));
        assertThat(SuggestedCommands.parse("safekit -H a,b -E db"))
                .isEqualTo(new Action("-E", "db", Map.of("nodes", "a,b")));
        assertThat(SuggestedCommands.parse("safekit -H '*' -G"))
                .isEqualTo(new Action("-G", "", Map.of("nodes", "*")));
    }

    @Test
    void the_commands_that_status_suggests_are_understood() {
        assertThat(
                        List.of(
                                "status",
                                "init",
                                "cluster invite",
                                "cluster config",
                                "node drain",
                                "node resume",
                                "maintenance off -m db",
                                "config -m db",
                                "log -m db",
                                "why -m db",
                                "waitstart -m db",
                                "healthcheck -m db",
                                "quarantine list -m db",
                                "quarantine acknowledge 20261220T031000Z-5f1c -m db",
                                "quarantine purge all yes -m db",
                                "certificate renew",
                                "checkcert",
                                "webserver restart",
                                "webservercfg"))
                .allSatisfy(each ->
                        assertThat(SuggestedCommands.parse("safekit " + each))
                                .as(each)
                                .isNotNull());
    }

    @Test
    void other_commands_have_no_typed_form() {
        assertThat(
                        List.of(
                                "systemctl stop nginx",
                                "safekit stop -m db && safekit second fullsync -m db",
                                "safekit cluster join ADDRESS CODE",
                                "safekit -r firewallcfg add",
                                "safekit maintenance run -m db -- apt install -y x",
                                "safekit start",
                                "safekit start -m",
                                "safekit start -m db --newer",
                                "safekit status node"))
                .allSatisfy(each -> assertThat(SuggestedCommands.parse(each)).as(each).isNull());
    }
}
