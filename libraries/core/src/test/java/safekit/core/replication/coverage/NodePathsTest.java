package safekit.core.replication.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.config.Fixtures;

class NodePathsTest {
    @Test
    void the_scripts_have_the_same_list() {
        Fixtures.golden(
                Path.of(
                        System.getProperty("repository.root"),
                        "templates/libexec/docker/node-paths"),
                """
                # shellcheck shell=sh disable=SC2034 # survey uses the variables
                # What belongs to a node. NodePathsTest generates this file from the class NodePaths.
                own_paths='%s'
                shared_paths='%s'
                """
                        .formatted(NodePaths.OWN, NodePaths.SHARED));
    }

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
