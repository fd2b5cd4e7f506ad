package safekit.core.replication.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodePathsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/etc",
                "/etc/netplan",
                "/etc/network/interfaces.d",
                "/etc/sysconfig",
                "/etc/systemd/network",
                "/root/.ssh",
                "/var/lib/NetworkManager"
            })
    void nothing_replicates_the_directories_of_a_node(String directory) {
        assertThat(NodePaths.forbidsReplication(directory)).isTrue();
        assertThat(DataFiles.isReplicable(directory, List.of())).isFalse();
        assertThat(DataFiles.isReplicableForServer(directory, List.of())).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/etc/mysql", "/etc/cloudflared", "/etc/ssl/shop", "/home/git/.ssh"})
    void an_administrator_may_replicate_those_of_an_application(String directory) {
        assertThat(NodePaths.forbidsReplication(directory)).isFalse();
    }
}
