package safekit.core.config.cluster;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Findings;
import safekit.core.config.HostAddress;
import safekit.core.config.IpAddress;

/**
 * Checks the rules of cluster.xml that concern more than one attribute (docs/manual/cluster.md).
 */
record ClusterRules(ClusterConfig config, List<String> nodes, Findings findings) {
    /** The most nodes of a cluster: a set of nodes has 64 bits, also on the wire. */
    private static final int NODES_MAX = 64;

    /** The most lans of a cluster: the number of a lan is one byte on the wire. */
    private static final int LANS_MAX = 255;

    static void check(ClusterConfig config, Findings findings) {
        List<String> nodes = config.nodes().stream().filter(name -> !name.isEmpty()).toList();
        ClusterRules rules = new ClusterRules(config, nodes, findings);
        rules.sizes();
        rules.limits();
        rules.lanNames();
        rules.commandLan();
        rules.access();
        for (Lan lan : config.lans()) {
            rules.lan(lan);
            if (lan.nodes().size() <= NODES_MAX) { // It compares all pairs of nodes.
                rules.families(lan);
            }
        }
    }

    private void sizes() {
        if (config.lans().isEmpty()) {
            findings.error(
                    config.source().at(),
                    "<lans> has no <lan>",
                    "a cluster has at least one lan",
                    "add <lan name=\"default\">...</lan>");
        } else if (nodes.isEmpty()) {
            findings.error(
                    config.source().at(),
                    "the cluster has no node",
                    "a cluster has at least one node",
                    "add <node name=\"...\" addr=\"...\"/> to the lan");
        } else if (config.lans().stream().noneMatch(this::listsAllNodes)) {
            findings.error(
                    config.source().at(),
                    "no lan lists every node of the cluster",
                    "the nodes are " + String.join(", ", nodes),
                    "add the missing nodes to one lan");
        } else if (nodes.size() == 1) {
            findings.warning(
                    config.source().at(),
                    "the cluster has only one node",
                    "mirror and farm modules need at least two; one is enough for light modules",
                    "");
        }
    }

    private void limits() {
        if (nodes.size() > NODES_MAX) {
            findings.error(
                    config.source().at(),
                    "the cluster has %d nodes".formatted(nodes.size()),
                    "a cluster has at most " + NODES_MAX,
                    "split them into several clusters");
        }
        if (config.lans().size() > LANS_MAX) {
            findings.error(
                    config.source().at(),
                    "the cluster has %d lans".formatted(config.lans().size()),
                    "a cluster has at most " + LANS_MAX,
                    "");
        }
    }

    private void lanNames() {
        Map<String, Lan> seen = new LinkedHashMap<>();
        for (Lan lan : config.lans()) {
            Lan earlier = lan.name().isEmpty() ? null : seen.putIfAbsent(lan.name(), lan);
            if (earlier != null) {
                findings.error(
                        lan.source().of("name"),
                        "the lan name '%s' is used twice".formatted(lan.name()),
                        "modules refer to lans by name; it was already used at "
                                + earlier.source().of("name"),
                        "rename one of them");
            }
        }
    }

    private void access() {
        if (!nodes.isEmpty() && config.restricted().containsAll(nodes)) {
            findings.error(
                    config.source().at(),
                    "all nodes are restricted",
                    "only a node with full access can change the cluster",
                    "keep access=\"restricted\" only for arbiters and replicas");
        }
    }

    private void commandLan() {
        List<Lan> marked = config.lans().stream().filter(Lan::command).toList();
        for (Lan second : marked.subList(Math.min(1, marked.size()), marked.size())) {
            findings.error(
                    second.source().of("command"),
                    "command=\"on\" appears on a second lan",
                    "the lan '%s' has it already".formatted(marked.getFirst().name()),
                    "keep it on one lan");
        }
        for (Lan lan : marked) {
            if (!listsAllNodes(lan)) {
                findings.error(
                        lan.source().of("command"),
                        "the lan '%s' has command=\"on\" and does not list every node"
                                .formatted(lan.name()),
                        "missing: " + missing(lan),
                        "add them, or choose another lan");
            }
        }
        boolean first = marked.isEmpty() && !config.lans().isEmpty();
        if (first && !nodes.isEmpty() && !listsAllNodes(config.lans().getFirst())) {
            Lan lan = config.lans().getFirst();
            findings.warning(
                    lan.source().at(),
                    "distributed commands will not reach every node",
                    "no lan has command=\"on\", so the first one is used; it lacks " + missing(lan),
                    "set command=\"on\" on a lan that lists every node");
        }
    }

    private void lan(Lan lan) {
        Map<String, Node> names = new LinkedHashMap<>();
        Map<String, Node> addresses = new LinkedHashMap<>();
        for (Node node : lan.nodes()) {
            if (!node.name().isEmpty() && names.putIfAbsent(node.name(), node) != null) {
                findings.error(
                        node.source().of("name"),
                        "the node '%s' appears twice in the lan '%s'"
                                .formatted(node.name(), lan.name()),
                        "a node has one address per lan",
                        "remove one of them");
            }
            if (!node.address().equals(HostAddress.UNREADABLE)) {
                Node other = addresses.putIfAbsent(node.address().key(), node);
                sameAddress(node, other);
            }
        }
        if (lan.nodes().isEmpty()) {
            findings.warning(
                    lan.source().at(), "the lan '%s' has no node".formatted(lan.name()), "", "");
        }
    }

    /**
     * Checks that all nodes of a lan have addresses of one family, IPv4 or IPv6. Names are not
     * checked: whoever looks them up takes an address of the right family.
     */
    private void families(Lan lan) {
        for (Node node : lan.nodes()) {
            IpAddress own = node.ownAddress().literal();
            for (Node peer : lan.nodes()) {
                IpAddress there = peer.address().literal();
                boolean other = own != null && there != null && own.isSix() != there.isSix();
                if (other && !peer.name().equals(node.name())) {
                    findings.error(
                            peer.source().of("addr"),
                            "'%s' cannot reach '%s' at %s"
                                    .formatted(node.name(), peer.name(), there),
                            "its own address in the lan '%s' is %s: one is IPv4, the other IPv6"
                                    .formatted(lan.name(), own),
                            "give all nodes of a lan addresses of one family");
                    return;
                }
            }
        }
    }

    private void sameAddress(Node node, @Nullable Node other) {
        if (other != null) {
            findings.error(
                    node.source().of("addr"),
                    "the address %s is given to '%s' and to '%s'"
                            .formatted(node.address().host(), other.name(), node.name()),
                    "every node of a lan has its own address",
                    "correct one of them");
        }
    }

    private boolean listsAllNodes(Lan lan) {
        return names(lan).containsAll(nodes);
    }

    private String missing(Lan lan) {
        Set<String> names = names(lan);
        return String.join(", ", nodes.stream().filter(name -> !names.contains(name)).toList());
    }

    private static Set<String> names(Lan lan) {
        Set<String> names = new LinkedHashSet<>();
        lan.nodes().forEach(node -> names.add(node.name()));
        return names;
    }
}
