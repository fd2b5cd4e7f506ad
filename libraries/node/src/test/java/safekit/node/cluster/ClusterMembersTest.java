package safekit.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.node.farm.Hosts.await;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import safekit.core.protocol.bytes.Bytes;
import safekit.node.cluster.Router.Forwarded;

/** Runs cluster members on real sockets behind NAT, with replayed and corrupted messages. */
class ClusterMembersTest {
    private static final String MISMATCH = "it has another cluster configuration or key";
    private static final String UPDATE = "update cluster state";

    private final byte[] key = ClusterFiles.newKey();
    private final Router router = new Router(3);
    private final List<TestMember> all = new ArrayList<>();

    ClusterMembersTest() throws IOException {}

    @AfterEach
    void close() {
        all.forEach(TestMember::close);
        router.close();
    }

    private TestMember node(int number) throws IOException {
        return node(number, router.xml(""), key);
    }

    private TestMember node(int number, String xml, byte @Nullable [] withKey) throws IOException {
        var member = new TestMember(number).join(xml, withKey, number);
        all.add(member);
        return member;
    }

    private static void awaitConnected(TestMember one, TestMember two) throws Exception {
        await("node1 knows node2", () -> one.hasTables(two.table(2)));
        await("node2 knows node1", () -> two.hasTables(one.table(1)));
    }

    @Test
    void view_marks_nodes_whose_module_cannot_use_the_cluster_yet() throws Exception {
        TestMember one = node(1);
        TestMember two = node(2);
        awaitConnected(one, two);
        await("it can be everywhere", () -> one.members.viewFor("web").contains("node2"));
        two.behind = Set.of("web");
        int before = one.viewChanges.get();
        two.members.republish();
        await("it cannot", () -> one.members.viewFor("web").contains("!node2"));
        assertThat(one.viewChanges.get()).isGreaterThan(before);
        assertThat(one.members.viewFor("other")).contains("node2");
        assertThat(two.members.viewFor("web")).contains("node1", "node2");
        two.behind = Set.of();
        two.members.republish();
        await("it can again", () -> one.members.viewFor("web").contains("node2"));
    }

    @Test
    void a_node_is_reached_on_a_lan_that_repeats_the_addresses_of_another() throws Exception {
        String whole = router.xml("");
        String pair =
                whole.substring(whole.indexOf("<lan "), whole.indexOf("<node name=\"node3\""))
                        .replace("default", "pair");
        String xml = whole.replace("<lan ", pair + "</lan><lan ");
        TestMember one = node(1, xml, key);
        TestMember two = node(2, xml, key);
        TestMember three = node(3, xml, key);
        await("node1 knows both", () -> one.hasTables(two.table(2), three.table(3)));
        await("node3 knows both", () -> three.hasTables(one.table(1), two.table(2)));
    }

    @Test
    void table_changes_and_node_failures_reach_all_nodes() throws Exception {
        TestMember one = node(1);
        TestMember two = node(2);
        TestMember three = node(3);
        await("node1", () -> one.hasTables(two.table(2), three.table(3)));
        await("node2", () -> two.hasTables(one.table(1), three.table(3)));
        await("node3", () -> three.hasTables(one.table(1), two.table(2)));
        await("all are reachable", () -> one.members.unreachable().isEmpty());
        two.members.publish(two.table(7));
        await("the change", () -> one.hasTables(two.table(7), three.table(3)));
        assertThat(one.events).contains("module state change on node node2");
        assertThat(two.events).contains("module state change on node node2");
        long updates = one.events.stream().filter(UPDATE::equals).count();
        three.close();
        await("node3 is gone", () -> one.hasTables(two.table(7)));
        await(
                "the leader's word",
                () -> one.events.stream().filter(UPDATE::equals).count() > updates);
        Map<String, String> reasons = Map.of("node3", "nothing is heard of it");
        await("the reason", () -> one.members.unreachable().equals(reasons));
    }

    @Test
    void table_of_an_indirectly_reachable_node_is_relayed() throws Exception {
        TestMember one = node(1);
        TestMember two = node(2);
        TestMember three = node(3);
        await("node1", () -> one.hasTables(two.table(2), three.table(3)));
        router.cut(1, 2);
        two.members.publish(two.table(8));
        await("the change", () -> one.hasTables(two.table(8), three.table(3)));
        await("all are reachable", () -> one.members.unreachable().isEmpty());
    }

