package safekit.node.admin.platform.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import safekit.api.CommandFailed;
import safekit.core.config.compare.Difference;
import safekit.core.config.compare.Differences;
import safekit.core.config.compare.SharedSettings;
import safekit.core.ha.farm.MemberTable;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterMembers;
import safekit.node.home.ModuleHome;
import safekit.node.setup.PairFile;

/**
 * The module tables of this node and of all reachable ones, and where they differ.
 *
 * @param modules the directory of the installed modules, for messages
 */
public record KnownNodes(
        Path modules,
        ClusterCommands cluster,
        ClusterMembers members,
        LocalTable own,
        List<? extends Placement> features) {
    /** What a feature knows about the nodes of a module. */
    public interface Placement {
        /** Whether no other node has this module, whatever its configuration says. */
        default boolean isOnlyHere(ModuleHome module) {
            return false;
        }

        /** The nodes that work for this module without having it. */
        default List<String> nodesWithout(String module) throws IOException {
            return List.of();
        }
    }

    @FunctionalInterface
    public interface LocalTable {
        /** The table of this node, which lists only configured modules. */
        MemberTable table() throws IOException, CommandFailed;
    }

    /**
     * The tables of this node and all reachable ones, in the order of cluster.xml. Fails without a
     * cluster.
     */
    public List<MemberTable> tables() throws IOException, CommandFailed {
        List<String> order = cluster.required().config().nodes();
        List<MemberTable> tables = new ArrayList<>();
        tables.add(own.table());
        tables.addAll(members.others());
        tables.sort(Comparator.comparingInt(table -> order.indexOf(table.confinfo().node())));
        return tables;
    }

    /**
     * The nodes of a module: the pair of a mirror, else those that report it and those that are
     * unreachable and so may have it.
     */
    public List<String> of(ModuleHome module) throws IOException, CommandFailed {
        return of(module, tables());
    }

    /** Like {@link #of(ModuleHome)}, with {@link #tables} that were read once for many modules. */
    public List<String> of(ModuleHome module, List<MemberTable> tables)
            throws IOException, CommandFailed {
        if (features.stream().anyMatch(feature -> feature.isOnlyHere(module))) {
            return List.of(cluster.required().ownNode());
        }
        List<String> pair = PairFile.read(module).nodes();
        if (!pair.isEmpty()) {
            return pair;
        }
        var all = new ArrayList<>(cluster.required().config().nodes());
        for (MemberTable table : tables) {
            if (table.modules().stream().noneMatch(each -> each.name().equals(module.name()))) {
                all.remove(table.confinfo().node());
            }
        }
        return all;
    }

    /** See {@link Placement#nodesWithout}. */
    public List<String> without(String module) throws IOException {
        var nodes = new ArrayList<String>();
        for (Placement feature : features) {
            nodes.addAll(feature.nodesWithout(module));
        }
        return nodes;
    }

    /** The other node of a mirror; empty while it is not known. */
    public Optional<String> peerOf(ModuleHome module) throws IOException, CommandFailed {
        String own = cluster.required().ownNode();
        return PairFile.read(module).nodes().stream().filter(node -> !node.equals(own)).findFirst();
    }

    /**
     * The ids of modules that are configured on other nodes. If those nodes disagree about an id
     * and one of them uses the local id, the local id is returned.
     */
    public Map<String, Integer> configuredElsewhere(Map<String, Integer> localIds) {
        var ids = new TreeMap<String, Integer>();
        for (MemberTable table : members.others()) {
            for (MemberTable.Module module : table.modules()) {
                Integer own = localIds.get(module.name());
                if (own != null && own == module.id()) {
                    ids.put(module.name(), own);
                } else {
                    ids.putIfAbsent(module.name(), module.id());
                }
            }
        }
        return ids;
    }

    /** Whether the module is configured with this virtual IP address on another node. */
    public boolean othersHaveAddress(String module, String host) {
        return members.others().stream()
                .flatMap(table -> table.modules().stream())
                .anyMatch(each ->
                        each.name().equals(module)
                                && SharedSettings.hasAddress(each.shared(), host));
    }

    /** The unreachable nodes, each with the reason if it is known. */
    public Map<String, String> unreachable() {
        return members.unreachable();
    }

    /** The settings that should match on all nodes but differ. Fails without a cluster. */
    public List<Difference> differences() throws IOException, CommandFailed {
        return differences(tables());
    }

    /** Like {@link #differences()}, with {@link #tables} that were already read. */
    public List<Difference> differences(List<MemberTable> tables) {
        return Differences.between(tables, modules.toString());
    }

    /** Like {@link #differences()}, for one module. */
    public List<Difference> differences(String module) throws IOException, CommandFailed {
        return Differences.of(module, tables(), modules.toString());
    }

    /** The ids that modules have on the other nodes. */
    public Map<String, Integer> idsElsewhere() {
        Map<String, Integer> ids = new TreeMap<>();
        for (MemberTable table : members.others()) {
            ids.putAll(table.installed());
            table.modules().forEach(module -> ids.put(module.name(), module.id()));
        }
        return ids;
    }
}
