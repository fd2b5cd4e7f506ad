package safekit.node.admin.link;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.local.LocalMessage.Request;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.home.Home;
import safekit.node.local.Answer;

/**
 * Does {@code cluster join}: brings a node that waits for it into the cluster of this one, or makes
 * a first cluster of the two.
 */
final class ClusterJoin {
    private static final Duration TO_HEAR = Duration.ofSeconds(60);
    private static final long POLL_NANOS = 100_000_000;

    private final Home home;
    private final @Nullable Cluster now;
    private final ClusterCommands clusters;
    private final Answer.Handler here;
    private final String user;

    /**
     * @param now the cluster of this node; null when it has none
     * @param here runs a command on this node
     * @param user who gives the commands
     */
    ClusterJoin(
            Home home,
            @Nullable Cluster now,
            ClusterCommands clusters,
            Answer.Handler here,
            String user) {
        this.home = home;
        this.now = now;
        this.clusters = clusters;
        this.here = here;
        this.user = user;
    }

    void run(Request command, Answer answer, ClusterDelivery.Progress progress)
            throws IOException, CommandFailed {
        if (now == null && clusters.isEdited()) {
            Cluster _ = clusters.required(); // It fails, and says what cluster.xml waits for.
        }
        Map<String, String> options = options(command);
        ClusterCommands.Edited before = now == null ? null : clusters.edited(answer);
        try (NewNode joins =
                NewNode.with(
                        options.getOrDefault("address", ""), options.getOrDefault("code", ""))) {
            String asked = options.getOrDefault("name", "");
            String name = before == null ? joins.name(asked) : joins.name(asked, before.config());
            String xml =
                    before == null
                            ? joins.firstCluster(name)
                            : joins.joined(before.xml(), before.config(), name);
            deliver(
                    name,
                    joins,
                    clusters.pack(xml, answer),
                    new ClusterDelivery(command, answer, progress));
            if (isHeard(name)) {
                answer.line("%s is in the cluster".formatted(name));
                ModulesFor.node(name, home, now).forEach(answer::line);
            } else {
                answer.error(
                        ("%s has the cluster, but no heartbeat has come from it within %d s. On a busy"
                                        + " machine it may still come: check with safekit status. If a"
                                        + " firewall blocks it, run on both nodes: %s add")
                                .formatted(
                                        name,
                                        TO_HEAR.toSeconds(),
                                        home.bin().resolve("firewallcfg")));
            }
        }
    }

    /**
     * Gives the cluster.xml to the joining node, and to the other nodes too when it differs from
     * theirs. This node comes last: until then it reaches the others.
     */
    private void deliver(
            String name, NewNode joins, ClusterCommands.Content content, ClusterDelivery delivery)
            throws IOException, CommandFailed {
        try (var open = new ClusterDelivery.Sessions()) {
            if (now != null && !content.inEffect()) {
                var sessions = new NodeSession.Opener(home, now, here, user);
                for (String node : now.config().nodes()) {
                    if (!node.equals(name) && !sessions.isHere(node)) {
                        open.add(node, sessions.open(node));
                    }
                }
            }
            open.add(name, joins.session());
            if (!content.inEffect()) {
                open.add(
                        now == null ? Invitation.shortName() : now.ownNode(),
                        NodeSession.here(here, user));
            }
            String before = clusters.edit(content.xml());
            try {
                delivery.check(open, content);
            } catch (CommandFailed refused) {
                String _ = clusters.edit(before);
                throw refused;
            }
            delivery.apply(
                    open,
                    content,
                    ("safekit cluster confinfo shows who has it. If %1$s is missing there, run on"
                                    + " %1$s safekit cluster deconfig, then safekit cluster invite, and join again")
                            .formatted(name));
        }
    }

    /** Waits until this node hears the new one. */
    private boolean isHeard(String node) throws IOException {
        long begun = System.nanoTime();
        while (System.nanoTime() - begun < TO_HEAR.toNanos()) {
            var table = new StringBuilder();
            try (NodeSession session = NodeSession.here(here, "root")) {
                int _ =
                        session.ask(
                                Request.of("root", "cluster confinfo"),
                                output -> table.append(output.stream() == 1 ? output.text() : ""));
            }
            if (table.toString().lines().anyMatch(line -> line.startsWith(node + " "))) {
                return true;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return false;
    }

    /** The options of a command, by name. */
    static Map<String, String> options(Request command) {
        var options = new TreeMap<String, String>();
        for (String each : command.arguments().subList(1, command.arguments().size())) {
            String[] parts = each.split("=", 2);
            options.put(parts[0], parts[1]);
        }
        return options;
    }
}
