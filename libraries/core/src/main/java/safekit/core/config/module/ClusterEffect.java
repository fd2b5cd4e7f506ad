package safekit.core.config.module;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Finding;
import safekit.core.config.cluster.ClusterChange;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.module.network.Arbiter;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.service.Mode;

/**
 * What happens to a module when its node gets another cluster configuration.
 *
 * @param why the reason in plain words; empty when the module goes on
 */
public record ClusterEffect(Kind kind, String why) {
    /** The possible effects. */
    public enum Kind {
        /** The module uses the new cluster while it runs, together with its other nodes. */
        GOES_ON,
        /**
         * The module goes on in the old cluster until it was stopped on all its nodes and started
         * again.
         */
        STAYS_BEHIND,
        /** The module cannot run in the new cluster. */
        STOPS
    }

    private static final ClusterEffect NONE = new ClusterEffect(Kind.GOES_ON, "");

    /**
     * Compares two clusters for one module.
     *
     * @param config the active configuration of the module
     * @param before the old cluster; null when none was applied
     * @param after the new cluster
     * @param pair both nodes of a mirror; empty when they are not known
     */
    public static ClusterEffect of(
            ModuleConfig config,
            @Nullable ModuleContext before,
            ModuleContext after,
            List<String> pair) {
        if (config.mode() == Mode.LIGHT) {
            return NONE;
        }
        // What was wrong in the old cluster too does not come from this change.
        Set<String> known = before == null ? Set.of() : Set.copyOf(errors(config, before));
        for (String error : errors(config, after)) {
            if (!known.contains(error)) {
                return new ClusterEffect(Kind.STOPS, error + arbiterAdvice(config, after));
            }
        }
        Heart heart = config.heart();
        if (heart == null) {
            return NONE;
        }
        List<String> reached = MirrorPair.reached(heart, after.cluster());
        if (reached.size() < 2 || !reached.contains(after.ownNode())) {
            return new ClusterEffect(
                    Kind.STOPS,
                    "its heartbeats must connect two nodes, but would reach "
                            + (reached.isEmpty() ? "none" : String.join(", ", reached)));
        }
        return before == null
                ? NONE
                : moved(ClusterChange.of(before.cluster(), after.cluster()), pair, reached);
    }

    private static String arbiterAdvice(ModuleConfig config, ModuleContext after) {
        Heart heart = config.heart();
        Arbiter arbiter = heart == null ? null : heart.arbiter();
        return arbiter == null
                        || arbiter.isBucket()
                        || after.cluster().nodes().contains(arbiter.name())
                ? ""
                : "; remove it with safekit arbiter remove -m " + after.moduleName();
    }

    /**
     * Finds what a mirror cannot change while it runs: the machines of its nodes, and which one
     * comes first. Both may have other names.
     */
    private static ClusterEffect moved(
            ClusterChange change, List<String> pair, List<String> reached) {
        for (String node : pair) {
            if (!reached.contains(change.next(node))) {
                return behind("its node %s would be missing".formatted(node));
            }
        }
        List<String> next = pair.stream().map(change::next).toList();
        boolean turned =
                next.size() == 2 && reached.indexOf(next.get(0)) > reached.indexOf(next.get(1));
        return turned
                ? behind("%s would be listed before %s".formatted(next.get(1), next.get(0)))
                : NONE;
    }

    private static ClusterEffect behind(String why) {
        return new ClusterEffect(Kind.STAYS_BEHIND, why);
    }

    private static List<String> errors(ModuleConfig config, ModuleContext context) {
        return ContextRules.check("userconfig.xml", config, context).stream()
                .filter(Finding::isError)
                .map(Finding::what)
                .collect(Collectors.toList());
    }

    /** The two nodes of a mirror that runs in this cluster, as {@link #of} needs them. */
    public static List<String> pairIn(
            @Nullable Heart heart, @Nullable ClusterConfig cluster, List<String> kept) {
        List<String> reached =
                heart == null || cluster == null ? List.of() : MirrorPair.reached(heart, cluster);
        return reached.size() == 2 ? reached : reached.stream().filter(kept::contains).toList();
    }
}
