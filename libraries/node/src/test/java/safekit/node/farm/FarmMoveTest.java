package safekit.node.farm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster configuration changes while a farm serves clients. */
@Timeout(120)
@Tag("extended")
class FarmMoveTest {
    private static final long NEXT = 4712;
    private final RealFarm farm;

    FarmMoveTest() throws IOException {
        farm = new RealFarm();
    }

    @AfterEach
    void remove() throws IOException {
        farm.close();
    }

    private static void move(List<Server> servers, String type, int nodes) throws Exception {
        for (Server each : servers) {
            each.resources.clear();
            each.setCluster(NEXT, nodes);
            each.move(RealFarm.config(type));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void cluster_change_with_the_same_nodes_breaks_no_connection(String type) throws Exception {
        List<Server> servers = farm.servers(3, type);
        Map<Socket, String> connections = farm.connectAll();
        try (var load = new Load(farm::connect)) {
            load.awaitProgress();
            move(servers, type, 4);
            RealFarm.awaitShares(servers); // Each server reports its share again.
            load.awaitProgress();
            assertThat(load.failures()).isEmpty();
        }
        assertThat(RealFarm.countWorking(connections)).isEqualTo(RealFarm.count(connections));
    }

    /** A node that switched later than the others would own all buckets in the old cluster. */
    @Test
    void draining_node_switches_with_the_others_and_finishes_its_drain() throws Exception {
        String type = "vmac_directed";
        List<Server> servers = farm.servers(3, type);
        Map<Socket, String> connections = farm.connectAll();
        var left = new CompletableFuture<String>();
        List<String> none = List.of("none", "none", "none");
        servers.getLast().traffic().setGroups(none, left::complete);
        move(servers, type, 3);
        for (Map.Entry<Socket, String> each : connections.entrySet()) {
            if (each.getValue().equals("s3")) {
                each.getKey().close();
            }
        }
        assertThat(left.get()).isEmpty();
        List<Server> staying = servers.subList(0, 2);
        RealFarm.awaitShares(staying);
        connections.values().removeIf("s3"::equals);
        assertThat(RealFarm.countWorking(connections)).isEqualTo(RealFarm.count(connections));
        assertThat(RealFarm.count(farm.connectAll())).containsOnlyKeys("s1", "s2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void new_cluster_node_joins_without_breaking_connections(String type) throws Exception {
        var servers = new java.util.ArrayList<Server>();
        for (String name : List.of("s1", "s2")) {
            var server = new Server(farm.hosts, name);
            server.setCluster(4711, 2);
            server.start(RealFarm.config(type));
            servers.add(server);
        }
        RealFarm.awaitShares(servers);
        Map<Socket, String> connections = farm.connectAll();
        move(servers, type, 3);
        RealFarm.awaitShares(servers);
        assertThat(RealFarm.countWorking(connections)).isEqualTo(RealFarm.count(connections));
        var third = new Server(farm.hosts, "s3");
        third.setCluster(NEXT, 3);
        third.start(RealFarm.config(type));
        servers.add(third);
        RealFarm.awaitShares(servers);
        assertThat(RealFarm.countWorking(connections)).isEqualTo(RealFarm.count(connections));
        assertThat(RealFarm.count(farm.connectAll())).containsOnlyKeys("s1", "s2", "s3");
    }
}
