package safekit.node.admin.config.local;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.cluster.ModuleProtection;
import safekit.core.base.BucketUrl;
import safekit.core.config.compare.SharedSettings;
import safekit.core.config.module.ArbiterRules;
import safekit.core.config.module.MirrorPair;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Arbiter;
import safekit.core.config.module.network.Fencing;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.network.WitnessConfig;
import safekit.node.bucket.LockLocation;
import safekit.node.cluster.Cluster;
import safekit.node.home.Home;
import safekit.node.local.Reporter;
import safekit.node.setup.PairFile;

/**
 * Checks a mirror's witness, arbiter or fencing against the other nodes before a configuration is
 * applied. A node whose protection differs from its peer's cannot continue alone.
 */
public record ProtectionCheck(Home home, Cluster cluster) {
    static final String WITNESS = "a witness";
    private static final String ARBITER = "an arbiter";
    private static final String FENCING = "fencing";
    private static final String NOTHING = "no protection";

    /**
     * A configuration that is about to be applied on this node.
     *
     * @param active null if the module is not configured yet
     * @param named the nodes of the mirror, if the command names them
     * @param onBothNodes whether the other node gets the same configuration
     * @param protectedOn the nodes that report a protection for the module
     */
    record Change(
            String module,
            @Nullable ModuleConfig active,
            ModuleConfig next,
            List<String> named,
            boolean onBothNodes,
            List<String> protectedOn) {
        boolean changesProtection() {
            return active != null && !describe(active).equals(describe(next));
        }
    }

    /** Names what must be the same on both nodes; empty without a configuration. */
    static String describe(@Nullable ModuleConfig config) {
        Arbiter arbiter = arbiter(config);
        if (arbiter != null) {
            return "the arbiter " + arbiter.name();
        }
        WitnessConfig witness = witness(config);
        if (witness != null) {
            return "the witness " + SharedSettings.witness(witness);
        }
        return config == null ? "" : config.fencing() == null ? NOTHING : FENCING;
    }

    /** Names the kind of protection for a message; null without one. */
    static @Nullable String feature(@Nullable ModuleConfig config) {
        if (arbiter(config) != null) {
            return ARBITER;
        }
        if (witness(config) != null) {
            return WITNESS;
        }
        return config == null || config.fencing() == null ? null : FENCING;
    }

    private static @Nullable WitnessConfig witness(@Nullable ModuleConfig config) {
        Heart heart = config == null ? null : config.heart();
        return heart == null ? null : heart.witness();
    }

    /** The arbiter of a configuration, if it has one. */
    public static @Nullable Arbiter arbiter(@Nullable ModuleConfig config) {
        Heart heart = config == null ? null : config.heart();
        return heart == null ? null : heart.arbiter();
    }

    /** Fails unless the node can be the arbiter of this pair. Contacts no node. */
    public void requireSuitable(String arbiter, List<String> pair) throws CommandFailed {
        ArbiterRules.Unsuitable found =
                BucketUrl.isMeant(arbiter)
                        ? null
                        : ArbiterRules.unsuitable(arbiter, pair, cluster.config());
        if (found != null) {
            throw CommandFailed.invalid(found.what())
                    .because(found.why())
                    .advise(found.correction());
        }
        if (cluster.key().bytes() == null) {
            throw needsKey(ARBITER)
                    .because("the nodes authenticate their requests to the arbiter with it");
        }
    }

    /** Fails unless all these nodes answer. */
    public void requireReachable(List<String> nodes) throws CommandFailed {
        for (String node : others(nodes)) {
            ProtectionSupport.require(home, cluster, node, false);
        }
    }

    /** Fails if the configuration has a witness, and the protocol level of a node has none. */
    public void requireSupport(List<String> nodes, @Nullable ModuleConfig config)
            throws CommandFailed {
        if (witness(config) != null) {
            for (String node : others(nodes)) {
                ProtectionSupport.require(home, cluster, node, true);
            }
        }
    }

    void check(Change change, Reporter reporter) throws IOException, CommandFailed {
        Arbiter arbiter = arbiter(change.next());
        String feature = feature(change.next());
        boolean joins = change.active() == null && !others(change.protectedOn()).isEmpty();
        if (feature == null && !change.changesProtection() && !joins) {
            return;
        }
        List<String> pair = pair(change);
        if (arbiter != null) {
            requireSuitable(arbiter.name(), pair);
            String unreachable =
                    arbiter.isBucket()
                            ? missingCredentials(change, arbiter.name())
                            : probe(arbiter.name(), false);
            if (unreachable != null) {
                reporter.warn("Warning: the arbiter " + unreachable);
            }
        }
        if (cluster.key().bytes() == null) {
            if (feature != null) {
                throw needsKey(feature)
                        .because(
                                "without it, this node cannot check that its peer supports "
                                        + feature);
            }
            return; // No node can be asked, and the protection that is being removed cannot work.
        }
        for (String peer : others(pair)) {
            checkPeer(change, peer, reporter);
        }
    }

