package safekit.node.admin.web.account;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.node.admin.web.account.AccountsTest.APR1;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.Role;
import safekit.api.catalog.AccountOperations;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.web.KeyLimits;
import safekit.node.admin.web.account.TestCluster.Node;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterFiles;

/** How the accounts of several nodes come to agree. */
class SharedEntriesTest {
    private TestCluster cluster;
    private Node a;
    private Node b;
    private Node c;

    @BeforeEach
    void create(@TempDir Path directory) {
        cluster = new TestCluster(directory);
        a = cluster.node("a");
        b = cluster.node("b");
        c = cluster.node("c");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String lines(String... users) {
        return Stream.of(users).map(user -> user + ":" + APR1 + "\n").collect(Collectors.joining());
    }

    /** Edits user.conf and does what safekit webserver restart does. */
    private static void setUsers(Node node, String... users) throws Exception {
        node.write("user.conf", lines(users));
        node.accounts.reload();
        node.distribute();
    }

    private static void setUp(Node node) throws Exception {
        node.entries.put("ca", "of " + node.name);
        setUsers(node, "user-" + node.name);
    }

    private static void assertAllHaveThoseOf(Node winner, Node... nodes) throws Exception {
        for (Node node : nodes) {
            assertThat(node.entries.get("ca")).as(node.name).isEqualTo("of " + winner.name);
            assertThat(node.read("user.conf"))
                    .as(node.name)
                    .isEqualTo(lines("user-" + winner.name));
        }
    }

    /** A cluster of nodes given as NAME=ADDRESS, whose key repeats one byte. */
    private static Cluster applied(String ownNode, int keyByte, String... nodes) {
        String xml =
                Stream.of(nodes)
                        .map(node -> "<node name='%s'/>".formatted(node.replace("=", "' addr='")))
                        .collect(
                                Collectors.joining(
                                        "",
                                        "<cluster><lans><lan name='default'>",
                                        "</lan></lans></cluster>"));
        byte[] key = new byte[32];
        Arrays.fill(key, (byte) keyByte);
        var files = ClusterFiles.Applied.of(xml, key, 0, false);
        return new Cluster(
                ClusterReader.read("cluster.xml", xml).usable(),
                ownNode,
                files.signature(),
                files.key());
    }

    @Test
    void a_node_that_was_off_catches_up_and_brings_no_removed_user_back() throws Exception {
        cluster.configure("a", "b");
        setUsers(a, "ann", "bob");
        b.off = true;
        setUsers(a, "ann", "eve");
        assertThat(a.warnings).singleElement().asString().contains("b does not answer");

        Node restarted = cluster.node("b");
        restarted.distribute();

        assertThat(restarted.read("user.conf")).isEqualTo(lines("ann", "eve"));
        assertThat(a.accounts.byName("bob")).isNull();
        assertThat(restarted.accounts.problems()).isEmpty();
    }

    @Test
    void a_node_that_comes_online_gets_the_entries_without_a_command() throws Exception {
        cluster.configure("a", "b");
        b.off = true;
        a.entries.start();
        setUp(a);
        var arrived = new CompletableFuture<Boolean>();
        b.accounts.addListener(() -> arrived.complete(true));

        b.off = false;
        a.entries.membersChanged();

        assertThat(arrived.get(120, TimeUnit.SECONDS)).isTrue();
        assertAllHaveThoseOf(a, b);
    }

    @Test
    void changes_on_both_sides_of_a_partition_are_merged() throws Exception {
        cluster.configure("a", "b");
        setUsers(a, "ann", "bob");
        b.off = true;
        setUsers(a, "ann");
        b.accounts.setPassword("eve", "12345678", Role.MONITOR);

        b.off = false;
        b.distribute();

        for (Node node : new Node[] {a, b}) {
            assertThat(node.accounts.users()).containsOnlyKeys("ann", "eve");
            assertThat(node.accounts.byName("ann")).isEqualTo(new Account("ann", Role.ADMIN));
            assertThat(node.accounts.byName("eve")).isEqualTo(new Account("eve", Role.MONITOR));
        }
    }

    @Test
    void a_joining_node_adds_nothing_wherever_it_stands_in_the_cluster() throws Exception {
        cluster.configure("a", "b");
        setUp(b);
        setUp(c);
        String token = c.accounts.keys().create("ci", Role.ADMIN, KeyLimits.NONE);
        c.accounts.define("plainhttp", "");

        cluster.configure("c", "a", "b");
        c.distribute();

        assertAllHaveThoseOf(b, a, b, c);
        assertThat(c.accounts.byApiKey(token)).isNull();
        assertThat(c.accounts.config().isPlainHttp()).isFalse();
        assertThat(c.read("user.conf.replaced-1")).isEqualTo(lines("user-c"));
        assertThat(c.home.var().resolve("webconf/shared.json.replaced-1"))
                .content()
                .contains("of c");
        assertThat(c.accounts.problems()).hasSize(2);
        assertThat(c.warnings).singleElement().asString().contains("already set up");
    }

    @Test
    void two_joining_nodes_that_meet_first_do_not_outvote_the_cluster() throws Exception {
        cluster.configure("a");
        setUp(a);
        setUp(b);
        cluster.configure("b", "c", "a");
        a.off = true;
        b.distribute();

        a.off = false;
        a.distribute();

        assertAllHaveThoseOf(a, a, b, c);
    }

    @Test
    void in_a_new_cluster_the_first_node_wins_whoever_begins() throws Exception {
        setUp(a);
        setUp(b);
        cluster.configure("a", "b");

        b.distribute();

        assertAllHaveThoseOf(a, a, b);
    }

    @Test
    void a_cluster_that_is_not_set_up_takes_the_accounts_of_the_joining_node() throws Exception {
        setUp(b);
        cluster.configure("a", "b");

        a.distribute();

        assertAllHaveThoseOf(b, a, b);
        assertThat(a.accounts.problems()).isEmpty();
    }

    @Test
    void changes_made_outside_of_the_cluster_are_dropped_on_return() throws Exception {
        cluster.configure("b", "a");
        setUp(a);
        cluster.configure();
        b.entries.clusterChanged(null);
        setUp(b);

        cluster.configure("b", "a");
        a.distribute();

        assertAllHaveThoseOf(a, a, b);
    }

    @Test
    void a_hand_edit_stays_local_and_survives_changes_of_other_users() throws Exception {
        cluster.configure("a", "b");
        setUsers(a, "ann");
        b.write("user.conf", "# mine\n" + lines("ann", "bob"));

        setUsers(a, "ann", "eve");
        assertThat(b.read("user.conf")).isEqualTo("# mine\n" + lines("ann", "bob", "eve"));
        assertThat(a.accounts.byName("bob")).isNull();
        assertThat(b.accounts.problems()).isEmpty();

        b.accounts.reload();
        b.distribute();
        assertThat(a.accounts.byName("bob")).isNotNull();
    }

    @Test
    void a_hand_edit_that_is_overwritten_is_saved_and_reported() throws Exception {
        cluster.configure("a", "b");
        setUsers(a, "ann", "bob");
        b.write("httpd.conf", "Define httpsport 1111");
        b.write("group.conf", "Admin : ann\nMonitor : bob\n");

        a.accounts.define("httpsport", "2222");
        setUsers(a, "ann");

        assertThat(b.accounts.config().httpsPort()).isEqualTo(2222);
        assertThat(b.accounts.users()).containsOnlyKeys("ann");
        assertThat(b.read("httpd.conf.replaced-1")).isEqualTo("Define httpsport 1111");
        assertThat(b.read("group.conf.replaced-1")).contains("Monitor : bob");
        assertThat(b.accounts.problems().toString()).contains("httpd.conf.replaced-1");
    }

    @Test
    void a_removal_takes_effect_as_soon_as_a_broken_file_is_fixed() throws Exception {
        cluster.configure("a", "b");
        setUsers(a, "ann", "bob");
        b.write("user.conf", lines("ann", "bob") + "typo");
        setUsers(a, "ann");
        assertThat(b.read("user.conf")).endsWith("typo");

        b.write("user.conf", lines("ann", "bob"));

        assertThat(b.accounts.byPassword("bob", "pässword")).isNull();
    }

    @Test
    void limits_and_logouts_reach_all_nodes() throws Exception {
        cluster.configure("a", "b", "c");
        setUp(a);
        var create =
                AccountOperations.KEY_CREATE.arguments().with(AccountOperations.ROLE, "Control");

        String token =
                a.run(
                                create.with(AccountOperations.KEY_NAME, "ci")
                                        .with(AccountOperations.KEY_MODULES, List.of("db")))
                        .token();
        assertThat(c.accounts.byApiKey(token))
                .isEqualTo(new Account("ci", Role.CONTROL, new KeyLimits(null, List.of("db"))));

        List<String> stamp = c.accounts.sessionStamp("ann", c.accounts.config());
        var _ =
                a.run(
                        AccountOperations.USER_LOGOUT
                                .arguments()
                                .with(AccountOperations.SESSION_USER, "ann"));
        assertThat(c.accounts.sessionStamp("ann", c.accounts.config())).isNotEqualTo(stamp);
        assertThat(a.warnings).isEmpty();
    }

    @Test
    void a_new_key_with_a_new_address_of_the_peer_brings_nothing_back() throws Exception {
        cluster.configure("a", "b");
        b.entries.clusterChanged(applied("b", 1, "a=192.0.2.1", "b=192.0.2.2"));
        b.entries.put("ca", "old");
        setUsers(b, "ann", "bob");
        a.distribute();
        a.off = true;
        b.entries.put("ca", "new");
        setUsers(b, "ann");

        b.entries.clusterChanged(applied("b", 2, "a=192.0.2.9", "b=192.0.2.2"));
        a.off = false;
        a.distribute();

        for (Node node : new Node[] {a, b}) {
            assertThat(node.accounts.users()).containsOnlyKeys("ann");
            assertThat(node.entries.get("ca")).isEqualTo("new");
            assertThat(node.accounts.problems()).isEmpty();
        }
    }

    @Test
    void a_node_that_boots_with_a_new_address_in_another_cluster_adds_nothing() throws Exception {
        cluster.configure("c");
        setUp(c);
        cluster.configure("a", "b");
        setUp(b);
        Node moved = cluster.node("c");
        moved.entries.clusterWaiting(applied("", 1, "c=198.51.100.3"));

        cluster.configure("a", "b", "c");
        moved.entries.clusterChanged(applied("c", 2, "a=192.0.2.1", "b=192.0.2.2", "c=192.0.2.3"));
        moved.distribute();

        assertAllHaveThoseOf(b, a, b, moved);
    }

    @Test
    void a_second_setup_in_a_cluster_loses_against_the_first() throws Exception {
        cluster.configure("a", "b");
        for (Node node : new Node[] {a, b}) {
            node.entries.clusterChanged(applied(node.name, 1, "a=192.0.2.1", "b=192.0.2.2"));
        }
        a.off = true;
        setUp(b);
        long first = System.currentTimeMillis();
        while (System.currentTimeMillis() == first) {
            Thread.onSpinWait();
        }
        b.off = true;
        a.off = false;
        setUp(a);

        b.off = false;
        a.distribute();

        assertAllHaveThoseOf(b, a, b);
    }
}
