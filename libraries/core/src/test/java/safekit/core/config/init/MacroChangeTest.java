package safekit.core.config.init;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;

class MacroChangeTest {
    private static final String XML =
            """
            <safe>
              <macro name="PORT" value="80"/>
              <macro name="LOGS" value="/logs"/>
              <macro name="VIRTUAL_IP" value="10.1.0.9"/>
              <macro name="SIZE" value="1G"/>
              <service mode="light"/>
            </safe>
            """;
    private static final String TEMPLATE =
            """
            <template title="Wiki">
              <parameter name="PORT" type="port"/>
              <parameter name="SIZE" type="size"/>
              <parameter name="LOGS" type="replicated"/>
            </template>
            """;

    @Test
    void only_a_different_value_is_changed() {
        MacroChange change = change(Map.of("PORT", " 81", "LOGS", "/logs/"));

        assertThat(change.rejection()).isNull();
        assertThat(change.summary()).isEqualTo("PORT changes from '80' to '81'.");
        assertThat(change.edit(XML)).isEqualTo(XML.replace("80", "81"));
        assertThat(change.isDoneIn(read(XML))).isFalse();
        assertThat(change.isDoneIn(read(change.edit(XML)))).isTrue();
    }

    @Test
    void checked_ports_and_lists_of_services_need_no_restart() {
        String xml =
                """
                <safe>
                  <macro name="PORTS" value="80"/><macro name="SERVICES" value="a"/>
                  <service mode="light"><user><var name="SELF_CONTAINED" value="yes"/></user></service>
                </safe>
                """;
        var ports = new MacroChange(read(xml), List.of(), Map.of("PORTS", "80,443"));
        assertThat(ports.needsRestart(read(xml), false)).isFalse();
        assertThat(ports.needsRestart(read(xml.replace("yes", "no")), false)).isTrue();
        var services = new MacroChange(read(xml), List.of(), Map.of("SERVICES", "a, b"));
        assertThat(services.needsRestart(read(xml), true)).isFalse();
        assertThat(services.needsRestart(read(xml), false)).isTrue();
        assertThat(change(Map.of("PORT", "81")).needsRestart(read(XML), true)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "PROT, 81, no macro PROT",
        "PORT, http, a port from 1",
        "LOGS, /other, cannot move",
        "SIZE, 2G, image grow",
        "VIRTUAL_IP, 10.1.0.8, set-vip"
    })
    void a_wrong_change_is_refused(String name, String value, String reason) {
        assertThat(change(Map.of(name, value)).rejection()).contains(reason);
    }

    @Test
    void a_new_data_directory_brings_its_configuration_and_unit_but_no_other_answer() {
        String xml =
                """
                <safe>
                  <macro name="PORT" value="80"/>
                  <macro name="DIRECTORY" value="/data/15"/>
                  <macro name="LOGS" value="/logs/15"/>
                  <macro name="REPLACES" value="db@15"/>
                  <service mode="mirror">
                    <heart><heartbeat name="default"/></heart>
                    <rfs><replicated dir="%DIRECTORY%"/><replicated dir="/logs/15"/></rfs>
                  </service>
                </safe>
                """;
        var change =
                new MacroChange(
                        read(xml),
                        TemplateDeclaration.read("", TEMPLATE).usable().parameters(),
                        Map.of("DIRECTORY", "/data/17"));
        change.follow("PORT=81\nLOGS=/logs/17\nREPLACES=db@17\nCLIENTS=\n");

        assertThat(change.rejection()).isNull();
        assertThat(change.edit(xml)).isEqualTo(xml.replace("15", "17"));
        assertThat(change.isDoneIn(read(change.edit(xml)))).isTrue();
    }

    private static MacroChange change(Map<String, String> typed) {
        return new MacroChange(
                read(XML), TemplateDeclaration.read("", TEMPLATE).usable().parameters(), typed);
    }

    private static ModuleConfig read(String xml) {
        return ModuleReader.read("", xml, Map.of()).usable();
    }
}
