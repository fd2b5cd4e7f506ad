package safekit.node.admin.configure;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.module.ArbiterRules;
import safekit.core.config.module.MirrorPair;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Arbiter;
import safekit.core.config.module.network.Fencing;
import safekit.core.config.module.network.Heart;
import safekit.node.admin.link.ProtectionSupport;
import safekit.node.cluster.Cluster;
import safekit.node.home.Home;
import safekit.node.local.Reporter;
import safekit.node.setup.KeptPair;

/**
 * Checks a mirror's arbiter or fencing against the other nodes before a configuration is applied.
 * An older release would ignore the element, and a node that misses a change of the arbiter could
 * become primary without asking the new one.
 */
public record ProtectionCheck(Home home, Cluster cluster) {
    private static final String ARBITER = "an arbiter";
    private static final String FENCING = "fencing";

    /** The arbiter of a configuration, if it has one. */
    public static @Nullable Arbiter arbiter(@Nullable ModuleConfig config) {
        Heart heart = config == null ? null : config.heart();
        return heart == null ? null : heart.arbiter();
    }

    /** Fails unless the node can be the arbiter of this pair. Contacts no node. */
    public void requireSuitable(String arbiter, List<String> pair) throws CommandFailed {
        ArbiterRules.Unsuitable found = ArbiterRules.unsuitable(arbiter, pair, cluster.config());
        if (found != null) {
            throw new CommandFailed(Code.INVALID_ARGUMENT, found.what())
                    .because(found.why())
                    .advise(found.correction());
        }
        if (cluster.key().bytes() == null) {
            throw new CommandFailed(Code.CONFLICT, "an arbiter needs a cluster key")
                    .because("the nodes authenticate their requests to the arbiter with it")
                    .advise("create one with %s", "safekit cluster genkey");
        }
    }

    /** Fails unless all these nodes answer and their releases support an arbiter. */
    public void requireSupport(List<String> nodes) throws CommandFailed {
        for (String node : others(nodes)) {
            ProtectionSupport.require(home, cluster, node, ARBITER);
        }
    }

    /** The same for the arbiter or the fencing of this configuration, if it has either. */
    public void requireSupport(List<String> nodes, @Nullable ModuleConfig config)
            throws CommandFailed {
        if (arbiter(config) != null) {
            requireSupport(nodes);
        } else if (config != null && config.fencing() != null) {
            for (String node : others(nodes)) {
                ProtectionSupport.require(home, cluster, node, FENCING);
            }
        }
    }

    /**
     * @param active null if the module is not configured yet
     * @param named the nodes of the mirror, if the command names them
     */
    void check(
            String module,
            @Nullable ModuleConfig active,
            ModuleConfig next,
            List<String> named,
            Reporter reporter)
            throws IOException, CommandFailed {
        Fencing fencing = next.fencing();
        if (fencing != null) {
            checkFencing(module, active != null && active.fencing() == null, fencing, reporter);
        }
        Heart heart = next.heart();
        Arbiter arbiter = arbiter(next);
        boolean changes = active != null && !node(arbiter(active)).equals(node(arbiter));
        if (heart == null || (arbiter == null && !changes)) {
            return;
        }
        List<String> pair = named.size() == 2 ? named : pair(module, heart);
        if (arbiter != null) {
            requireSuitable(arbiter.node(), pair);
            String unreachable = probe(arbiter.node(), ARBITER);
            if (unreachable != null) {
                reporter.warn("Warning: the arbiter " + unreachable);
            }
        }
        if (cluster.key().bytes() == null) {
            return; // No node can be asked, and the arbiter that is being removed cannot work.
        }
        for (String peer : others(pair)) {
            String unreachable = probe(peer, arbiter == null ? null : ARBITER);
            if (unreachable != null && changes) {
                throw needsBothNodes(module, unreachable);
            }
        }
    }

    /** Only adding needs both nodes: a device must be correctable while the peer is down. */
    private void checkFencing(String module, boolean adds, Fencing fencing, Reporter reporter)
            throws CommandFailed {
        if (cluster.key().bytes() == null) {
            throw new CommandFailed(Code.CONFLICT, "fencing needs a cluster key")
                    .because("without it, this node cannot check that its peer supports fencing")
                    .advise("create one with %s", "safekit cluster genkey");
        }
        List<String> named = fencing.devices().stream().map(Fencing.Device::node).toList();
        // The validation of the file reports a name that is not in the cluster.
        for (String peer :
                others(named).stream().filter(cluster.config().nodes()::contains).toList()) {
            String unreachable = probe(peer, FENCING);
            if (unreachable != null && adds) {
                throw new CommandFailed(
                                Code.UNREACHABLE,
                                "fencing can be added to %s only while both of its nodes are reachable"
                                        .formatted(module))
                        .because(unreachable)
                        .advise(
                                "start safeadmin on " + peer + "; %s shows the nodes",
                                "safekit status");
            }
            if (unreachable != null) {
                reporter.warn(
                        "Warning: %s. Apply the same <fencing> there before it starts %s."
                                .formatted(unreachable.replaceFirst("\\.$", ""), module));
            }
        }
    }

    /** The refusal of a change of the arbiter while the other node is unreachable. */
    public static CommandFailed needsBothNodes(String module, String why) {
        return new CommandFailed(
                        Code.UNREACHABLE,
                        "the arbiter of %s can change only while both of its nodes are reachable"
                                .formatted(module))
                .because(why);
    }

    /**
     * Returns why the node is unreachable, or null if it answers.
     *
     * @param feature what its release must support; null if any release will do
     */
    private @Nullable String probe(String node, @Nullable String feature) throws CommandFailed {
        try {
            ProtectionSupport.require(home, cluster, node, feature == null ? ARBITER : feature);
        } catch (CommandFailed failed) {
            if (failed.problem().code() != Code.CONFLICT) {
                return failed.sentence();
            }
            if (feature != null) {
                throw failed;
            }
        }
        return null;
    }

    /** The nodes of the mirror that are in the cluster, as far as they are known. */
    private List<String> pair(String module, Heart heart) throws IOException {
        List<String> reached = MirrorPair.reached(heart, cluster.config());
        List<String> kept = KeptPair.read(home.module(module)).nodes();
        String arbiter = node(heart.arbiter());
        List<String> candidates =
                reached.stream()
                        .filter(n -> kept.isEmpty() ? !n.equals(arbiter) : kept.contains(n))
                        .toList();
        return candidates.size() == 2 ? candidates : List.of(cluster.ownNode());
    }

    private List<String> others(List<String> nodes) {
        return nodes.stream().filter(node -> !node.equals(cluster.ownNode())).toList();
    }

    private static String node(@Nullable Arbiter arbiter) {
        return arbiter == null ? "" : arbiter.node();
    }
}
