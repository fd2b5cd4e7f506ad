package safekit.node.admin.link;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import safekit.api.CommandFailed;
import safekit.core.config.HostAddress;
import safekit.core.config.IpAddress;
import safekit.core.init.TypedAnswers;
import safekit.core.local.LocalMessage.Request;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.OwnNode;
import safekit.node.home.Home;
import safekit.node.local.Answer;

/**
 * The answers that {@code init} has got so far. Each is checked on all nodes of the new module,
 * also on a server that only waits to join the cluster.
 *
 * @param here runs a command on this node
 * @param given the answers as they were typed, by the names of their options
 */
record InitAnswers(
        Home home,
        ClusterCommands clusters,
        Answer.Handler here,
        String user,
        Map<String, String> given,
        boolean mirror) {

    /** An answer does not fit. It need not be the one that was being checked. */
    static final class Wrong extends Exception {
        private static final long serialVersionUID = 1;

        private final String key;

        Wrong(String key, String why) {
            super(why);
            this.key = key;
        }

        /** The question to ask again. */
        String key() {
            return key;
        }

        String why() {
            return String.valueOf(getMessage());
        }
    }

    String text(String key) {
        return given.getOrDefault(key, "");
    }

    /** Whether {@code init} has to make a cluster first. */
    boolean needsCluster() {
        return clusters.current() == null && !clusters.isEdited();
    }

    List<String> directories() {
        return TypedAnswers.directories(text("directory"));
    }

    String services() {
        return String.join(", ", TypedAnswers.services(text("services")));
    }

    /**
     * The IP address that an answer stands for. A host name is resolved here, once, because the
     * other node may resolve it differently.
     */
    IpAddress address(String key) throws CommandFailed {
        HostAddress typed = TypedAnswers.address(text(key));
        if (typed == null) {
            throw new CommandFailed(
                    "'%s' is neither an IP address nor a host name".formatted(text(key)));
        }
        IpAddress address = OwnNode.resolve(typed);
        if (address == null) {
            throw new CommandFailed(
                    "the host name '%s' is unknown: give the IP address".formatted(typed.host()));
        }
        return address;
    }

    /** The nodes of the new module. */
    List<String> nodes(Cluster cluster) throws CommandFailed {
        List<String> all = cluster.config().nodes();
        if (!mirror || all.size() <= 2) {
            return all;
        }
        List<String> peer =
                given.containsKey("peer")
                        ? NodeNames.parse(text("peer"), cluster.config())
                        : List.of();
        return all.stream()
                .filter(node -> node.equals(cluster.ownNode()) || peer.contains(node))
                .toList();
    }

    /** The node that the answer {@code source} names. */
    String source(List<String> nodes) throws CommandFailed {
        String typed = text("source").strip();
        return nodes.contains(typed)
                ? typed
                : nodes.stream()
                        .filter(typed::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new CommandFailed(
                                                "the source is %s, not '%s'"
                                                        .formatted(
                                                                String.join(" or ", nodes),
                                                                typed)));
    }

    /** Checks one answer. Nothing is changed on any node. */
    void check(String key) throws Wrong {
        try {
            switch (key) {
                case "node" -> checkServer();
                case "code" -> invited().close();
                case "peer" -> checkPeer();
                case "module" -> checkOnAllNodes(key, text(key));
                case "ip" -> checkOnAllNodes(key, address(key).toString());
                case "services" -> checkOnAllNodes(key, services());
                case "directory" -> checkDirectories();
                case "source" -> checkSource();
                default -> throw new IllegalArgumentException("init has no question " + key);
            }
        } catch (CommandFailed wrong) {
            throw new Wrong(key, wrong.sentence());
        } catch (IOException failed) {
            throw new Wrong(key, "it cannot be checked: " + failed.getMessage());
        }
    }

    private void checkServer() throws IOException, CommandFailed {
        IpAddress address = address("node");
        InetAddress host = InetAddress.getByName(address.toString());
        if (host.isLoopbackAddress()
                || host.isAnyLocalAddress()
                || OwnNode.localAddresses().stream()
                        .anyMatch(own -> own.address().equals(address))) {
            throw new CommandFailed(
                    "%s is this server: give the address of the other one".formatted(address));
        }
        try (var probe = new Socket()) {
            int timeout = Math.toIntExact(OtherNodes.TO_CONNECT.toMillis());
            probe.connect(new InetSocketAddress(host, Invitation.PORT), timeout);
        } catch (IOException unreachable) {
            throw NewNode.doesNotAnswer(address.toString(), unreachable);
        }
    }

    /** Connects to the server that waits to join. */
    private NewNode invited() throws IOException, Wrong {
        try {
            return NewNode.with(address("node").toString(), text("code"));
        } catch (CommandFailed refused) {
            check("node");
            throw new Wrong("code", refused.sentence());
        }
    }

    private void checkPeer() throws CommandFailed {
        Cluster cluster = clusters.required();
        if (nodes(cluster).size() != 2) {
            var others = new ArrayList<>(cluster.config().nodes());
            others.remove(cluster.ownNode());
            throw new CommandFailed("a mirror has one other node: " + String.join(" or ", others));
        }
    }

    private void checkSource() throws IOException, CommandFailed, Wrong {
        if (needsCluster()) {
            try (NewNode other = invited()) {
                String _ = source(List.of(Invitation.shortName(), other.name("")));
            }
        } else {
            String _ = source(nodes(clusters.required()));
        }
    }

    private void checkDirectories() throws IOException, CommandFailed, Wrong {
        List<String> directories = directories();
        if (directories.isEmpty()) {
            throw new CommandFailed("give at least one directory, such as /var/lib/postgresql");
        }
        for (String directory : directories) {
            checkOnAllNodes("directory", directory);
            for (String other : directories) {
                if (other.startsWith(directory + "/")) {
                    throw new CommandFailed(
                            "%s is inside %s: leave it out".formatted(other, directory));
                }
            }
        }
    }

    private void checkOnAllNodes(String key, String value)
            throws IOException, CommandFailed, Wrong {
        try (NodeSession session = NodeSession.here(here, user)) {
            FirstModule.ask(session, Request.of("root", "init check", key + "=" + value), "");
        }
        Request elsewhere = Request.of("root", "init check", key + "=" + value, "makes=on");
        if (needsCluster()) {
            checkOnInvited(elsewhere);
            return;
        }
        Cluster cluster = clusters.required();
        var sessions = new NodeSession.Opener(home, cluster, here, user);
        for (String node : nodes(cluster)) {
            if (!sessions.isHere(node)) {
                try (NodeSession session = sessions.open(node)) {
                    FirstModule.ask(session, elsewhere, node);
                }
            }
        }
    }

    private void checkOnInvited(Request request) throws IOException, CommandFailed, Wrong {
        try (NewNode other = invited()) {
            FirstModule.ask(other.session(), request, text("node"));
        } catch (CommandFailed refused) {
            // An older version checks only once it has joined, and is asked again then.
            if (!refused.sentence().contains(Invitation.NOT_ALLOWED)) {
                throw refused;
            }
        }
    }
}
