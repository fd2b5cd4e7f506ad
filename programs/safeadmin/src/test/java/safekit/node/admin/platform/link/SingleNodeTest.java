package safekit.node.admin.platform.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import safekit.api.Arguments;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.JobOperations;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.protocol.local.LocalMessage;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.core.protocol.wire.ClusterKey;
import safekit.node.admin.NotedRecords;
import safekit.node.admin.platform.job.Jobs;
import safekit.node.admin.platform.operation.Dispatcher;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.JobHandlers;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterFiles;
import safekit.node.home.Home;
import safekit.node.local.Answer;
import safekit.node.local.MessageChannel;

/** node1 forwards web requests to node2, which listens on the loopback interface. */
class SingleNodeTest implements MessageChannel {
    private static final byte[] KEY = new byte[ClusterKey.SIZE];
    private static final Arguments<?> STOP =
            ControlOperations.STOP.arguments().with(Common.MODULE, "db");

    private final StringBuilder out = new StringBuilder();
    private volatile Answer.Handler node2 = (_, _) -> 0;
    private final LinkServer server =
            new LinkServer(
                    0, ClusterKey.of(KEY), (request, answer) -> node2.answer(request, answer));
    private final NodeSession.Opener sessions;

    SingleNodeTest() throws IOException, CommandFailed {
        while (server.port() <= 0) {
            Thread.onSpinWait();
        }
        String xml =
                """
                <cluster><lans port="%d"><lan name="default">
                <node name="node1" addr="127.0.0.1"/><node name="node2" addr="127.0.0.2"/>
                </lan></lans></cluster>
                """
                        .formatted(server.port());
        var cluster =
                new Cluster(
                        ClusterReader.read("cluster.xml", xml).usable(),
                        "node1",
                        "",
                        ClusterFiles.Applied.of("", KEY, 0, false).key());
        var home = new Home(Path.of("/opt/safekit"), Path.of("/var/safekit"));
        sessions = new NodeSession.Opener(home, cluster, (_, _) -> 1, "root@web:10.0.0.5");
    }

    @Override
    public void send(LocalMessage message) {
        if (message instanceof Output output && output.stream() == 1) {
            out.append(output.text());
        }
    }

    @Override
    public @Nullable LocalMessage receive() {
        return null;
    }

    @Override
    @AfterEach
    public void close() {
        server.close();
    }

    private int run(Arguments<?> arguments) throws CommandFailed {
        Arguments<?> json = arguments.with(Common.OUTPUT, "json");
        return new SingleNode(sessions, "node2", new Answer(this, () -> ""))
                .run(json, Request.of("", json.words().toArray(String[]::new)));
    }

    private void assertFails(Arguments<?> arguments, Code code) {
        assertThatThrownBy(() -> run(arguments))
                .isInstanceOfSatisfying(
                        CommandFailed.class,
                        failed -> assertThat(failed.problem().code()).isEqualTo(code));
        assertThat(out).isEmpty();
    }

    @Test
    void the_other_node_answers_plainly_logs_user_and_origin_and_does_not_see_root()
            throws CommandFailed {
        var handlers = new Handlers();
        var jobs = new Jobs(_ -> {});
        var records = new NotedRecords();
        var callers = new CopyOnWriteArrayList<Caller>();
        new JobHandlers(jobs).register(handlers);
        handlers.addAction(ControlOperations.STOP, call -> callers.add(call.caller()));
        node2 =
                new Dispatcher(handlers, jobs, (_, _) -> 1, records, () -> {})
                        .entry(Caller.Origin.NODE);

        assertThat(run(STOP)).isZero();

        assertThat(out).hasToString("{}\n");
        assertThat(records.commands).containsExactly("stop (root@web:10.0.0.5@node1)", "0");
        assertThat(callers).singleElement().matches(caller -> !caller.isRoot());
    }

    @Test
    void an_answer_without_a_result_is_a_failure() {
        assertFails(STOP, Code.FAILED);
    }

    @Test
    void a_frozen_node_times_out_and_a_stopped_one_is_unreachable() {
        var thaw = new Semaphore(0);
        node2 =
                (_, _) -> {
                    thaw.acquireUninterruptibly();
                    return 0;
                };
        assertFails(JobOperations.LIST.arguments(), Code.TIMEOUT);
        thaw.release();

        server.close();
        assertFails(STOP, Code.UNREACHABLE);
    }
}
