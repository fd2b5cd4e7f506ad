package safekit.core.config.module;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import safekit.core.config.cluster.ClusterChange;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.Lan;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.network.HeartbeatConfig;

/**
 * Finds the two nodes of a mirror module. If its heartbeats reach only two nodes, these are the
 * pair. In a larger cluster the pair are the two nodes on which the module is configured. The nodes
 * tell each other where that is. Each one keeps the answer, so the pair stays the same when a node
 * is down or a third node configures the module too.
 */
public sealed interface MirrorPair {
    /** Both nodes in the order of the cluster. */
    record Nodes(List<String> nodes) implements MirrorPair {
        public Nodes {
            nodes = List.copyOf(nodes);
        }

        /** The other node of the pair. */
        public String other(String own) {
            return nodes.get(1 - nodes.indexOf(own));
        }
    }

    /** The pair is not known, so the module cannot run yet. The text says why, and what to do. */
    record Unknown(String why) implements MirrorPair {}

    /**
     * What a node knows about the pair.
     *
     * @param module the name of the module
     * @param own this node
     * @param reached the nodes that {@link #reached} gives
     * @param lans what {@link MirrorPair#lans} gives
     * @param kept the pair that was known before; empty when there was none
     * @param elsewhere the other living nodes that have the module configured, each with the pair
     *     that it tells; empty when it knows none
     */
    record Knowledge(
            String module,
            String own,
            List<String> reached,
            String lans,
            List<String> kept,
            Map<String, List<String>> elsewhere) {}

    /** The nodes that all heartbeats reach, in the order of the cluster. */
    static List<String> reached(Heart heart, ClusterConfig cluster) {
        var nodes = new ArrayList<>(cluster.nodes());
        for (HeartbeatConfig heartbeat : heart.heartbeats()) {
            Lan lan = heartbeat.lan().in(cluster);
            nodes.removeIf(name -> lan == null || !heartbeat.lan().means(lan, name));
        }
        return List.copyOf(nodes);
    }

    /** The pair, if it follows from what this node knows. */
    static MirrorPair of(Knowledge known) {
        List<String> reached = known.reached();
        String module = known.module();
        if (!reached.contains(known.own()) || reached.size() < 2) {
            return new Unknown(tooFew(module, known.lans()));
        }
        if (reached.size() == 2) {
            return new Nodes(reached);
        }
        return known.kept().isEmpty() ? asTold(known) : asKept(known);
    }

    /**
     * The names of a stored pair after a change of the cluster. A node that has left keeps its
     * name.
     *
     * @param own the new name of this node. It belongs to the pair even if its addresses changed
     *     together with its name, so that it looks like a new machine
     */
    static List<String> renamed(List<String> kept, ClusterChange change, String own) {
        List<String> gone = kept.stream().filter(change.leaving()::contains).toList();
        boolean ownIsGone =
                gone.size() == 1 && change.coming().contains(own) && !kept.contains(own);
        var names = new ArrayList<String>();
        for (String node : kept) {
            String next = ownIsGone && gone.contains(node) ? own : change.next(node);
            names.add(next.isEmpty() ? node : next);
        }
        return List.copyOf(names);
    }

    /** Says for an administrator which nodes each heartbeat reaches. */
    static String lans(Heart heart, ClusterConfig cluster) {
        return heart.heartbeats().stream()
                .map(heartbeat -> lan(heartbeat, cluster))
                .collect(Collectors.joining("; "));
    }

    private static String lan(HeartbeatConfig heartbeat, ClusterConfig cluster) {
        Lan lan = heartbeat.lan().in(cluster);
        if (lan == null) {
            return heartbeat.lan().isLegacy()
                    ? "no lan has the servers of the heartbeat '%s'".formatted(heartbeat.ident())
                    : "there is no lan '%s'".formatted(heartbeat.lan().name());
        }
        List<String> nodes =
                cluster.nodes().stream().filter(name -> heartbeat.lan().means(lan, name)).toList();
        return "%s on the lan '%s'".formatted(join(nodes), lan.name());
    }

    /**
     * What an administrator is told when the heartbeats do not join this node and a second one.
     *
     * @param lans what {@link #lans} gives
     */
    static String tooFew(String module, String lans) {
        return ("the heartbeats of %1$s do not connect this node to another one (%2$s): write a"
                        + " <node> for both into each of these lans in cluster.xml and run"
                        + " safekit -H '*' -G, or name other lans in <heart> and run"
                        + " safekit config -m %1$s")
                .formatted(module, lans);
    }

    private static MirrorPair asKept(Knowledge known) {
        List<String> kept = known.kept();
        String other = kept.get(kept.getFirst().equals(known.own()) ? 1 : 0);
        if (!known.reached().contains(other)) {
            return new Unknown(
                    ("its other node, %s, is not on the lans of its heartbeats any more: name its"
                                    + " replacement with safekit config -m %s --peer NODE")
                            .formatted(other, known.module()));
        }
        List<String> told = known.elsewhere().getOrDefault(other, List.of());
        if (!told.isEmpty() && !told.contains(known.own())) {
            return new Unknown(notOurs(known, told));
        }
        return new Nodes(ordered(known, other));
    }

    private static MirrorPair asTold(Knowledge known) {
        Set<String> partners = new HashSet<>();
        List<String> foreign = List.of();
        var free = new ArrayList<String>();
        for (var each : new TreeMap<>(known.elsewhere()).entrySet()) {
            List<String> told = each.getValue();
            if (!known.reached().contains(each.getKey())) {
                continue;
            }
            if (told.isEmpty()) {
                free.add(each.getKey());
            } else if (told.contains(known.own())) {
                partners.add(each.getKey());
            } else {
                foreign = told;
            }
        }
        if (partners.size() == 1) {
            return new Nodes(ordered(known, partners.iterator().next()));
        }
        if (partners.isEmpty() && !foreign.isEmpty()) {
            return new Unknown(notOurs(known, foreign));
        }
        if (partners.isEmpty() && free.size() == 1) {
            return new Nodes(ordered(known, free.getFirst()));
        }
        String module = known.module();
        if (partners.isEmpty() && free.isEmpty()) {
            return new Unknown(
                    "its other node is not known yet: run safekit config -m %s there"
                            .formatted(module));
        }
        free.addAll(partners);
        free.add(known.own());
        return new Unknown(
                ("a mirror has two nodes, and the module is configured on %s:"
                                + " run safekit deconfig -m %s where it does not belong")
                        .formatted(join(ordered(known.reached(), free)), module));
    }

    private static String notOurs(Knowledge known, List<String> pair) {
        return ("it is the mirror of %1$s, not of %2$s: run safekit deconfig -m %3$s on %2$s;"
                        + " to let %2$s take the place of one of them, stop the module on the other"
                        + " and run safekit config -m %3$s --peer %2$s there")
                .formatted(join(pair), known.own(), known.module());
    }

    private static List<String> ordered(Knowledge known, String other) {
        return ordered(known.reached(), List.of(known.own(), other));
    }

    private static List<String> ordered(List<String> order, List<String> nodes) {
        return order.stream().filter(nodes::contains).toList();
    }

    private static String join(List<String> nodes) {
        if (nodes.isEmpty()) {
            return "no node";
        }
        String last = nodes.getLast();
        return nodes.size() == 1
                ? last
                : String.join(", ", nodes.subList(0, nodes.size() - 1)) + " and " + last;
    }
}
