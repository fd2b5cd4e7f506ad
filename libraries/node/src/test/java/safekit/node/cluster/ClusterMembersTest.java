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
import safekit.node.cluster.Router.Passed;

/**
 * Runs members of a cluster on real sockets behind NAT, together with somebody who sends them
 * forged messages.
 */
class ClusterMembersTest {
    private static final String FOREIGN = "it has another cluster configuration or key";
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
        var member = new TestMember(number).in(xml, withKey, number);
        all.add(member);
        return member;
    }

    private static void together(TestMember one, TestMember two) throws Exception {
        await("node1 knows node2", () -> one.knows(two.table(2)));
        await("node2 knows node1", () -> two.knows(one.table(1)));
    }

    @Test
    void a_module_is_told_where_it_cannot_be_in_the_cluster_yet() throws Exception {
        TestMember one = node(1);
        TestMember two = node(2);
        together(one, two);
        await("it can be everywhere", () -> one.members.viewFor("web").contains("node2"));
        two.behind = Set.of("web");
        int before = one.seen.get();
        two.members.republish();
        await("it cannot", () -> one.members.viewFor("web").contains("!node2"));
        assertThat(one.seen.get()).isGreaterThan(before);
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
        await("node1 knows both", () -> one.knows(two.table(2), three.table(3)));
        await("node3 knows both", () -> three.knows(one.table(1), two.table(2)));
    }

    @Test
    void all_nodes_know_what_each_one_has_and_who_is_gone() throws Exception {
        TestMember one = node(1);
        TestMember two = node(2);
        TestMember three = node(3);
        await("node1", () -> one.knows(two.table(2), three.table(3)));
        await("node2", () -> two.knows(one.table(1), three.table(3)));
        await("node3", () -> three.knows(one.table(1), two.table(2)));
        await("all are reachable", () -> one.members.unreachable().isEmpty());
        two.members.publish(two.table(7));
        await("the change", () -> one.knows(two.table(7), three.table(3)));
        assertThat(one.events).contains("module state change on node node2");
        assertThat(two.events).contains("module state change on node node2");
        long updates = one.events.stream().filter(UPDATE::equals).count();
        three.close();
        await("node3 is gone", () -> one.knows(two.table(7)));
        await(
                "the leader's word",
                () -> one.events.stream().filter(UPDATE::equals).count() > updates);
        Map<String, String> why = Map.of("node3", "nothing is heard of it");
        await("the reason", () -> one.members.unreachable().equals(why));
    }

    @Test
    void a_node_that_is_reached_through_another_one_only_is_known_as_it_is_now() throws Exception {
        TestMember one = node(1);
        TestMember two = node(2);
        TestMember three = node(3);
        await("node1", () -> one.knows(two.table(2), three.table(3)));
        router.cut(1, 2);
        two.members.publish(two.table(8));
        await("the change", () -> one.knows(two.table(8), three.table(3)));
        await("all are reachable", () -> one.members.unreachable().isEmpty());
    }

    @Test
    void what_is_repeated_brings_nobody_back() throws Exception {
        TestMember one = node(1);
        TestMember two = node(2);
        together(one, two);
        two.close();
        await("node2 is gone", () -> !one.members.seesOthers());
        for (Passed each : router.passedTo(1)) {
            long before = one.members.refused();
            router.send(each);
            await("it is refused", () -> one.members.refused() > before);
            assertThat(one.members.seesOthers()).isFalse();
        }
        assertThat(one.members.others()).isEmpty();
    }

    @Test
    void what_is_repeated_to_a_new_process_brings_nobody_back_and_does_no_harm() throws Exception {
        TestMember first = node(1);
        TestMember two = node(2);
        together(first, two);
        two.close();
        first.close();
        List<Passed> recorded = router.passedTo(1);
        TestMember again = node(1);
        // Not any datagram in the router: those of the closed members may still be on their way.
        await(
                "its first view, which follows the opening of its socket",
                () -> again.events.size() == 2);
        for (Passed each : recorded) {
            // The first datagram may be new to this process; the second is not.
            long before = again.members.refused();
            router.send(each);
            router.send(each);
            await("it is refused", () -> again.members.refused() > before);
            assertThat(again.members.seesOthers()).isFalse();
        }
        assertThat(again.events).as("no further view").hasSize(2);
        assertThat(again.members.seesOthers()).isFalse();
        assertThat(again.members.others()).isEmpty();
        together(again, node(2));
    }

    @Test
    void only_nodes_with_the_same_configuration_and_key_speak() throws Exception {
        TestMember one = node(1);
        TestMember two = node(2);
        TestMember three = node(3, router.xml(""), ClusterFiles.newKey());
        together(one, two);
        await("node1 says why", () -> one.members.unreachable().equals(Map.of("node3", FOREIGN)));
        Map<String, String> both = Map.of("node1", FOREIGN, "node2", FOREIGN);
        await("with another key", () -> three.members.unreachable().equals(both));
        three.in(router.xml(" "), key, 3);
        await("with another file", () -> three.members.unreachable().equals(both));
        three.in(router.xml(""), null, 3);
        await("without a key", () -> three.members.unreachable().equals(both));
        assertThat(one.members.refused()).isPositive();
        three.in(router.xml(""), key, 3);
        await("all", () -> three.knows(one.table(1), two.table(2)));
        await("all are reachable", () -> three.members.unreachable().isEmpty());
    }

    @Test
    void a_node_that_went_back_in_time_is_refused_in_words() throws Exception {
        TestMember one = node(1);
        TestMember two = node(2);
        together(one, two);
        two.close();
        try (var old = new TestMember(2, () -> 5L << 16).in(router.xml(""), key, 2)) {
            String words = "its heartbeats are rejected as replays";
            await(
                    "the reason",
                    () -> one.members.unreachable().getOrDefault("node2", "").startsWith(words));
            assertThat(old.members.seesOthers()).isFalse();
        }
    }

    @Test
    void without_a_key_they_speak_in_the_clear_and_noise_is_counted() throws Exception {
        TestMember one = node(1, router.xml(""), null);
        TestMember two = node(2, router.xml(""), null);
        together(one, two);
        var random = new Random(4800);
        List<Passed> good = router.passedTo(1);
        for (int i = 0; i < 300; i++) {
            byte[] noise = good.get(random.nextInt(good.size())).datagram().toArray();
            for (int bits = random.nextInt(9); bits >= 0; bits--) {
                noise[random.nextInt(noise.length)] ^= (byte) (1 << random.nextInt(8));
            }
            long before = one.members.refused();
            router.send(new Passed(2, 1, Bytes.copyOf(noise)));
            await("it is counted", () -> one.members.refused() > before);
        }
        together(one, two);
    }
}
