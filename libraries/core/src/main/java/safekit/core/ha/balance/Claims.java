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
 * Decides which node has a connection that several nodes claim, while the buckets of a farm move to
 * other owners.
 *
 * <p>Two nodes can have the same connection. A client may lose its connection silently and begin a
 * new one from the same port; then the old node still has the dead one. And when a farm was split
 * by its network, several parts may have answered one client. The node that owned the bucket until
 * now has the live connection, because the bucket's owner gets each new one. If no claimant owned
 * the bucket, the node with the lowest number keeps the connection. Immutable.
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
     * those that another node has claimed too. A connection that the rule above gives to another
     * node is left out.
     *
     * @param connections all connections of this node
     * @param known which node has which connection, as all nodes have agreed last
     */
    public List<PinnedConnection> of(
            List<PinnedConnection> connections, List<PinnedConnection> known) {
        var holders = new HashMap<PinnedConnection, Integer>();
        known.forEach(each -> holders.put(each.at(Buckets.NOBODY), each.node()));
        var claimed = new ArrayList<PinnedConnection>();
        for (PinnedConnection each : connections) {
            Integer holder = holders.get(each.at(Buckets.NOBODY));
            boolean elsewhere = owner(each, Maps.Owners::now) != each.node();
            boolean living =
                    holder == null
                            || holder == each.node()
                            || owner(each, Maps.Owners::before) == each.node();
            if (living && (elsewhere || holder != null)) {
                claimed.add(each);
            }
        }
        return claimed;
    }

    /**
     * Settles the claims of all nodes: each connection comes out once, with the node that keeps it.
     */
    public List<PinnedConnection> settled(Collection<PinnedConnection> claimed) {
        Map<PinnedConnection, PinnedConnection> settled = new LinkedHashMap<>();
        claimed.forEach(each -> settled.merge(each.at(Buckets.NOBODY), each, this::living));
        return List.copyOf(settled.values());
    }

    private PinnedConnection living(PinnedConnection one, PinnedConnection other) {
        int owner = owner(one, Maps.Owners::before);
        PinnedConnection lowest = one.node() < other.node() ? one : other;
        return owner == one.node() ? one : owner == other.node() ? other : lowest;
    }

    private int owner(PinnedConnection connection, Function<Maps.Owners, Buckets> when) {
        return Flows.owner(plans, group -> when.apply(owners.get(group)), connection);
    }
}
