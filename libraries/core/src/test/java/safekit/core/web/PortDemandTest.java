package safekit.core.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.config.module.ModuleReader;

class PortDemandTest {
    private static final String VIP =
            """
            <vip><interface_list><interface><real_interface>
              <virtual_addr addr="10.0.0.9" where="one_side_alias"/>
            </real_interface></interface></interface_list></vip>
            """;

    private static PortDemand demand(String mode, String elements) {
        String xml = "<safe><service mode='%s'>%s</service></safe>".formatted(mode, elements);
        return PortDemand.of(ModuleReader.read("userconfig.xml", xml, Map.of()).usable());
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            textBlock =
                    """
                    VIP,                                                                   LOCAL
                    VIP<check><module name='a'/></check>,                                  LOCAL
                    VIP<check><module name='a'><to addr='10.0.0.8'/></module></check>,     NODES
                    <user/>,                                                               POSSIBLE
                    VIP<user><var name='HEALTH_PROBE' value='yes'/></user>,                DECLARED
                    """)
    void of_a_mirror(String elements, PortDemand expected) {
        String heart = "<heart><heartbeat name='default'/></heart>";
        assertThat(demand("mirror", heart + elements.replace("VIP", VIP))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"80, LOCAL", "9010, POSSIBLE"})
    void of_a_farm(int port, PortDemand expected) {
        String farm =
                """
                <farm><lan name="default"/></farm>
                <vip><interface_list><interface><virtual_interface>
                  <virtual_addr addr="10.0.0.9" where="alias"/>
                </virtual_interface></interface></interface_list><loadbalancing_list>
                  <group name="g"><rule port="%d" proto="tcp" filter="on_addr"/></group>
                </loadbalancing_list></vip>
                """
                        .formatted(port);
        assertThat(demand("farm", farm)).isEqualTo(expected);
    }
}
