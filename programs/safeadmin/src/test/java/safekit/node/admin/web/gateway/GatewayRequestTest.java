package safekit.node.admin.web.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Problem;
import safekit.api.Role;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.InitOperations;
import safekit.api.catalog.ModuleFileOperations;
import safekit.api.config.FileContent;
import safekit.api.web.Envelope;
import safekit.core.protocol.local.LocalCodec;
import safekit.node.admin.platform.operation.Call;
import safekit.node.local.LocalConnection;

class GatewayRequestTest {
    private final TestGateway node;
    private final WebClient root;
    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final Semaphore swapMayEnd = new Semaphore(0);
    private final List<LocalConnection> open = new ArrayList<>();

    GatewayRequestTest(@TempDir Path directory) throws IOException, CommandFailed {
        node = new TestGateway(directory);
        root = node.user("root", Role.ADMIN);
        node.handlers.addAction(ControlOperations.STOP, calls::add);
        node.handlers.addAction(ControlOperations.SECOND, calls::add);
        node.handlers.addAction(
                ControlOperations.SWAP,
                call -> {
                    calls.add(call);
                    swapMayEnd.acquireUninterruptibly();
                    if (call.isAbandoned()) {
                        throw new CommandFailed(Problem.Code.CANCELLED, "abandoned");
                    }
                });
    }

    @AfterEach
    void close() throws IOException {
        swapMayEnd.release(1000);
        for (LocalConnection each : open) {
            each.close();
        }
        node.close();
    }

    @Test
    void a_web_user_named_root_is_not_root_and_brings_no_directory_environment_or_log_text()
            throws Exception {
        assertThat(root.code("stop", "module=db", "text=status", "pid=1", "nodes=host1"))
                .isEqualTo("OK");

        Call call = calls.remove();
        assertThat(call.caller().isRoot()).isFalse();
        assertThat(call.environment()).isEmpty();
        assertThat(call.request(call.arguments()).directory()).isEqualTo("/");
        assertThat(node.records.commands).containsExactly("stop -m db (root@web:10.0.0.5)", "0");
    }

    @Test
    void bad_requests_are_refused_in_json_before_a_job_starts() throws Exception {
        Map<String, String> codes =
                Map.of(
                        "user=bob", "FORBIDDEN",
                        "identity=checker", "FORBIDDEN",
                        "rollback=on", "FORBIDDEN",
                        "callerrole=ADMIN", "FORBIDDEN",
                        "deadline=0", "INVALID_ARGUMENT",
                        "discard=false", "INVALID_ARGUMENT",
                        "module=", "INVALID_ARGUMENT",
                        "module=db\nforged line", "INVALID_ARGUMENT",
                        "word", "INVALID_ARGUMENT");
        for (var each : codes.entrySet()) {
            assertThat(root.code("second", "module=db", "detach=on", each.getKey()))
                    .as(each.getKey())
                    .isEqualTo(each.getValue());
        }
        assertThat(root.code("cluster config", "file=/etc/passwd")).isEqualTo("FORBIDDEN");
        assertThat(root.code("status node")).isEqualTo("FORBIDDEN");
        assertThat(root.code("log", "module=db", "count=999999999")).isEqualTo("TOO_LARGE");
        assertThat(root.code("frobnicate")).isEqualTo("UNSUPPORTED");
        assertThat(root.ask("job list").member("jobs")).isEqualTo("[]");
    }

    @Test
    void the_command_log_has_refusals_but_no_secrets_or_contents() throws Exception {
        WebClient monitor = node.key("grafana", Role.MONITOR);
        node.records.commands.clear();

        assertThat(monitor.code("user add", "name=eve", "password=top secret"))
                .isEqualTo("FORBIDDEN");
        assertThat(
                        monitor.code(
                                "module file write",
                                "module=db",
                                "name=a b",
                                "expect=none",
                                "content=c2VjcmV0"))
                .isEqualTo("FORBIDDEN");

        assertThat(node.records.commands)
                .containsExactly(
                        "user add eve -passwd *** (key:grafana@web:10.0.0.5)",
                        "1",
                        "module file write -m db 'a b' --expect none content=*** (key:grafana@web:10.0.0.5)",
                        "1");
    }