    @Test
    void replayed_datagrams_do_not_revive_a_node() throws Exception {
        TestMember one = node(1);
        TestMember two = node(2);
        awaitConnected(one, two);
        two.close();
        await("node2 is gone", () -> !one.members.hasLivePeers());
        for (Forwarded each : router.forwardedTo(1)) {
            long before = one.members.refused();
            router.send(each);
            await("it is refused", () -> one.members.refused() > before);
            assertThat(one.members.hasLivePeers()).isFalse();
        }
        assertThat(one.members.others()).isEmpty();
    }

    @Test
    void replayed_datagrams_do_not_affect_a_new_process() throws Exception {
        TestMember first = node(1);
        TestMember two = node(2);
        awaitConnected(first, two);
        two.close();
        first.close();
        List<Forwarded> recorded = router.forwardedTo(1);
        TestMember restarted = node(1);
        // Traffic in the router proves nothing: it may still come from the closed members.
        await(
                "its first view, which follows the opening of its socket",
                () -> restarted.events.size() == 2);
        for (Forwarded each : recorded) {
            // The first datagram may be new to this process; the second is not.
            long before = restarted.members.refused();
            router.send(each);
            router.send(each);
            await("it is refused", () -> restarted.members.refused() > before);
            assertThat(restarted.members.hasLivePeers()).isFalse();
        }
        assertThat(restarted.events).as("no further view").hasSize(2);
        assertThat(restarted.members.hasLivePeers()).isFalse();
        assertThat(restarted.members.others()).isEmpty();
        awaitConnected(restarted, node(2));
    }

    @Test
    void nodes_connect_only_with_the_same_configuration_and_key() throws Exception {
        TestMember one = node(1);
        TestMember two = node(2);
        TestMember three = node(3, router.xml(""), ClusterFiles.newKey());
        awaitConnected(one, two);
        await("node1 says why", () -> one.members.unreachable().equals(Map.of("node3", MISMATCH)));
        Map<String, String> both = Map.of("node1", MISMATCH, "node2", MISMATCH);
        await("with another key", () -> three.members.unreachable().equals(both));
        three.join(router.xml(" "), key, 3);
        await("with another file", () -> three.members.unreachable().equals(both));
        three.join(router.xml(""), null, 3);
        await("without a key", () -> three.members.unreachable().equals(both));
        assertThat(one.members.refused()).isPositive();
        three.join(router.xml(""), key, 3);
        await("all", () -> three.hasTables(one.table(1), two.table(2)));
        await("all are reachable", () -> three.members.unreachable().isEmpty());
    }

    @Test
    void node_with_an_older_incarnation_is_refused_with_a_reason() throws Exception {
        TestMember one = node(1);
        TestMember two = node(2);
        awaitConnected(one, two);
        two.close();
        try (var old = new TestMember(2, () -> 5L << 16).join(router.xml(""), key, 2)) {
            String reason = "its heartbeats are rejected as replays";
            await(
                    "the reason",
                    () -> one.members.unreachable().getOrDefault("node2", "").startsWith(reason));
            assertThat(old.members.hasLivePeers()).isFalse();
        }
    }

    @Test
    void nodes_connect_without_a_key_and_count_corrupted_datagrams() throws Exception {
        TestMember one = node(1, router.xml(""), null);
        TestMember two = node(2, router.xml(""), null);
        awaitConnected(one, two);
        var random = new Random(4800);
        List<Forwarded> good = router.forwardedTo(1);
        for (int i = 0; i < 300; i++) {
            byte[] noise = good.get(random.nextInt(good.size())).datagram().toArray();
            for (int bits = random.nextInt(9); bits >= 0; bits--) {
                noise[random.nextInt(noise.length)] ^= (byte) (1 << random.nextInt(8));
            }
            long before = one.members.refused();
            router.send(new Forwarded(2, 1, Bytes.copyOf(noise)));
            await("it is counted", () -> one.members.refused() > before);
        }
        awaitConnected(one, two);
    }
}
