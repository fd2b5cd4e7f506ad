package safekit.node.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.CommandFailed;
import safekit.api.Operation;
import safekit.api.Role;
import safekit.api.catalog.Catalog;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.core.replication.backup.BackupPlan;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.core.web.SharedState;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.TestNode.Result;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.store.EntryStore;
import safekit.node.admin.web.account.Accounts;
import safekit.node.local.LinkConnection;
import safekit.node.setup.ActiveCluster;

/** The test speaks for an arbiter and a replica whose root is hostile, with their own keys. */
class RestrictedNodeTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String REFUSAL = "it is a restricted node";
    private static final String HASH = "$2y$10$" + "abcdefghij".repeat(5) + "abc";
    private static final String NODES =
            """
            <node name="arbiter" addr="127.0.0.3" access="restricted"/>
            <node name="replica" addr="127.0.0.4" access="restricted"/></lan>
            """;
    private static final ReplicaPlan PLAN = planOn("replica");

    @TempDir private Path directory;
    private TestNode node;

    private static ReplicaPlan planOn(String node) {
        return new ReplicaPlan(
                "db", 1, node, "/srv", true, 0, 48, List.of(), List.of("KEY=macro-secret"));
    }

    private static String promotionOn(String node) {
        return Json.write(new Promotion(planOn(node), 1, "", false, "", false));
    }

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory);
        Files.writeString(
                node.home.var().resolve("c.xml"),
                TestNode.CLUSTER.formatted(TestNode.freePort()).replace("</lan>", NODES));
        TestNode.ok(node.run("cluster config", "file=c.xml"));
        node.entries().put("replica/db/plan", Json.write(PLAN));
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private LinkConnection connectAs(String name) throws IOException, Refused {
        ActiveCluster cluster = ActiveCluster.read(node.home);
        var address =
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), cluster.config().port());
        assertThat(Poll.until(TIMEOUT, Duration.ofMillis(10), () -> listens(address))).isTrue();
        return LinkConnection.to(
                address,
                Objects.requireNonNull(cluster.keys().toCall(name, cluster.config())),
                TIMEOUT);
    }

    private static boolean listens(InetSocketAddress address) {
        try (var socket = new Socket()) {
            socket.connect(address);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private static Result ask(LinkConnection connection, String... words) throws IOException {
        var out = new StringBuilder();
        var err = new StringBuilder();
        int code =
                connection.ask(
                        new Request("root", "/", Map.of(), List.of(words)),
                        output -> (output.stream() == 1 ? out : err).append(output.text()));
        return new Result(code, out.toString(), err.toString());
    }

    /** Offers these entries in a lineage that would win, and returns the answer. */
    private String exchange(String name, Map<String, String> values) throws IOException, Refused {
        var entries = new TreeMap<String, SharedState.Entry>();
        values.forEach((key, value) -> entries.put(key, new SharedState.Entry(1L << 50, value)));
        var state = new SharedState("zzz", true, 0, 0, entries);
        try (LinkConnection connection = connectAs(name)) {
            Result answer =
                    ask(
                            connection,
                            "web exchange",
                            "state=" + Json.write(new EntryStore.Message(1, state, 1)));
            TestNode.ok(answer);
            return answer.out();
        }
    }

    @Test
    void they_may_only_monitor() throws IOException, Refused {
        for (String name : List.of("arbiter", "replica")) {
            try (LinkConnection connection = connectAs(name)) {
                var admitted = new ArrayList<String>();
                for (Operation<?> each : Catalog.all()) {
                    if (each.role() != Role.MONITOR
                            && !ask(connection, each.name(), "module=db").err().contains(REFUSAL)) {
                        admitted.add(each.name());
                    }
                }
                assertThat(admitted)
                        .containsExactlyInAnyOrderElementsOf(
                                name.equals("arbiter")
                                        ? List.of("web exchange")
                                        : List.of("web exchange", "replica handover"));
                assertThat(ask(connection, "status node").code()).isZero();
                assertThat(ask(connection, "level", "nodes=node2").err()).contains(REFUSAL);
            }
        }
    }

    @Test
    void the_replica_may_overwrite_the_pair_only_during_a_failback() throws IOException, Refused {
        String _ = exchange("replica", Map.of("replica/db/consent", "replica"));
        try (LinkConnection replica = connectAs("replica");
                LinkConnection arbiter = connectAs("arbiter")) {
            assertThat(ask(replica, "replica receive", "module=db").err()).contains(REFUSAL);
            node.entries().put("replica/db/consent", "node1");
            assertThat(ask(replica, "replica receive", "module=db").err()).doesNotContain(REFUSAL);
            assertThat(ask(replica, "primforce", "module=other").err()).contains(REFUSAL);
            assertThat(ask(arbiter, "replica receive", "module=db").err()).contains(REFUSAL);
        }
        node.restartDaemon();
        assertThat(node.entries().get("replica/db/consent")).isNull();
    }

    @Test
    void they_get_no_credentials() throws IOException, Refused {
        node.entries().put("ca", "certificate ca-secret");
        node.entries()
                .put("bucket/db/s3://locks", "db s3://locks id e r p bucket-key bucket-secret");
        node.entries().put("of-a-later-release", "unknown-secret");
        node.entries()
                .put(
                        "backup/db/settings",
                        """
                        {"plan":%s,"password":"backup-secret",
                         "access":{"endpoint":"","region":"r","proxy":"","accessKey":"a","secretKey":"store-secret"}}
                        """
                                .formatted(Json.write(BackupPlan.DEFAULTS)));

        assertThat(exchange("arbiter", Map.of()))
                .contains("backup/db/settings", "replica/db/plan")
                .doesNotContain("-secret");
        assertThat(exchange("replica", Map.of()))
                .contains("macro-secret")
                .containsOnlyOnce("-secret");
    }

    @Test
    void only_the_replica_gets_what_a_login_needs() throws IOException, Refused {
        node.entries().put("user/ann", "Admin:" + HASH);
        node.entries()
                .put(
                        "httpd.conf",
                        """
                        Define httpsport 9999
                        define BindPwd "ldap-secret two"
                        # Define OIDCClientSecret former-secret
                        """);

        assertThat(exchange("arbiter", Map.of()))
                .contains("user/ann", "httpsport 9999")
                .doesNotContain("-secret", " two", HASH);
        assertThat(exchange("replica", Map.of())).contains(HASH, "ldap-secret");
    }

    @Test
    void a_node_that_is_removed_keeps_no_secret() throws IOException {
        node.entries().put("ca", "certificate ca-secret");
        node.entries().put("user/ann", "Admin:" + HASH);
        node.entries().put("httpd.conf", "Define bindpwd ldap-secret\n");
        assertThat(node.home.safe().resolve("web/conf/user.conf")).content().contains(HASH);

        TestNode.ok(node.run("cluster deconfig", "erase=on"));

        for (Path place :
                List.of(node.home.var().resolve("webconf"), node.home.safe().resolve("web/conf"))) {
            for (Path each : OptionalFiles.list(place, "*")) {
                assertThat(new String(Files.readAllBytes(each), UTF_8))
                        .as("%s", each)
                        .doesNotContain(HASH, "ca-secret", "ldap-secret");
            }
        }
    }

    @Test
    void they_can_change_only_the_records_of_a_move() throws IOException, Refused {
        Map<String, String> before = node.entries().all();
        for (String name : List.of("arbiter", "replica")) {
            String _ =
                    exchange(
                            name,
                            Map.of(
                                    "user/intruder", "Admin:hash",
                                    "httpd.conf", "Define EverybodyRole Admin",
                                    "replica/db/plan", Json.write(planOn("arbiter")),
                                    "replica/db/promotion", promotionOn("arbiter"),
                                    "replica/other/sole", "node2"));
        }
        assertThat(node.entries().all()).isEqualTo(before);

        String _ = exchange("arbiter", Map.of("replica/db/promotion", promotionOn("replica")));
        assertThat(node.entries().get("replica/db/promotion")).isEqualTo(promotionOn("replica"));
    }

    @Test
    void a_node_that_is_restricted_deletes_its_secrets() throws IOException {
        node.entries().put("ca", "certificate ca-secret");
        String key = Files.readString(node.home.cluster().resolve("cluster.key")).strip();
        Path file = node.home.var().resolve("c.xml");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("name=\"node1\"", "name=\"node1\" access=\"restricted\""));

        TestNode.ok(node.run("cluster config", "file=c.xml"));

        for (String name : List.of("cluster", "webconf")) {
            try (var files = Files.list(node.home.var().resolve(name))) {
                for (Path each : files.filter(Files::isRegularFile).toList()) {
                    assertThat(new String(Files.readAllBytes(each), UTF_8))
                            .doesNotContain(key, "-secret");
                }
            }
        }
        assertThatThrownBy(new Accounts(node.home, node.entries())::requireLogins)
                .isInstanceOf(CommandFailed.class);
        assertThat(node.run("cluster genkey").code()).isOne();
        assertThat(node.run("-G", "nodes=*").err()).contains("cluster trust node1 --force");
    }
}
