package safekit.core.ha.farm;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Problem;

/**
 * What a node publishes about itself and its modules.
 *
 * @param behind the running modules that do not use this cluster configuration yet
 * @param peers the cluster index of each mirror's other node, if known
 * @param installed the ids of all installed modules, configured or not
 * @param conditions each module's {@link safekit.core.diagnostics.status.Condition} as text
 * @param configVersions the number of each module's last configuration that was distributed to
 *     several nodes, as in {@link safekit.core.config.delivery.Held}
 * @param problems the node's open problems, for {@code safekit status}
 * @param maintenance each module's {@link safekit.core.ha.maintenance.Announcement} as text, if any
 */
public record MemberTable(
        Confinfo confinfo,
        List<Module> modules,
        Set<String> behind,
        Map<String, Integer> peers,
        Map<String, Integer> installed,
        Map<String, String> conditions,
        Map<String, Long> configVersions,
        List<Problem> problems,
        Map<String, String> maintenance) {
    public MemberTable {
        modules = List.copyOf(modules);
        behind = Set.copyOf(behind);
        peers = Map.copyOf(peers);
        installed = Map.copyOf(installed);
        conditions = Map.copyOf(conditions);
        configVersions = Map.copyOf(configVersions);
        problems = List.copyOf(problems);
        maintenance = Map.copyOf(maintenance);
    }

    /** What a node knows from its files alone. */
    public static MemberTable of(
            Confinfo confinfo,
            List<Module> modules,
            Map<String, Integer> peers,
            Map<String, Integer> installed) {
        return new MemberTable(
                confinfo, modules, Set.of(), peers, installed, Map.of(), Map.of(), List.of(),
                Map.of());
    }

    public MemberTable withConfigVersions(Map<String, Long> numbers) {
        return new MemberTable(
                confinfo,
                modules,
                behind,
                peers,
                installed,
                conditions,
                numbers,
                problems,
                maintenance);
    }

    /** With the components that change while the modules run. */
    public MemberTable withState(
            Set<String> behind,
            Map<String, String> conditions,
            List<Problem> problems,
            Map<String, String> maintenance) {
        return new MemberTable(
                confinfo,
                modules,
                behind,
                peers,
                installed,
                conditions,
                configVersions,
                problems,
                maintenance);
    }

    /**
     * The cluster configuration that a node has applied.
     *
     * @param signature 64 lowercase hexadecimal digits
     * @param date in seconds since 1970
     */
    public record Confinfo(String node, String signature, long date, boolean locked) {}

    /**
     * A module that is configured on the node.
     *
     * @param date when it was last configured, in seconds since 1970
     * @param signature of its last configuration, 64 lowercase hexadecimal digits
     * @param shared the settings that all nodes of the module must agree on; {@link
     *     safekit.core.config.compare.SharedSettings} has their names. A table that is too long has
     *     none
     */
    public record Module(
            String name,
            Mode mode,
            int id,
            long date,
            String signature,
            Map<String, String> shared) {
        public Module {
            shared = Map.copyOf(shared);
        }

        public Module(String name, Mode mode, int id, long date, String signature) {
            this(name, mode, id, date, signature, Map.of());
        }
    }

    /** The names of the modules whose configuration differs between the two tables, in order. */
    public Set<String> changedSince(MemberTable before) {
        var names = new TreeSet<String>();
        for (Module module : modules) {
            if (!before.modules.contains(module)) {
                names.add(module.name());
            }
        }
        for (Module module : before.modules) {
            if (!modules.contains(module)) {
                names.add(module.name());
            }
        }
        return names;
    }
}
