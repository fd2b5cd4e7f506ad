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

/** The servers of a farm change their cluster while they serve. */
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
            each.in(NEXT, nodes);
            each.move(RealFarm.config(type));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void another_cluster_of_the_same_nodes_fails_no_client(String type) throws Exception {
        List<Server> servers = farm.servers(3, type);
        Map<Socket, String> held = farm.connectAll();
        try (var load = new Load(farm::connect)) {
            load.more();
            move(servers, type, 4);
            RealFarm.agree(servers); // Each server tells its share anew.
            load.more();
            assertThat(load.failures()).isEmpty();
        }
        assertThat(RealFarm.living(held)).isEqualTo(RealFarm.count(held));
    }

    /**
     * A node that moved later than the others would own everything in the cluster that they have
     * left.
     */
    @Test
    void a_node_that_leaves_moves_with_the_others_and_its_leaving_goes_on() throws Exception {
        String type = "vmac_directed";
        List<Server> servers = farm.servers(3, type);
        Map<Socket, String> held = farm.connectAll();
        var left = new CompletableFuture<String>();
        List<String> none = List.of("none", "none", "none");
        servers.getLast().traffic().setGroups(none, left::complete);
        move(servers, type, 3);
        for (Map.Entry<Socket, String> each : held.entrySet()) {
            if (each.getValue().equals("s3")) {
                each.getKey().close();
            }
        }
        assertThat(left.get()).isEmpty();
        List<Server> staying = servers.subList(0, 2);
        RealFarm.agree(staying);
        held.values().removeIf("s3"::equals);
        assertThat(RealFarm.living(held)).isEqualTo(RealFarm.count(held));
        assertThat(RealFarm.count(farm.connectAll())).containsOnlyKeys("s1", "s2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"vmac_directed", "vmac_invisible"})
    void a_node_that_was_not_in_the_cluster_joins_and_connections_stay(String type)
            throws Exception {
        var servers = new java.util.ArrayList<Server>();
        for (String name : List.of("s1", "s2")) {
            var server = new Server(farm.hosts, name);
            server.in(4711, 2);
            server.start(RealFarm.config(type));
            servers.add(server);
        }
        RealFarm.agree(servers);
        Map<Socket, String> held = farm.connectAll();
        move(servers, type, 3);
        RealFarm.agree(servers);
        assertThat(RealFarm.living(held)).isEqualTo(RealFarm.count(held));
        var third = new Server(farm.hosts, "s3");
        third.in(NEXT, 3);
        third.start(RealFarm.config(type));
        servers.add(third);
        RealFarm.agree(servers);
        assertThat(RealFarm.living(held)).isEqualTo(RealFarm.count(held));
        assertThat(RealFarm.count(farm.connectAll())).containsOnlyKeys("s1", "s2", "s3");
    }
}
