package safekit.node.admin.platform.store;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.catalog.AccountOperations;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterMembers;

/** The other nodes, as far as {@link SharedEntries} needs them. */
public interface Peers {
    /** The nodes of the cluster in the order of cluster.xml; empty if there is no cluster. */
    record Members(List<String> nodes, String own, List<String> restricted) {
        public static final Members NONE = new Members(List.of(), "");

        public Members(List<String> nodes, String own) {
            this(nodes, own, List.of());
        }

        public boolean isRestricted() {
            return restricted.contains(own);
        }

        public List<String> others() {
            return nodes.stream().filter(node -> !node.equals(own)).toList();
        }
    }

    Members members();

    /** The other nodes whose heartbeats arrive. */
    List<String> online();

    /** Sends this node's encoded state to a node, and returns the state after its merge. */
    String exchange(String node, String state) throws IOException, CommandFailed;

    /** The nodes that the link between the daemons reaches. */
    record Linked(ClusterCommands clusters, ClusterMembers living, NodeClient client)
            implements Peers {
        private static final Duration TIMEOUT = Duration.ofSeconds(15);

        @Override
        public Members members() {
            Cluster cluster = clusters.current();
            return cluster == null
                    ? Members.NONE
                    : new Members(
                            cluster.config().nodes(),
                            cluster.ownNode(),
                            cluster.config().restricted());
        }

        @Override
        public List<String> online() {
            return living.others().stream().map(table -> table.confinfo().node()).toList();
        }

        @Override
        public String exchange(String node, String state) throws IOException, CommandFailed {
            var exchange =
                    AccountOperations.EXCHANGE.arguments().with(AccountOperations.STATE, state);
            return client.askText(node, NodeClient.request(exchange), TIMEOUT);
        }
    }
}
