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

/** The connections that stay on their node although their bucket has moved. Not thread-safe. */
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
        plans = networks.stream().map(SharedNetwork::loopbackPlan).toList();
    }

    /** The pinned connections of all nodes, each once. */
    List<PinnedConnection> all() {
        return all;
    }

    List<PinnedConnection> own() {
        return all.stream().filter(each -> each.node() == self).toList();
    }

    /** Bit n of {@code alive} is node n. */
    void retainLiveNodes(long alive) {
        all = all.stream().filter(each -> ((alive >>> each.node()) & 1) != 0).toList();
    }

    /**
     * Pins this node's connections locally. A partition may have used other owners, and this keeps
     * its connections alive until the other nodes learn of them. In a settled view, connections
     * that are pinned to other nodes are not reclaimed.
     */
    void pinOwnConnections(View view) throws IOException {
        boolean agreed = view.stage() == View.Stage.SETTLED;
        // The same as the members when nothing moves.
        List<Buckets> holding = groups.owners(view.before());
        List<Buckets> winning = agreed ? groups.owners(0) : holding;
        var owners = new ArrayList<Maps.Owners>();
        for (int group = 0; group < holding.size(); group++) {
            owners.add(new Maps.Owners(holding.get(group), winning.get(group)));
        }
        Claims claims = new Claims(plans, owners);
        var combined = new LinkedHashSet<>(all);
        combined.addAll(claims.of(addresses.connections(self), all));
        all = claims.resolve(combined);
    }

    /** The connections that this node reports to the others for this view. */
    List<PinnedConnection> claimed(View view) throws IOException {
        return new Claims(plans, groups.owners(view)).of(addresses.connections(self), all);
    }

    /** Replaces all connections by those that the nodes have exchanged. */
    void replaceAll(View view, List<PinnedConnection> own, List<PinnedConnection> others) {
        var combined = new ArrayList<>(own);
        combined.addAll(others);
        all = new Claims(plans, groups.owners(view)).resolve(combined);
    }
}
