package safekit.api.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import safekit.core.config.module.ModuleReader;

class LayoutTest {
    private static Layout.Module layout(String xml) {
        var parsed = ModuleReader.read("userconfig.xml", "<safe>" + xml + "</safe>", Map.of());
        return Layout.Module.of(
                "db",
                Objects.requireNonNull(parsed.value(), parsed::toString),
                List.of("a", "b"),
                null);
    }

    @Test
    void a_mirror_names_the_heartbeat_that_carries_the_replication() {
        Layout.Module mirror =
                layout(
                        """
                        <service mode="mirror">
                          <heart><heartbeat name="front"/><heartbeat name="back" ident="flow"/></heart>
                          <rfs async="none"><replicated dir="/data"/></rfs>
                        </service>\
                        """);

        assertThat(mirror.replication())
                .isEqualTo(new Layout.Replication("back", "none", "write", List.of("/data")));
        assertThat(mirror.heartbeats())
                .containsExactly(
                        new Layout.Heartbeat("front", "front", "heartbeat.front", false),
                        new Layout.Heartbeat("flow", "back", "heartbeat.flow", true));
    }

    @Test
    void a_farm_names_its_rules_and_share_resources() {
        Layout.Module farm =
                layout(
                        """
                        <service mode="farm">
                          <farm><lan name="front"/></farm>
                          <vip>
                            <interface_list><interface><virtual_interface type="vmac_directed">
                              <virtual_addr addr="10.0.0.9" where="alias"/>
                            </virtual_interface></interface></interface_list>
                            <loadbalancing_list><group name="Web">
                              <rule port="80" proto="tcp" filter="on_addr"/>
                            </group></loadbalancing_list>
                          </vip>
                        </service>\
                        """);

        assertThat(farm.replication()).isNull();
        assertThat(farm.virtualIps()).containsExactly(new Layout.VirtualIp("10.0.0.9", "alias"));
        assertThat(farm.groups())
                .containsExactly(
                        new Layout.FarmGroup(
                                "Web",
                                "farm.Web_0",
                                List.of(new Layout.Rule("*", 80, "tcp", "on_addr"))));
    }
}
