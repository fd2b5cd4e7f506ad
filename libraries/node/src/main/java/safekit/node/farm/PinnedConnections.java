package safekit.node.farm;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import safekit.core.ha.balance.Claims;
import safekit.core.ha.balance.Maps;
import safekit.core.ha.balance.PinnedConnection;
import safekit.core.ha.balance.Plan;
import safekit.core.ha.farm.Buckets;
import safekit.core.ha.farm.View;

/**
 * The connections that stay with their node although another one owns their bucket now. Not
 * thread-safe.
 */
final class PinnedConnections {
    private final SharedAddresses addresses;
    private final Groups groups;
    private final List<Plan> plans;
    private final int self;
    private List<PinnedConnection> all = List.of();

    PinnedConnections(
            SharedAddresses addresses, List<SharedNetwork> networks, Groups groups, int self) {
        this.addresses = addresses;
        this.groups = groups;
        this.self = self;
        plans = networks.stream().map(SharedNetwork::anywhere).toList();
    }

    /** The pinned connections of all nodes, each once. */
    List<PinnedConnection> all() {
        return all;
    }

    /** The connections that stay with this node. */
    List<PinnedConnection> own() {
        return all.stream().filter(each -> each.node() == self).toList();
    }

    /** Forgets the connections of all nodes but these, bit n = node n. */
    void only(long alive) {
        all = all.stream().filter(each -> ((alive >>> each.node()) & 1) != 0).toList();
    }

    /**
     * Adds this node's connections. Part of a farm may have been cut off and had other owners
     * meanwhile. Until the other nodes know, at least the node that has such a connection keeps it.
     * When all nodes have agreed, connections of other nodes are not claimed again.
     */
    void keepOwn(View view) throws IOException {
        boolean agreed = view.stage() == View.Stage.SETTLED;
        // The same as the members when nothing moves.
        List<Buckets> holding = groups.owners(view.before());
        List<Buckets> winning = agreed ? groups.owners(0) : holding;
        var owners = new ArrayList<Maps.Owners>();
        for (int group = 0; group < holding.size(); group++) {
            owners.add(new Maps.Owners(holding.get(group), winning.get(group)));
        }
        Claims claims = new Claims(plans, owners);
        var together = new LinkedHashSet<>(all);
        together.addAll(claims.of(addresses.connections(self), all));
        all = claims.settled(together);
    }

    /** The connections that this node reports to the others while traffic moves as in this view. */
    List<PinnedConnection> claimed(View view) throws IOException {
        return new Claims(plans, groups.owners(view)).of(addresses.connections(self), all);
    }

    /** Replaces all connections by those that the nodes have exchanged. */
    void gathered(View view, List<PinnedConnection> own, List<PinnedConnection> others) {
        var together = new ArrayList<>(own);
        together.addAll(others);
        all = new Claims(plans, groups.owners(view)).settled(together);
    }
}
