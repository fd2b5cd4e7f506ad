package safekit.node.admin.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.cluster.ClusterImpact;
import safekit.core.config.cluster.ClusterChange;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.module.ClusterEffect;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleContext;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.ModuleContexts;
import safekit.node.admin.platform.module.Modules;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.SecondaryAddresses;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;
import safekit.node.setup.PairFile;

/**
 * Finds out what another cluster configuration would do to the modules of this node, before it is
 * applied.
 *
 * @param running the modules that run
 * @param before the cluster that is applied now
 */
public record ClusterEffects(Modules modules, List<String> running, @Nullable Cluster before) {
    public ClusterEffects(DaemonContext context, @Nullable Cluster before) {
        this(context.modules(), context.supervisor().running(), before);
    }

    /** Why {@code -G} on this node would refuse the change; null if it would not. */
    public static @Nullable Problem refusal(Cluster now, ClusterConfig next) {
        try {
            NextSessions.requirePossible(now, next);
            return null;
        } catch (CommandFailed refused) {
            return refused.problem();
        }
    }

    /** The effects as a result of {@code cluster impact}. A cluster must be applied. */
    public ClusterImpact.Node preview(ClusterConfig next) throws IOException {
        Cluster now = Objects.requireNonNull(before);
        String name = ClusterChange.of(now.config(), next).next(now.ownNode());
        var affected = new ArrayList<ClusterImpact.AffectedModule>();
        if (name.isEmpty()) {
            String why = "the node is removed from the cluster";
            for (String module : modules.configured()) {
                affected.add(affected(module, ClusterEffect.Kind.STOPS, why));
            }
            return new ClusterImpact.Node(now.ownNode(), true, null, affected, List.of());
        }
        of(next, name).forEach((module, is) -> affected.add(affected(module, is.kind(), is.why())));
        return new ClusterImpact.Node(
                now.ownNode(), true, null, affected, SecondaryAddresses.warnings(now, next, name));
    }

    private ClusterImpact.AffectedModule affected(
            String name, ClusterEffect.Kind kind, String why) {
        return new ClusterImpact.AffectedModule(name, running.contains(name), kind, why);
    }

    /**
     * Warns the caller of each module that could not go on as before, and of addresses at risk.
     * Returns the running ones that would stop, with the reasons.
     */
    Map<String, String> report(ClusterConfig next, String ownNode, Reporter reporter)
            throws IOException {
        if (before != null) {
            SecondaryAddresses.warnings(before, next, ownNode).forEach(reporter::warn);
        }
        var stopped = new TreeMap<String, String>();
        of(next, ownNode)
                .forEach((name, effect) -> {
                    reporter.warn(sentence(name, effect));
                    boolean stops = effect.kind() == ClusterEffect.Kind.STOPS;
                    if (stops && running.contains(name)) {
                        stopped.put(name, effect.why());
                    }
                });
        return stopped;
    }

    private String sentence(String name, ClusterEffect effect) {
        if (effect.kind() == ClusterEffect.Kind.STAYS_BEHIND) {
            return ("the module %s keeps the previous cluster configuration until it is stopped on"
                            + " all its nodes and started: %s")
                    .formatted(name, effect.why());
        }
        return (running.contains(name)
                        ? "the module %s is running and cannot be in this cluster: %s"
                        : "the module %s cannot work in this cluster: %s")
                .formatted(name, effect.why());
    }

    /** The modules that could not go on as before. */
    Map<String, ClusterEffect> of(ClusterConfig next, String ownNode) throws IOException {
        var effects = new TreeMap<String, ClusterEffect>();
        for (String name : modules.configured()) {
            ModuleConfig config = modules.readable(name);
            ModuleHome module = modules.home(name);
            ClusterEffect effect = config == null ? null : effect(module, config, next, ownNode);
            boolean matters =
                    effect != null
                            && (effect.kind() == ClusterEffect.Kind.STOPS
                                    || (effect.kind() == ClusterEffect.Kind.STAYS_BEHIND
                                            && running.contains(name)));
            if (matters) {
                effects.put(name, effect);
            }
        }
        return effects;
    }

    private ClusterEffect effect(
            ModuleHome module, ModuleConfig config, ClusterConfig next, String ownNode)
            throws IOException {
        ModuleContext now =
                before == null
                        ? null
                        : ModuleContexts.of(modules, module, before.config(), before.ownNode());
        return ClusterEffect.of(
                config,
                now,
                ModuleContexts.of(modules, module, next, ownNode),
                ClusterEffect.pairIn(
                        config.heart(),
                        before == null ? null : before.config(),
                        PairFile.read(module).nodes()));
    }
}
