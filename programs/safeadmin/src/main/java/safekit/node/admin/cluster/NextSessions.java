package safekit.node.admin.cluster;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.cluster.ClusterChange;
import safekit.core.config.cluster.ClusterConfig;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;

/**
 * Reaches the nodes of a cluster.xml that is not applied yet. A node may have another name or
 * another address there than in the cluster in effect, so it is tried at both.
 */
final class NextSessions {
    private final ClusterChange change;
    private final NodeSession.Opener before;
    private final NodeSession.Opener next;
    private final Predicate<String> off;

    /** Reaches nodes that have the new port or key already; null when both stay. */
    private final NodeSession.@Nullable Opener applied;

    /**
     * @param now the cluster in effect
     * @param content the cluster that comes
     * @param user who gives the commands
     * @param off whether nothing at all is heard of a node of the cluster in effect
     */
    NextSessions(
            NodeClient client,
            Cluster now,
            ClusterCommands.Content content,
            String user,
            Predicate<String> off)
            throws CommandFailed {
        this.off = off;
        ClusterConfig config = content.config();
        change = ClusterChange.of(now.config(), config);
        requirePossible(now, config);
        String own = change.next(now.ownNode());
        before = client.sessions(now, user);
        next = client.sessions(now.movedTo(config, own), user);
        boolean same = config.port() == now.config().port() && content.key().equals(now.key());
        var after = new Cluster(config, own, content.signature(), content.key());
        applied = same || content.key().bytes() == null ? null : client.sessions(after, user);
    }

    /** Fails unless this node can take the cluster to this configuration in one step. */
    static void requirePossible(Cluster now, ClusterConfig config) throws CommandFailed {
        ClusterChange change = ClusterChange.of(now.config(), config);
        String own = change.next(now.ownNode());
        if (own.isEmpty()) {
            throw new CommandFailed(
                    Code.INVALID_CONFIGURATION,
                    "%s, this node, is not in cluster.xml any more: change the file on a node that stays,"
                                    .formatted(now.ownNode())
                            + " and apply it there");
        }
        ClusterChange.Takeover takeover = change.takeover(now.config(), config);
        if (takeover != null) {
            throw new CommandFailed(
                    Code.INVALID_CONFIGURATION,
                    ("cluster.xml gives %1$s the address %2$s, which %3$s has: nothing is changed. Do it"
                                    + " in two steps: first leave %2$s to %3$s, or give %3$s a free"
                                    + " address, and run safekit -H \"*\" -G; then the rest")
                            .formatted(takeover.node(), takeover.address(), takeover.former()));
        }
    }

    ClusterChange change() {
        return change;
    }

    boolean isHere(String node) {
        return next.isHere(node);
    }

    /** Opens a session with a node that stays, by the name that it will have. */
    NodeSession open(String node) throws CommandFailed {
        try {
            return openUnchanged(node);
        } catch (CommandFailed silent) {
            if (applied != null) {
                try {
                    return applied.open(node); // An interrupted command has given it the cluster.
                } catch (CommandFailed too) {
                    silent.addSuppressed(too);
                }
            }
            throw silent;
        }
    }

    private NodeSession openUnchanged(String node) throws CommandFailed {
        String former = change.staying().getOrDefault(node, node);
        try {
            return next.open(node);
        } catch (CommandFailed silent) {
            if (next.meets(node, before, former)) {
                throw silent;
            }
            return before.open(former);
        }
    }

    /** Whether nothing at all is heard of a node of the cluster in effect. */
    boolean isOff(String node) {
        return off.test(node);
    }

    /**
     * Opens a session with a node that leaves. Returns false when it is off; fails when it runs and
     * does not answer, because its modules would go on beside those of the others.
     */
    boolean opensFormer(String node, ClusterDelivery.Sessions sessions) throws CommandFailed {
        try {
            sessions.add(node, before.open(node));
            return true;
        } catch (CommandFailed silent) {
            if (isOff(node)) {
                return false;
            }
            throw new CommandFailed(
                    Code.UNREACHABLE,
                    ("%1$s is being removed and is still up, but accepts no commands: nothing is"
                                    + " changed. Run on %1$s safekit shutdown, then safekit cluster"
                                    + " deconfig --erase, and then this command again. The cause: %2$s")
                            .formatted(node, silent.getMessage()));
        }
    }
}