    @Test
    void the_command_log_masks_a_password_in_the_value_of_a_parameter() throws Exception {
        WebClient monitor = node.key("grafana", Role.MONITOR);
        node.records.commands.clear();

        String setting = InitOperations.SETTINGS.key() + "=RUN_OPTIONS=-e DB_PASSWORD=hunter22";
        assertThat(monitor.code("init", setting)).isEqualTo("FORBIDDEN");

        assertThat(node.records.commands.getFirst())
                .contains("-e DB_PASSWORD=********")
                .doesNotContain("hunter22");
    }

    @Test
    void data_loss_must_be_accepted() throws Exception {
        assertThat(root.ask("second", "module=db", "discard=on").out())
                .contains("NOT_ACCEPTED", "files that only this node has");
        assertThat(calls).isEmpty();

        assertThat(root.code("second", "module=db")).isEqualTo("OK");
        assertThat(
                        root.with(Envelope.ACCEPT, "x, data-loss")
                                .code("second", "module=db", "discard=on"))
                .isEqualTo("OK");
    }

    @Test
    void prim_lets_the_node_decide_and_a_refusal_does_not_use_up_the_idempotency_key()
            throws Exception {
        node.handlers.addAction(
                ControlOperations.PRIM,
                call -> {
                    if (call.has(Common.REFUSE_DATA_LOSS)) {
                        throw new CommandFailed(Problem.Code.NOT_ACCEPTED, "data is at risk");
                    }
                });
        WebClient client = root.with(Envelope.IDEMPOTENCY_KEY, "k3");
        assertThat(client.code("prim", "module=db")).isEqualTo("NOT_ACCEPTED");
        assertThat(client.with(Envelope.ACCEPT, "data-loss").code("prim", "module=db"))
                .isEqualTo("OK");
    }

    @Test
    void an_action_outlives_its_connection_and_retries_get_its_answer() throws Exception {
        WebClient client = root.with(Envelope.IDEMPOTENCY_KEY, "k1");
        try (LocalConnection _ = client.send("swap", "module=db")) {
            calls.take();
        }
        try (LocalConnection concurrent = client.send("swap", "module=db")) {
            assertThat(client.code("swap", "module=other")).isEqualTo("KEY_REUSED");
            swapMayEnd.release();
            assertThat(WebClient.reply(concurrent).code()).isEqualTo("OK");
        }
        assertThat(client.with(Envelope.ADDRESS, "10.0.0.6").code("swap", "module=db"))
                .isEqualTo("OK");
        assertThat(calls).isEmpty();

        WebClient other = node.key("ci", Role.CONTROL).with(Envelope.IDEMPOTENCY_KEY, "k1");
        assertThat(other.ask("stop", "module=db", "detach=on"))
                .isEqualTo(other.ask("stop", "detach=on", "module=db"));
    }

    @Test
    void a_new_api_key_is_shown_once_and_a_busy_action_can_be_retried() throws Exception {
        WebClient client = root.with(Envelope.IDEMPOTENCY_KEY, "k2");
        String token = client.ask("apikey create", "name=ci", "role=Admin").member("token");
        assertThat(client.ask("apikey create", "name=ci", "role=Admin").out())
                .contains("has already run")
                .doesNotContain(token);

        var results = new ArrayList<>(List.of(Problem.Code.BUSY, Problem.Code.FAILED));
        node.handlers.<Done>add(
                ControlOperations.START,
                _ -> {
                    throw new CommandFailed(results.removeFirst(), "no");
                });
        client = root.with(Envelope.IDEMPOTENCY_KEY, "k3");
        assertThat(client.code("start", "module=db")).isEqualTo("BUSY");
        assertThat(client.code("start", "module=db")).isEqualTo("FAILED");
        assertThat(client.code("start", "module=db")).isEqualTo("FAILED");
    }

