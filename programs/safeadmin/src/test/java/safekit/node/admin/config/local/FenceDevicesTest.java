package safekit.node.admin.config.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.config.Finding;
import safekit.core.config.Parsed;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;

/** Checks devices against the metadata of the real {@code fence_vmware_rest}. */
class FenceDevicesTest {
    private static final String AGENT = "fence_vmware_rest";

    /** {@code ipaddr} and {@code login} are the deprecated names of required parameters. */
    private static final String VALID =
            "<param name='ipaddr' value='vcenter'/><param name='login' value='fencer'/>"
                    + "<param name='plug' value='vm2'/>";

    private static Parsed<ModuleConfig> read(String agent, String parameters) {
        String xml =
                """
                <safe><service mode="mirror"><heart><heartbeat name="default"/><fencing>
                  <device node="node1" agent="fence_only_on_node2"/>
                  <device node="node2" agent="%s">%s</device>
                </fencing></heart></service></safe>
                """
                        .formatted(agent, parameters);
        return ModuleReader.read("userconfig.xml", xml, Map.of());
    }

    private static List<String> check(String agent, String parameters) throws IOException {
        var fencing = Objects.requireNonNull(read(agent, parameters).usable().fencing());
        return texts(FenceDevices.check("userconfig.xml", fencing, "node1"));
    }

    private static List<String> texts(List<Finding> findings) {
        return findings.stream().map(Finding::text).toList();
    }

    @Test
    void only_the_device_of_the_peer_must_be_usable_on_this_node() throws IOException {
        assertThat(check(AGENT, VALID)).isEmpty();
    }

    @Test
    void a_misspelled_parameter_is_unknown_and_leaves_a_required_one_missing() throws IOException {
        assertThat(check(AGENT, VALID.replace("plug", "plog")))
                .satisfiesExactly(
                        first -> assertThat(first).contains("lacks the parameter 'plug'"),
                        second ->
                                assertThat(second)
                                        .contains("no parameter 'plog'", "did you mean 'plug'?"));
    }

    @Test
    void a_missing_agent_is_reported_with_its_package() throws IOException {
        assertThat(check("fence_absent", ""))
                .singleElement()
                .asString()
                .contains("fence_absent is not installed", "apt install fence-agents");
    }

    @Test
    void a_secret_file_must_be_private(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("password"), "hunter22\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertThat(check(AGENT, VALID + "<param name='password' file='%s'/>".formatted(file)))
                .singleElement()
                .asString()
                .contains("chmod 600 " + file);
    }

    @Test
    void the_advice_does_not_overwrite_an_existing_file(@TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve("id_rsa"), "first line\nsecond line\n");
        assertThat(check(AGENT, VALID + "<param name='password' file='%s'/>".formatted(file)))
                .singleElement()
                .asString()
                .contains("exactly one line", "value=")
                .doesNotContain("/dev/null");
    }

    @Test
    void an_inline_secret_is_refused_without_being_repeated() {
        Parsed<ModuleConfig> parsed = read(AGENT, "<param name='password' value='hunter22'/>");
        assertThat(parsed.isUsable()).isFalse();
        assertThat(String.join("\n", texts(parsed.findings())))
                .contains("password is a secret", "file=")
                .doesNotContain("hunter22");
    }
}
