package safekit.core.ha.balance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import safekit.core.ha.farm.Buckets;

/**
 * Resolves conflicting claims to a connection while buckets move.
 *
 * <p>Two nodes can have the same connection: a client may lose it without closing it and reconnect
 * from the same port, or several partitions may have answered one client. The bucket's previous
 * owner wins, because it has received every new connection. If it is not among the claimants, the
 * node with the lowest index wins. Immutable.
 *
 * @param plans one for each network of the module
 * @param owners the owners of each group's buckets
 */
public record Claims(List<Plan> plans, List<Maps.Owners> owners) {
    public Claims {
        plans = List.copyOf(plans);
        owners = List.copyOf(owners);
    }

    /**
     * The connections that a node must announce: those whose bucket belongs to another node, and
     * those that are already pinned, unless another node wins them.
     *
     * @param connections all connections of this node
     * @param agreed the pinned connections on which the nodes last agreed
     */
    public List<PinnedConnection> of(
            List<PinnedConnection> connections, List<PinnedConnection> agreed) {
        var holders = new HashMap<PinnedConnection, Integer>();
        agreed.forEach(each -> holders.put(each.withNode(Buckets.NO_OWNER), each.node()));
        var claimed = new ArrayList<PinnedConnection>();
        for (PinnedConnection each : connections) {
            Integer holder = holders.get(each.withNode(Buckets.NO_OWNER));
            boolean ownedElsewhere = owner(each, Maps.Owners::now) != each.node();
            boolean isLive =
                    holder == null
                            || holder == each.node()
                            || owner(each, Maps.Owners::before) == each.node();
            if (isLive && (ownedElsewhere || holder != null)) {
                claimed.add(each);
            }
        }
        return claimed;
    }

    /** Returns each claimed connection once, with the node that keeps it. */
    public List<PinnedConnection> resolve(Collection<PinnedConnection> claimed) {
        Map<PinnedConnection, PinnedConnection> winners = new LinkedHashMap<>();
        claimed.forEach(each -> winners.merge(each.withNode(Buckets.NO_OWNER), each, this::winner));
        return List.copyOf(winners.values());
    }

    private PinnedConnection winner(PinnedConnection one, PinnedConnection other) {
        int owner = owner(one, Maps.Owners::before);
        PinnedConnection lowest = one.node() < other.node() ? one : other;
        return owner == one.node() ? one : owner == other.node() ? other : lowest;
    }

    private int owner(PinnedConnection connection, Function<Maps.Owners, Buckets> map) {
        return Flows.owner(plans, group -> map.apply(owners.get(group)), connection);
    }
}