    @Test
    void running_jobs_and_waiting_requests_are_bounded_and_block_no_other_request()
            throws Exception {
        for (int i = 0; i < 32; i++) {
            assertThat(root.code("swap", "module=db", "detach=on")).isEqualTo("OK");
        }
        assertThat(root.code("swap", "module=db", "detach=on")).isEqualTo("BUSY");
        String id = "id=" + Objects.requireNonNull(calls.take().job()).id();
        assertThat(root.ask("job wait", id, "seconds=1").out()).contains("RUNNING");

        for (int i = 0; i < 60; i++) {
            open.add(root.send("job wait", id));
        }
        while (!root.code("job wait", id, "seconds=1").equals("BUSY")) {
            open.add(root.send("job wait", id));
        }
        assertThat(root.code("job show", id)).isEqualTo("OK");
        assertThat(root.code("job cancel", id)).isEqualTo("OK");

        // A request that is authenticated after the test would write the account files again.
        swapMayEnd.release(1000);
        for (LocalConnection each : open) {
            var _ = WebClient.reply(each);
        }
    }

    @Test
    void connections_are_bounded() throws Exception {
        for (int i = 0; i < GatewaySocket.MAX_CONNECTIONS + 2; i++) {
            open.add(root.connect());
        }
        assertThat(WebClient.reply(open.getLast()).code()).isEqualTo("BUSY");

        open.getFirst().send(root.request("job list"));
        assertThat(WebClient.reply(open.getFirst()).code()).isEqualTo("OK");
    }

    @Test
    void a_malformed_or_oversized_message_ends_only_its_connection() throws Exception {
        var address = UnixDomainSocketAddress.of(node.home.var().resolve(Envelope.SOCKET));
        for (byte[] header :
                List.of(
                        new byte[] {1, 1, 127, 0, 0, 0},
                        new byte[] {9, 1, 0, 0, 0, 1},
                        new byte[] {1, 1, 0, 0, 0, 0})) {
            try (SocketChannel raw = SocketChannel.open(address)) {
                raw.write(ByteBuffer.wrap(header));
                assertThat(raw.read(ByteBuffer.allocate(1))).isEqualTo(-1);
            }
        }
        for (int i = 0; i < 5; i++) {
            assertThat(root.code("stop", "module=" + "x".repeat(900_000))).isEqualTo("TOO_LARGE");
        }
    }

    @Test
    @Tag("slow")
    void a_connection_that_pipelines_and_never_reads_is_closed() throws Exception {
        node.handlers.add(
                ModuleFileOperations.READ, _ -> new FileContent("f", "", new byte[500_000]));
        int sent = 0;
        try (LocalConnection connection = root.connect()) {
            for (; sent < 100_000; sent++) {
                connection.send(root.request("module file read", "module=db", "name=f"));
            }
        } catch (IOException closed) {
            assertThat(root.code("module file read", "module=db", "name=f")).isEqualTo("OK");
        }
        assertThat(sent).isLessThan(10_000);
    }

    @Test
    @Tag("slow")
    void a_flood_of_large_requests_is_answered_with_bounded_memory() throws Exception {
        ByteBuffer large =
                LocalCodec.encode(root.request("stop", "module=" + "x".repeat(1_000_000)));
        var address = UnixDomainSocketAddress.of(node.home.var().resolve(Envelope.SOCKET));
        Callable<Integer> sender =
                () -> {
                    try (SocketChannel raw = SocketChannel.open(address)) {
                        for (int at = 0; at < large.limit(); at += 8192) {
                            raw.write(large.slice(at, Math.min(8192, large.limit() - at)));
                        }
                        return raw.read(ByteBuffer.allocate(100));
                    }
                };
        try (var senders = Executors.newCachedThreadPool()) {
            for (Future<Integer> answer : senders.invokeAll(Collections.nCopies(350, sender))) {
                assertThat(answer.get()).isPositive();
            }
        }
        assertThat(root.code("job list")).isEqualTo("OK");
    }
}