    /**
     * Only {@code arbiter add} may give a configured module a bucket, because it tests the store.
     */
    private @Nullable String missingCredentials(Change change, String url)
            throws IOException, CommandFailed {
        if (LockLocation.find(home, change.module(), url) != null) {
            return null;
        }
        String command = "safekit arbiter add %s -m %s".formatted(url, change.module());
        if (change.changesProtection()) {
            throw new CommandFailed(Code.CONFLICT, "this node has no credentials for " + url)
                    .advise("undo the change of <arbiter>, then run %s", command);
        }
        return url + " has no credentials here, so failover is not possible. Run " + command;
    }

    /**
     * Only a change needs both nodes: a fence device must be correctable while the peer is down.
     */
    private void checkPeer(Change change, String peer, Reporter reporter) throws CommandFailed {
        String unreachable = probe(peer, witness(change.next()) != null);
        if (unreachable == null) {
            if (!change.onBothNodes() && (change.active() == null || change.changesProtection())) {
                requireSameOn(peer, change, reporter);
            }
        } else if (change.changesProtection()) {
            if (arbiter(change.active()) != null || arbiter(change.next()) != null) {
                throw needsBothNodes("arbiter", change.module(), unreachable);
            }
            throw witness(change.active()) != null || witness(change.next()) != null
                    ? needsBothNodes("witness", change.module(), unreachable)
                    : fencingNeedsBothNodes(change, peer, unreachable);
        } else if (change.next().fencing() != null) {
            reporter.warn(
                    "Warning: %s. Apply the same <fencing> there before it starts %s."
                            .formatted(unreachable.replaceFirst("\\.$", ""), change.module()));
        }
    }

    /** Accepts a protection that the peer has, or has in its edited file and is about to apply. */
    private void requireSameOn(String peer, Change change, Reporter reporter) throws CommandFailed {
        String module = change.module();
        String next = describe(change.next());
        ModuleProtection there = ProtectionSupport.of(home, cluster, peer, module);
        if (there == null
                ? change.active() == null
                : there.active().isEmpty() || there.active().equals(next)) {
            return;
        }
        if (there != null && there.edited().equals(next)) {
            reporter.warn(
                    ("Warning: %1$s still has %2$s. Until it has the same protection, this node"
                                    + " cannot continue alone. Apply the change there too: safekit -H %1$s config -m %3$s")
                            .formatted(peer, there.active(), module));
            return;
        }
        throw new CommandFailed(
                        Code.CONFLICT,
                        "the protection of %s against split brain must be the same on both nodes"
                                .formatted(module))
                .because(
                        "this configuration has %s, and %s"
                                .formatted(
                                        next,
                                        there == null
                                                ? "it would not reach " + peer
                                                : peer + " has " + there.active()))
                .advise(
                        "correct userconfig.xml, or apply it on both nodes with %s",
                        "safekit -H %s,%s -E %s".formatted(cluster.ownNode(), peer, module));
    }

    private static CommandFailed fencingNeedsBothNodes(Change change, String peer, String why) {
        String verb = change.next().fencing() == null ? "removed from" : "added to";
        return new CommandFailed(
                        Code.UNREACHABLE,
                        "fencing can be %s %s only while both of its nodes are reachable"
                                .formatted(verb, change.module()))
                .because(why)
                .advise("start safeadmin on " + peer + "; %s shows the nodes", "safekit status");
    }

    /**
     * The refusal of a change of the arbiter or the witness while the other node is unreachable.
     */
    public static CommandFailed needsBothNodes(String what, String module, String why) {
        return new CommandFailed(
                        Code.UNREACHABLE,
                        "the %s of %s can change only while both of its nodes are reachable"
                                .formatted(what, module))
                .because(why);
    }

    /** Returns why the node is unreachable, or null if it answers. */
    private @Nullable String probe(String node, boolean needsWitness) throws CommandFailed {
        try {
            ProtectionSupport.require(home, cluster, node, needsWitness);
            return null;
        } catch (CommandFailed failed) {
            if (failed.problem().code() == Code.UNSUPPORTED) {
                throw failed;
            }
            return failed.sentence();
        }
    }

    /** The nodes of the mirror that are in the cluster, as far as they are known. */
    private List<String> pair(Change change) throws IOException {
        if (change.named().size() == 2) {
            return change.named();
        }
        List<String> kept = PairFile.read(home.module(change.module())).nodes();
        Heart heart = change.next().heart();
        Fencing fencing = change.next().fencing();
        List<String> reached =
                heart == null
                        ? cluster.config().nodes()
                        : MirrorPair.reached(heart, cluster.config());
        List<String> likely =
                !kept.isEmpty()
                        ? kept
                        : fencing != null
                                ? fencing.devices().stream().map(Fencing.Device::node).toList()
                                : reached;
        Arbiter next = arbiter(change.next());
        String arbiter = next == null ? "" : next.name();
        List<String> candidates =
                reached.stream()
                        .filter(n -> likely.contains(n) && (!kept.isEmpty() || !n.equals(arbiter)))
                        .toList();
        return candidates.size() == 2
                ? candidates
                : Stream.concat(Stream.of(cluster.ownNode()), others(change.protectedOn()).stream())
                        .toList();
    }

    private List<String> others(List<String> nodes) {
        return nodes.stream().filter(node -> !node.equals(cluster.ownNode())).toList();
    }

    private static CommandFailed needsKey(String feature) {
        return new CommandFailed(Code.CONFLICT, feature + " needs a cluster key")
                .advise("create one with %s", "safekit cluster genkey");
    }
}
