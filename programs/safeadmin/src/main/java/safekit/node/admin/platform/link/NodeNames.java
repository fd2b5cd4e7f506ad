package safekit.node.admin.platform.link;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.Spelling;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;

/** Reads the list of nodes that follows {@code -H}. */
public final class NodeNames {
    private static final String ALL = "*";

    /** Scripts for SafeKit 8 begin a list with {@code [http:9500]} or {@code [https]}. */
    private static final Pattern PROTOCOL = Pattern.compile("(?i)^\\s*\\[https?(:\\d+)?\\]\\s*,");

    private static final Pattern URL = Pattern.compile("(?i)https?://(\\[.+\\]|[^:/]+)(:\\d+)?/?");

    private NodeNames() {}

    /**
     * The nodes that a list such as {@code node1,node2} names; {@code *} means all. A node may also
     * be given by its address in cluster.xml, or by a URL with one of the two.
     */
    public static List<String> parse(String list, ClusterConfig config) throws CommandFailed {
        if (list.strip().equals(ALL)) {
            return config.nodes();
        }
        var names = new LinkedHashSet<String>();
        for (String each : PROTOCOL.matcher(list).replaceFirst("").split(",", -1)) {
            names.add(node(each.strip(), config));
        }
        return List.copyOf(names);
    }

    private static String node(String given, ClusterConfig config) throws CommandFailed {
        Matcher url = URL.matcher(given);
        String name = (url.matches() ? url.group(1) : given).replaceFirst("^\\[(.*)\\]$", "$1");
        if (name.isEmpty()) {
            throw CommandFailed.invalid("-H names no node")
                    .advise("name nodes of this cluster, or \"*\"");
        }
        for (Lan lan : config.lans()) {
            for (Node node : lan.nodes()) {
                boolean meant =
                        name.equalsIgnoreCase(node.name())
                                || name.equalsIgnoreCase(node.address().host());
                if (meant) {
                    return node.name();
                }
            }
        }
        if (url.matches()) {
            throw new CommandFailed(
                    Code.NOT_FOUND,
                    ("'%s' is not a node of this cluster. To reach another cluster, set SAFEKIT_API_KEY"
                                    + " and give -H only its URLs")
                            .formatted(given));
        }
        String hint = Spelling.hint(name, config.nodes());
        String advice = hint.isEmpty() ? "it has " + String.join(", ", config.nodes()) : hint;
        throw new CommandFailed(
                Code.NOT_FOUND, "the cluster has no node '%s'; %s".formatted(name, advice));
    }
}
