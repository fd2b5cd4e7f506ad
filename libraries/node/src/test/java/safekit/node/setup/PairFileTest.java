package safekit.node.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.node.cluster.ClusterFiles;
import safekit.node.fixture.TestHome;
import safekit.node.heartbeat.Route;

/** Configures a mirror module for two nodes of a cluster of three. */
class PairFileTest {
    private static final String CLUSTER =
            """
            <cluster><lans>
            <lan name="a"><node name="new" addr="127.81.90.3"/>
            <node name="node1" addr="127.81.90.1"/><node name="node2" addr="127.81.90.2"/></lan>
            <lan name="b"><node name="node1" addr="127.82.90.1"/>
            <node name="new" addr="127.82.90.3"/><node name="node2" addr="127.82.90.2"/></lan>
            </lans></cluster>
            """;

    private static TestHome home(Path safe) throws IOException {
        var home = new TestHome(safe, 90, "", "");
        new ClusterFiles(home.module.home().cluster())
                .writeApplied(ClusterFiles.Applied.of(CLUSTER, null, 0, false));
        return home;
    }

    @Test
    void it_waits_until_both_are_known(@TempDir Path safe) throws IOException {
        TestHome home = home(safe);
        assertThatThrownBy(() -> ModuleSetup.read(home.module, 1, "node1"))
                .isInstanceOf(StartDeferredException.class)
                .hasMessageContaining("run safekit config -m mirror");
        new PairFile(List.of(), "nobody knows").write(home.module);
        assertThatThrownBy(() -> ModuleSetup.read(home.module, 1, "node1"))
                .isInstanceOf(StartDeferredException.class)
                .hasMessage("nobody knows");
        PairFile.forget(home.module);
        assertThat(PairFile.read(home.module)).isEqualTo(PairFile.NONE);
    }

    @Test
    void positions_are_those_of_the_two_and_the_third_one_is_a_stranger(@TempDir Path safe)
            throws IOException {
        TestHome home = home(safe);
        var pair = new PairFile(List.of("node2", "node1"), "");
        pair.write(home.module);
        assertThat(PairFile.read(home.module)).isEqualTo(pair);
        ModuleSetup first = ModuleSetup.read(home.module, 1, "node1");
        ModuleSetup second = ModuleSetup.read(home.module, 1, "node2");
        assertThat(first.identity().node()).isZero();
        assertThat(second.identity().node()).isEqualTo(1);
        assertThat(second.identity().nodes()).isEqualTo(2);
        assertThat(second.peerName()).isEqualTo("node1");
        assertThat(second.routes())
                .extracting(Route::strangers)
                .containsExactly(
                        Set.of(InetAddress.getByName("127.81.90.3")),
                        Set.of(InetAddress.getByName("127.82.90.3")));
    }
}
