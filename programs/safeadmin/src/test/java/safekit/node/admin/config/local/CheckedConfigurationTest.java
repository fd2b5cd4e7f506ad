package safekit.node.admin.config.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.config.Finding;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;

class CheckedConfigurationTest {
    @TempDir private Path scripts;

    private List<Finding> findings(String control, String script) throws IOException {
        Files.writeString(scripts.resolve("start_both"), script);
        String xml =
                """
                <safe><service mode="farm"><farm><lan name="default"/></farm>
                  <vip scriptcontrol="%s"><interface_list><interface>
                    <virtual_interface type="vmac_directed">
                      <virtual_addr addr="10.0.0.100" where="alias"/>
                    </virtual_interface>
                  </interface></interface_list></vip><user/>
                </service></safe>
                """
                        .formatted(control);
        ModuleConfig config = ModuleReader.readActive("userconfig.xml", xml).usable();
        return CheckedConfiguration.scripts("userconfig.xml", config, scripts);
    }

    @Test
    void scripts_that_control_the_traffic_and_never_open_it_are_named() throws IOException {
        String opens = "$SAFE/safekit vip groups all all all";
        assertThat(findings("on", "true"))
                .singleElement()
                .returns("no script opens the traffic", Finding::what)
                .returns("call in start_both: " + opens, Finding::howToCorrect);
        assertThat(findings("on", opens)).isEmpty();
        assertThat(findings("off", "true")).isEmpty();
    }
}
