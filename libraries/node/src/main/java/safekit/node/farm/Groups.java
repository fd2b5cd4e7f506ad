package safekit.node.farm;

import java.util.ArrayList;
import java.util.List;
import safekit.core.config.module.address.Group;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.balance.Maps;
import safekit.core.ha.farm.Buckets;
import safekit.core.ha.farm.Preferences;
import safekit.core.ha.farm.View;

/**
 * Computes the bucket owners of each load-balancing group, and reports this node's shares in the
 * log and as resources. Not thread-safe.
 */
final class Groups {
    private final FarmSetup setup;
    private final List<Group> groups;
    private final List<Preferences> preferences = new ArrayList<>();
    private long reportedMembers = -1;

    Groups(FarmSetup setup) {
        this.setup = setup;
        groups = setup.vip() == null ? List.of() : setup.vip().groups();
        for (Group group : groups) {
            var power = new long[setup.nodes().size()];
            for (int node = 0; node < power.length; node++) {
                power[node] = power(group, setup.nodes().get(node));
            }
            preferences.add(new Preferences(power));
        }
    }

    private static long power(Group group, String node) {
        return group.hosts().isEmpty()
                ? 1
                : group.hosts().stream()
                        .filter(host -> host.name().equals(node))
                        .mapToLong(Group.Host::power)
                        .findFirst()
                        .orElse(0);
    }

    List<Group> all() {
        return groups;
    }

    /** The owners of the buckets in each group, while these nodes are members. */
    List<Buckets> owners(long members) {
        return preferences.stream().map(each -> each.owners(members)).toList();
    }

    /** Each group's owners before and after the change that the view describes. */
    List<Maps.Owners> owners(View view) {
        return preferences.stream()
                .map(each ->
                        new Maps.Owners(each.owners(view.members()), each.owners(view.before())))
                .toList();
    }

    /** Reports the share of this node when the members have changed. */
    void reportShares(View view, FarmTraffic.Listener listener) {
        if (view.members() == reportedMembers) {
            return;
        }
        reportedMembers = view.members();
        boolean member = view.has(setup.self());
        List<Buckets> owners = owners(reportedMembers);
        for (int group = 0; group < groups.size(); group++) {
            String name = groups.get(group).name();
            int buckets = owners.get(group).count(setup.self());
            long percent = Math.round(100.0 * buckets / Buckets.COUNT);
            listener.resource(groups.get(group).shareResource(), percent + "%");
            if (member) {
                String nodes = String.join(" ", setup.names(reportedMembers));
                listener.log(Message.FARM_MEMBERSHIP.line(nodes, name));
                listener.log(Message.FARM_LOAD.line("" + buckets, name));
            }
        }
    }
}
