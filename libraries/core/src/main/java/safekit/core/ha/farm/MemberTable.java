package safekit.core.ha.farm;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Problem;

/**
 * What one node tells the others about itself and its modules.
 *
 * @param behind the names of running modules that do not use this cluster configuration yet
 * @param peers for each mirror module the position of its other node in the cluster, where known
 * @param installed the ids of all installed modules by name, also of those without configuration; a
 *     node of an older version sends none
 * @param conditions the state of each module, as text of {@link
 *     safekit.core.diagnostics.status.Condition}
 * @param configVersions for each module the number of the last configuration that several nodes got
 *     at once, as in {@link safekit.core.config.delivery.Held}
 * @param problems what the node has found to be wrong, for {@code safekit status}
 * @param maintenance for each module that has any, the text of a {@link
 *     safekit.core.ha.maintenance.Announcement}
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

    /** The table of a node whose running modules all use this cluster configuration. */
    public MemberTable(Confinfo confinfo, List<Module> modules) {
        this(
                confinfo, modules, Set.of(), Map.of(), Map.of(), Map.of(), Map.of(), List.of(),
                Map.of());
    }

    /** The same table with other modules that do not use this cluster configuration yet. */
    public MemberTable behind(Set<String> names) {
        return new MemberTable(
                confinfo,
                modules,
                names,
                peers,
                installed,
                conditions,
                configVersions,
                problems,
                maintenance);
    }

    /** The same table with the other nodes of its mirror modules. */
    public MemberTable peers(Map<String, Integer> known) {
        return new MemberTable(
                confinfo,
                modules,
                behind,
                known,
                installed,
                conditions,
                configVersions,
                problems,
                maintenance);
    }

    /** The same table with the ids of all installed modules. */
    public MemberTable installed(Map<String, Integer> ids) {
        return new MemberTable(
                confinfo,
                modules,
                behind,
                peers,
                ids,
                conditions,
                configVersions,
                problems,
                maintenance);
    }

    /** The same table with the state of each module. */
    public MemberTable conditions(Map<String, String> now) {
        return new MemberTable(
                confinfo,
                modules,
                behind,
                peers,
                installed,
                now,
                configVersions,
                problems,
                maintenance);
    }

    /** The same table with the numbers of configurations that several nodes got. */
    public MemberTable configVersions(Map<String, Long> numbers) {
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

    /** The same table with the node's open problems. */
    public MemberTable problems(List<Problem> open) {
        return new MemberTable(
                confinfo,
                modules,
                behind,
                peers,
                installed,
                conditions,
                configVersions,
                open,
                maintenance);
    }

    /** The same table with the maintenance of its modules. */
    public MemberTable maintenance(Map<String, String> announced) {
        return new MemberTable(
                confinfo,
                modules,
                behind,
                peers,
                installed,
                conditions,
                configVersions,
                problems,
                announced);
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
     * @param shared the settings that all nodes of the module must have alike; {@link
     *     safekit.core.config.compare.SharedSettings} has their names. A node of an older version
     *     sends none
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

        /** A module of a node that does not tell its settings. */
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
