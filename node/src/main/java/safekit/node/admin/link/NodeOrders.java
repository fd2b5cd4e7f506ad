package safekit.node.admin.link;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.local.LocalMessage.Request;
import safekit.core.wire.ClusterKey;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.home.Home;
import safekit.node.local.Answer;

/**
 * Lets one command act on several nodes: passes on the commands of this machine that name other
 * nodes, and takes those that other nodes pass on. Thread-safe.
 */
public final class NodeOrders implements Answer.Handler, AutoCloseable {
    /** The option of a request that names nodes. */
    private static final String NODES = "nodes=";

    /** The command that gives these nodes the cluster's configuration. */
    private static final String DELIVER_CLUSTER = "-G";

    private static final String INVITE = "cluster invite";
    private static final String JOIN = "cluster join";
    private static final String INIT = "init";

    private final Home home;
    private final Answer.Handler here;
    private final Exporter modules;
    private final ClusterCommands clusters;
    private final Predicate<String> off;
    private final UnfinishedCluster unfinished;
    private volatile @Nullable Cluster cluster;
    private @Nullable LinkServer server;

    // TRANSITIONAL: init calls ModuleDelivery itself once it has left this package.
    public interface Exporter {
        void run(List<String> nodes, Request command, Answer answer)
                throws IOException, CommandFailed;
    }

    /**
     * @param here runs a command on this node
     * @param modules applies a module's configuration on several nodes
     * @param off whether nothing at all is heard of a node
     */
    public NodeOrders(
            Home home,
            Answer.Handler here,
            Exporter modules,
            ClusterCommands clusters,
            Predicate<String> off) {
        this.home = home;
        this.here = here;
        this.modules = modules;
        this.clusters = clusters;
        this.off = off;
        unfinished = new UnfinishedCluster(home, clusters, here);
    }

    /** Goes on with a change of the cluster that the last safeadmin did not finish. */
    public void recover() {
        unfinished.interrupted();
    }

    /** From now on this is the cluster; null when there is none. */
    public synchronized void apply(@Nullable Cluster next) throws IOException {
        cluster = next;
        listen(next);
    }

    /**
     * Takes orders from the nodes of this cluster, also while this machine has no address of it.
     */
    public synchronized void listen(@Nullable Cluster to) throws IOException {
        stopListening();
        byte[] key = to == null ? null : to.key().bytes();
        if (to != null && key != null) {
            server = new LinkServer(to.config().port(), ClusterKey.of(key), here);
        }
    }

    /** Answers a command of this machine. */
    @Override
    public int answer(Request request, Answer answer) throws IOException {
        String nodes = null;
        var arguments = new ArrayList<String>();
        for (String argument : request.arguments()) {
            if (argument.startsWith(NODES)) {
                nodes = argument.substring(NODES.length());
            } else {
                arguments.add(argument);
            }
        }
        var command =
                new Request(request.user(), request.directory(), request.environment(), arguments);
        try {
            if (nodes != null) {
                answer.acknowledge();
                return on(nodes, command, answer);
            }
            switch (arguments.isEmpty() ? "" : arguments.getFirst()) {
                case INVITE -> {
                    answer.acknowledge();
                    invite(command, answer);
                }
                case JOIN -> {
                    answer.acknowledge();
                    new ClusterJoin(home, cluster, clusters, here, answer.peer())
                            .run(command, answer, unfinished);
                }
                case INIT -> {
                    answer.acknowledge();
                    return new FirstModule(home, clusters, here, modules, unfinished)
                            .run(command, answer);
                }
                default -> {
                    return here.answer(request, answer);
                }
            }
            return 0;
        } catch (CommandFailed e) {
            answer.error("Error: " + e.sentence());
        } catch (IOException e) {
            answer.error("Error: " + e);
        }
        return 1;
    }

    private int on(String nodes, Request command, Answer answer) throws IOException, CommandFailed {
        Cluster now = clusters.required();
        refuseOwnKeys(command);
        List<String> named = NodeNames.parse(nodes, now.config());
        var sessions = new NodeSession.Opener(home, now, here, answer.peer());
        return switch (command.arguments().getFirst()) {
            case DELIVER_CLUSTER -> {
                ClusterCommands.Content content = clusters.pack(answer);
                yield new ClusterDelivery(command, answer, unfinished)
                        .run(
                                named,
                                new NextSessions(home, now, content, here, answer.peer(), off),
                                content);
            }
            default -> new SeveralNodes(sessions).run(named, command, answer);
        };
    }

    /**
     * Refuses commands with which each node would make a key of its own, and so leave the others.
     */
    private static void refuseOwnKeys(Request command) throws CommandFailed {
        String verb = command.arguments().getFirst();
        if (Set.of(INVITE, JOIN, INIT).contains(verb)) {
            throw new CommandFailed(
                    "%1$s is for one node: safekit %1$s, without -H".formatted(verb));
        }
        boolean zip = command.arguments().stream().anyMatch(each -> each.matches("file=.*\\.zip"));
        String instead =
                switch (verb) {
                    case "cluster config" -> zip ? "" : "safekit -H NODES -G";
                    case "cluster genkey" -> "safekit cluster genkey, then safekit -H NODES -G";
                    case "module genkey" -> "safekit module genkey, then safekit -H NODES -E AM";
                    default -> "";
                };
        if (!instead.isEmpty()) {
            throw new CommandFailed(
                    "%s is for one node, behind -H each would get a key of its own; use: %s"
                            .formatted(verb, instead));
        }
    }

    /** Shows a code, and waits for the node on which it is typed. */
    private synchronized void invite(Request command, Answer answer)
            throws IOException, CommandFailed {
        if (cluster != null || clusters.isEdited()) {
            throw new CommandFailed(
                    "this node has a cluster.xml already: give this command on the node that is to"
                            + " come");
        }
        stopListening();
        var invitation = new Invitation(here, valid(command));
        server = new LinkServer(Invitation.PORT, Invitation.key(invitation.code()), invitation);
        invitation.show(answer);
    }

    /** How long the code is good, as the option {@code -t} says. */
    private static Duration valid(Request command) {
        return command.arguments().stream()
                .filter(each -> each.startsWith("seconds="))
                .map(each -> Duration.ofSeconds(Long.parseLong(each.substring(8))))
                .findFirst()
                .orElse(Invitation.USUAL);
    }

    @Override
    public synchronized void close() {
        unfinished.close();
        stopListening();
    }

    private void stopListening() {
        if (server != null) {
            server.close();
            server = null;
        }
    }
}
