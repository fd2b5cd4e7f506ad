package safekit.node.admin.snmp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.diagnostics.snmp.SnmpAccess;

class SnmpdConfigTest {
    private static final String PASS = " .1.3.6.1.4.1.107.175.10 /opt/safekit/snmp/bin/snmpsafekit";

    @TempDir Path directory;

    private SnmpAccess with(String file, String text) throws IOException {
        Files.createDirectories(directory.resolve("snmpd.conf.d"));
        Files.writeString(directory.resolve(file), text, StandardCharsets.ISO_8859_1);
        return SnmpFeature.configuredAccess(directory);
    }

    @Test
    void only_a_directive_that_runs_the_script_turns_snmp_on() throws IOException {
        assertThat(SnmpFeature.configuredAccess(directory.resolve("absent")))
                .isEqualTo(SnmpAccess.NONE);
        assertThat(with("snmpd.conf", "# pass" + PASS)).isEqualTo(SnmpAccess.NONE);
        assertThat(with("snmpd.conf", "pass .1.3 /bin/other\n\n")).isEqualTo(SnmpAccess.NONE);
        assertThat(with("snmpd.conf.d/a.conf.bak", "pass" + PASS)).isEqualTo(SnmpAccess.NONE);
        assertThat(with("snmpd.conf", "# activé\r\n\tpass -p 5" + PASS + "\r\n"))
                .isEqualTo(SnmpAccess.READ);
    }

    @Test
    void set_needs_its_option_outside_comments() throws IOException {
        assertThat(with("snmpd.conf", "pass" + PASS + " # --allow-set")).isEqualTo(SnmpAccess.READ);
        assertThat(with("snmpd.conf.d/a.conf", "pass_persist" + PASS + " --allow-set"))
                .isEqualTo(SnmpAccess.CONTROL);
    }
}
