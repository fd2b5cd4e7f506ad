package safekit.node.admin.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.IpAddress;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.OwnNode;

/** Gives this node other addresses in the cluster.xml of all nodes. */
public record OwnAddressChange(DaemonContext context, ClusterFeature topology, Call call) {
    /** The addresses of this node, or those of all others. */
    public List<IpAddress> addresses(boolean own) throws CommandFailed {
        Cluster cluster = context.cluster().required();
        return cluster.config().lans().stream()
                .flatMap(lan -> lan.nodes().stream())
                .filter(node -> node.name().equals(cluster.ownNode()) == own)
                .map(node -> OwnNode.resolve(own ? node.ownAddress() : node.address()))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /**
     * The machine must have both addresses of each pair.
     *
     * @param replacements the new addresses, by the present ones
     */
    public void apply(Map<IpAddress, IpAddress> replacements) throws IOException, CommandFailed {
        if (addresses(true).stream().noneMatch(replacements::containsKey)) {
            return;
        }
        Cluster cluster = context.cluster().required();
        String before = context.cluster().edited(call).xml();
        String xml = before;
        for (Lan lan : cluster.config().lans()) {
            Node node = lan.node(cluster.ownNode());
            IpAddress next =
                    node == null ? null : replacements.get(OwnNode.resolve(node.ownAddress()));
            if (node != null && next != null) {
                xml = replaced(xml, node.ownAddress().host(), next);
            }
        }
        if (!context.cluster().pack(call).inEffect()) {
            throw new CommandFailed(Code.CONFLICT, "cluster.xml has changes that are not applied")
                    .advise("undo them, or apply them with %s", "safekit -H '*' -G");
        }
        String _ = context.cluster().edit(xml);
        try {
            topology.export("*", "", false, call);
        } catch (IOException | CommandFailed failed) {
            if (!context.cluster().pack(call).inEffect()) {
                String _ = context.cluster().edit(before);
            }
            throw failed;
        }
    }

    private static String replaced(String xml, String host, IpAddress next) {
        String text = next.isSix() ? "[" + next + "]" : next.toString();
        return xml.replaceAll(
                "(?i)(addr\\s*=\\s*[\"'])\\s*\\[?" + Pattern.quote(host) + "]?\\s*(?=[\"'])",
                "$1" + Matcher.quoteReplacement(text));
    }
}
