package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.product.Node;

/** The life cycle of a farm of three servers with one virtual IP address. */
class FarmTest extends OnServers {
    private static final String ANY_STATE = "Local state <state>";
    private static final String UP = "Local state UP Ready";
    private static final String STOPPED = "Local state STOP NotReady";
    private static final String AT_BOOT = "Action start called at boot time";
    private static final String SHARE = "farm.FarmProto_0";

    private Node node2;
    private Node node3;

    FarmTest() {
        super(3, FarmModule.NAME);
    }

    @BeforeAll
    void configure() {
        servers.configure(FarmModule.config(servers.virtualAddress()), FarmModule.scripts());
        node2 = nodes.get(1);
        node3 = nodes.get(2);
    }

    private static String membership(String members) {
        return "farm membership: " + members + " (group FarmProto_0)";
    }

    private static String load(int buckets) {
        return "farm load: " + buckets + "/256 (group FarmProto_0)";
    }

    private void awaitShares(String first, String second, String third) {
        List<String> expected = List.of(first, second, third);
        Await.until(
                "the shares are " + expected,
                PROGRESS,
                () -> nodes.stream().map(node -> node.resource(SHARE)).toList().equals(expected));
    }

    private void startAllAndAwaitShares() {
        servers.allServe();
        awaitShares("34%", "33%", "33%");
    }

    @Test
    void all_nodes_start_and_share_the_traffic() {
        servers.allStopped();
        node1.start().becomes("UP Ready");
        assertThat(servers.answers(20)).containsOnlyKeys("node1");
        node2.start();
        node3.start();
        for (Node node : nodes) {
            node.becomes("UP Ready").logged("Action start called by root", START_BOTH, UP);
            node.loggedVerbosely(membership("node1 node2 node3"), load(node == node1 ? 86 : 85));
            assertThat(servers.isReady(node)).isTrue();
        }
        awaitShares("34%", "33%", "33%");
    }

    @Test
    void one_node_stops_and_the_others_stay() {
        startAllAndAwaitShares();
        nodes.forEach(Node::mark);
        node2.stop();
        node2.becomes("STOP NotReady").logged("Action stop called by root", STOP_BOTH, STOPPED);
        assertThat(servers.isReady(node2)).isFalse();
        for (Node node : List.of(node1, node3)) {
            node.loggedVerbosely(membership("node1 node3"), load(128)).neverLogged(ANY_STATE);
            assertThat(node.resource(SHARE)).isEqualTo("50%");
        }
    }

    @Test
    void a_restart_runs_the_scripts_and_leaves_the_others_alone() {
        startAllAndAwaitShares();
        nodes.forEach(Node::mark);
        node1.order("restart");
        node1.logged(
                        "Action restart called by root",
                        "Local state UP Transient",
                        STOP_BOTH,
                        START_BOTH,
                        UP)
                .becomes("UP Ready");
        node2.neverLogged(ANY_STATE);
        node3.neverLogged(ANY_STATE);
    }

    @Test
    void all_nodes_have_the_vip_and_clients_resolve_it_to_one_mac() {
        servers.allStopped();
        nodes.forEach(Node::start);
        nodes.forEach(node -> node.becomes("UP Ready"));
        var lan = servers.lab().lans().getFirst();
        var client = servers.lab().client();
        for (Node node : nodes) {
            node.loggedVerbosely("Virtual IP " + servers.virtualAddress() + " set");
            assertThat(node.sh("ip addr show").out()).contains(servers.virtualAddress() + "/");
            assertThat(client.answers(node.host().address(lan), 3)).isEqualTo(3);
        }
        assertThat(client.answers(servers.virtualAddress(), 3)).isEqualTo(3);
        assertThat(nodes.stream().map(node -> node.host().hardwareAddress(lan)))
                .contains(client.neighbour(servers.virtualAddress()));
    }

    @Test
    void all_nodes_agree_on_the_owner_of_each_bucket() {
        startAllAndAwaitShares();
        SortedMap<String, Integer> answers = servers.answers(600);
        assertThat(answers).containsOnlyKeys("node1", "node2", "node3");
        // 200 on average; 60 are five standard deviations.
        assertThat(answers.values()).allMatch(count -> Math.abs(count - 200) < 60);
        String owners = owners(node1);
        assertThat(owners.split(",", -1)).hasSize(256).containsOnly("1", "2", "3");
        assertThat(owners(node2)).isEqualTo(owners);
        assertThat(owners(node3)).isEqualTo(owners);
    }

    @Test
    void last_node_serves_all_clients() {
        startAllAndAwaitShares();
        nodes.forEach(Node::mark);
        node2.stop().becomes("STOP NotReady");
        node3.stop().becomes("STOP NotReady");
        node1.loggedVerbosely(membership("node1"), load(256));
        assertThat(node1.resource(SHARE)).isEqualTo("100%");
        assertThat(servers.answers(100)).containsOnlyKeys("node1");
        assertThat(balance(node1)).contains("ffffffff" + ":ffffffff".repeat(7));
    }

    @Test
    void isolated_nodes_own_all_buckets_until_the_partition_heals() {
        startAllAndAwaitShares();
        nodes.forEach(Node::mark);
        for (Node one : nodes) {
            for (Node other : nodes) {
                if (one != other) {
                    servers.lab().cut(Cut.oneWay(one.name(), other.name()));
                }
            }
        }
        awaitShares("100%", "100%", "100%");
        nodes.forEach(node -> node.loggedVerbosely(membership(node.name()), load(256)));

        nodes.forEach(Node::mark);
        servers.lab().heal();
        awaitShares("34%", "33%", "33%");
        for (Node node : nodes) {
            node.loggedVerbosely(membership("node1 node2 node3")).neverLogged(ANY_STATE);
        }
        assertThat(servers.answers(100)).doesNotContainKey("");
    }

    @Test
    void the_others_stay_up_when_a_node_is_shut_down() {
        startAllAndAwaitShares();
        nodes.forEach(Node::mark);
        node2.endDaemon();
        node2.sh("sync -f .").orThrow(); // This is what the system does when it unmounts its disks.
        node2.host().powerOff();
        assertThat(servers.answers(100)).containsOnlyKeys("node1", "node3");
        node2.boot();
        node2.logged("Action shutdown called by root", STOP_BOTH, STOPPED, AT_BOOT, START_BOTH, UP)
                .becomes("UP Ready");
        node1.neverLogged(ANY_STATE);
        node3.neverLogged(ANY_STATE);
    }

    @Test
    void the_others_take_the_clients_of_a_node_that_loses_power() {
        startAllAndAwaitShares();
        nodes.forEach(Node::mark);
        node3.host().powerOff();
        node1.loggedVerbosely(membership("node1 node2"), load(128)).neverLogged(ANY_STATE);
        assertThat(servers.answers(100)).containsOnlyKeys("node1", "node2");
        node3.boot();
        node3.logged(AT_BOOT, START_BOTH, UP).becomes("UP Ready");
        awaitShares("34%", "33%", "33%");
    }

    @Test
    void an_administrator_runs_the_application_of_a_stopped_node_by_hand() {
        servers.allStopped();
        String address = servers.virtualAddress();
        WrapperTest.wrapper(node1, FarmModule.NAME, "start").orThrow();
        assertThat(WrapperTest.hasAddress(node1, address)).isTrue();
        assertThat(WrapperTest.wrapper(node2, FarmModule.NAME, "start").err())
                .contains(address + " is in use by");
        WrapperTest.wrapper(node1, FarmModule.NAME, "stop").orThrow();
        assertThat(WrapperTest.hasAddress(node1, address)).isFalse();
    }
}
