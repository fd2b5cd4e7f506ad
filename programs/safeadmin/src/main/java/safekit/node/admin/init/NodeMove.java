package safekit.node.admin.init;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import safekit.api.CommandFailed;
import safekit.core.config.IpAddress;
import safekit.core.imports.ServerNetwork;
import safekit.core.imports.ServerNetwork.Move;
import safekit.node.admin.cluster.OwnAddressChange;
import safekit.node.admin.imports.NodeAddress;

/**
 * Moves the cluster to this node's new addresses, because its server keeps the old ones. The node
 * has both until the cutover, so it stays reachable whenever this is interrupted.
 */
final class NodeMove {
    private final OwnAddressChange cluster;
    private final NodeAddress node;
    private List<Move> moves = List.of();

    NodeMove(OwnAddressChange cluster) {
        this.cluster = cluster;
        node = new NodeAddress(cluster.context().home());
    }

    void begin(ServerNetwork network) throws IOException, CommandFailed {
        moves = network.moves();
        if (moves.isEmpty()) {
            return;
        }
        cluster.call().step("Giving this node the address " + moves.getFirst().next());
        node.add(network, cluster.addresses(false));
        cluster.apply(byAddress(move -> move.old().address(), Move::next));
    }

    /** If the cluster cannot return to the old addresses, the node keeps both. */
    void undo() {
        if (moves.isEmpty()) {
            return;
        }
        try {
            cluster.apply(byAddress(Move::next, move -> move.old().address()));
            node.remove();
        } catch (IOException | CommandFailed failed) {
            cluster.call()
                    .warnWithLabel(
                            "this node keeps %s as a second address, which the next init can use: %s"
                                    .formatted(moves.getFirst().next(), failed.getMessage()));
        }
    }

    private Map<IpAddress, IpAddress> byAddress(
            Function<Move, IpAddress> from, Function<Move, IpAddress> to) {
        return moves.stream().collect(Collectors.toMap(from, to));
    }
}
