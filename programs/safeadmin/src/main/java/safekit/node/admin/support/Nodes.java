package safekit.node.admin.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.monitoring.HealthFacts;
import safekit.core.diagnostics.health.Fact;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.platform.link.NodeConnector;
import safekit.node.admin.platform.link.NodeNames;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterFiles;
import safekit.node.cluster.OwnNode;
import safekit.node.home.Home;
import safekit.node.local.LocalConnection;
import safekit.node.local.MessageChannel;

/**
 * Sends the collector's requests to this node's processes and to the other nodes. It uses the
 * cluster key itself, so it reaches them while this node's safeadmin is dead.
 *
 * @param cluster null if this node is in none
 */
record Nodes(Home home, String own, @Nullable Cluster cluster) {
    private static final Duration TO_READ_CLOCK = Duration.ofSeconds(6);

    /** The output of a request. */
    record Reply(int code, ByteArrayOutputStream out, String errors) {
        CommandFailed failure() {
            return new CommandFailed(Code.FAILED, errors.strip().replaceFirst("^Error: ", ""));
        }
    }

    static Nodes load(Home home) throws IOException, CommandFailed {
        var clusters = new ClusterCommands(new ClusterFiles(home.cluster()), _ -> {});
        clusters.load();
        Cluster cluster = clusters.current();
        return cluster == null ? alone(home) : new Nodes(home, cluster.ownNode(), cluster);
    }

    static Nodes alone(Home home) throws IOException {
        return new Nodes(home, OwnNode.hostName(), null);
    }

    /**
     * @param list as for {@code -H}; null for all nodes
     */
    List<String> select(@Nullable String list) throws CommandFailed {
        if (cluster != null) {
            return NodeNames.parse(list == null ? "*" : list, cluster.config());
        }
        if (list != null && !list.equals("*") && !list.equalsIgnoreCase(own)) {
            throw new CommandFailed(Code.NOT_FOUND, "there is no node '%s'".formatted(list))
                    .because("%s is in no cluster".formatted(own));
        }
        return List.of(own);
    }

    MessageChannel connect(String node) throws CommandFailed {
        if (cluster == null) {
            throw new CommandFailed(Code.CONFLICT, "the cluster is not configured");
        }
        return new NodeConnector(home, cluster).connect(node);
    }

    static Reply ask(MessageChannel channel, List<String> words) throws IOException {
        var out = new ByteArrayOutputStream();
        var errors = new ByteArrayOutputStream();
        int code =
                channel.ask(
                        new Request("root", "/", Map.of(), words),
                        output -> (output.stream() == 1 ? out : errors).writeBytes(output.bytes()));
        return new Reply(code, out, errors.toString(UTF_8));
    }

    /** The text of a report. Its exit code may only say that it has found a problem. */
    static String askLocal(Path socket, String process, List<String> words)
            throws IOException, CommandFailed {
        try (MessageChannel channel = LocalConnection.to(socket)) {
            Reply reply = ask(channel, words);
            if (reply.code() != 0 && reply.out().size() == 0) {
                throw reply.failure();
            }
            return reply.out().toString(UTF_8) + reply.errors();
        } catch (SocketException _) {
            throw new CommandFailed(Code.UNREACHABLE, process + " is not running");
        }
    }

    /** How far the clock of each other node is ahead, for comparing their logs. */
    String clockOffsets() throws CommandFailed {
        TimeLimit deadline = TimeLimit.after(TO_READ_CLOCK);
        var offsets = new LinkedHashMap<String, TimeLimit.Pending<String>>();
        for (String node : select(null)) {
            if (!node.equals(own)) {
                offsets.put(node, deadline.start(() -> clockOffset(node)));
            }
        }
        var text = new StringBuilder("Clock offsets relative to %s (+ is ahead)\n".formatted(own));
        for (var each : offsets.entrySet()) {
            text.append(each.getKey()).append(": ");
            try {
                text.append(each.getValue().await()).append('\n');
            } catch (CommandFailed failed) {
                text.append("unknown: ").append(failed.sentence()).append('\n');
            }
        }
        return text.toString();
    }

    private String clockOffset(String node) throws IOException, CommandFailed {
        Arguments<?> query = MonitoringOperations.HEALTHCHECK_ACCOUNTS.arguments();
        try (MessageChannel channel = connect(node)) {
            long sent = System.currentTimeMillis();
            Reply reply = ask(channel, query.words());
            long half = (System.currentTimeMillis() - sent + 1) / 2;
            for (Fact fact : HealthFacts.parse(reply.out().toString(UTF_8))) {
                if (fact instanceof Fact.Clock clock) {
                    return "%+d ms, give or take %d ms"
                            .formatted(clock.millis() - sent - half, half);
                }
            }
            throw reply.failure();
        }
    }
}
