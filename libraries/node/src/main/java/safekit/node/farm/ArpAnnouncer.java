package safekit.node.farm;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import safekit.core.config.IpAddress;
import safekit.core.config.module.address.InterfaceConfig;
import safekit.core.ha.balance.Flows;
import safekit.core.ha.balance.Neighbour;
import safekit.core.ha.balance.Plan;
import safekit.core.ha.farm.Buckets;
import safekit.core.ha.farm.View;
import safekit.linux.concurrent.Deadline;
import safekit.linux.net.Announce;
import safekit.linux.net.Interface;
import safekit.linux.net.Interfaces;
import safekit.linux.net.MacAddress;
import safekit.linux.net.NeighbourTable;
import safekit.node.farm.SharedNetwork.Vip;
import safekit.node.socket.HostNames;

/**
 * Sends gratuitous ARP and neighbour advertisements after a membership change, and repeats them
 * with {@code arpreroute}. Only one node broadcasts, because a broadcast directs all clients to its
 * sender. Each node then unicasts to the known clients of its own buckets. Not thread-safe.
 */
final class ArpAnnouncer {
    /** The broadcast is repeated because a frame can be lost. */
    private static final long REBROADCAST_MILLIS = 300;

    /** The delays after which each node notifies its own clients. */
    private static final List<Long> UNICAST_MILLIS = List.of(600L, 1600L);

    static final long LAST_ANNOUNCEMENT_MILLIS = UNICAST_MILLIS.getLast();

    private final FarmSetup setup;
    private final List<SharedNetwork> networks;
    private final Groups groups;
    private final ScheduledExecutorService thread;
    private List<Neighbour> servers = List.of();
    private long members;
    private boolean moving;

    ArpAnnouncer(
            FarmSetup setup,
            List<SharedNetwork> networks,
            Groups groups,
            ScheduledExecutorService thread) {
        this.setup = setup;
        this.networks = networks;
        this.groups = groups;
        this.thread = thread;
    }

    /** Suspends announcements, because a connection opened during a move must stay on its node. */
    void onMoving() {
        moving = true;
    }

    /** Called when the traffic has moved. Notifies the clients if the membership has changed. */
    void onSettled(View view, Map<Integer, List<Neighbour>> neighbours) {
        servers = neighbours.values().stream().flatMap(List::stream).toList();
        moving = false;
        long before = members;
        members = view.members();
        if (members == before || !view.has(setup.self())) {
            return;
        }
        boolean needsBroadcast = before == 0 || (before & ~members) != 0;
        if (needsBroadcast) {
            // Immediately, because the next change may cancel the scheduled announcements.
            announce(members, networks, true);
            schedule(REBROADCAST_MILLIS, () -> announce(view.members(), networks, true));
        }
        UNICAST_MILLIS.forEach(
                delay -> schedule(delay, () -> announce(view.members(), networks, false)));
        for (SharedNetwork network : networks) {
            InterfaceConfig config = network.configured();
            if (config.arpReroute()) {
                Deadline end = Deadline.after(config.arpElapse());
                schedule(
                        config.arpInterval().toMillis(),
                        () -> repeat(view.members(), network, end));
            }
        }
    }

    private void repeat(long forMembers, SharedNetwork network, Deadline end) {
        if (forMembers == members && !end.hasPassed()) {
            announce(forMembers, List.of(network), true);
            schedule(
                    UNICAST_MILLIS.getFirst(), () -> announce(forMembers, List.of(network), false));
            schedule(
                    network.configured().arpInterval().toMillis(),
                    () -> repeat(forMembers, network, end));
        }
    }

    /** A failure is treated like a lost packet. */
    private void announce(long forMembers, List<SharedNetwork> targets, boolean broadcast) {
        if (moving || forMembers != members) {
            return;
        }
        boolean lowest = Long.numberOfTrailingZeros(members) == setup.self();
        try {
            Interfaces interfaces = Interfaces.read();
            for (SharedNetwork network : targets) {
                if (broadcast && lowest) {
                    announceToAll(network, interfaces);
                } else if (!broadcast) {
                    announceToOwnClients(network, interfaces);
                }
            }
        } catch (IOException ignored) {
            return;
        }
    }

    private void schedule(long millis, Runnable task) {
        var _ = thread.schedule(task, millis, TimeUnit.MILLISECONDS);
    }

    private static void announceToAll(SharedNetwork network, Interfaces interfaces)
            throws IOException {
        Interface link = network.link(interfaces);
        if (link == null || !link.ethernet()) {
            return;
        }
        for (Vip entry : network.addresses()) {
            if (network.directed()) {
                Announce.once(link, entry.address());
            } else {
                MacAddress virtual = MacAddress.parse(network.virtualMac());
                Announce.to(link, entry.address(), virtual, Set.of(MacAddress.BROADCAST));
            }
        }
    }

    /** Announces the virtual IP addresses to this node's clients, but not to the farm's servers. */
    private void announceToOwnClients(SharedNetwork network, Interfaces interfaces)
            throws IOException {
        Interface link = network.link(interfaces);
        if (link == null || !link.ethernet() || !network.directed()) {
            return;
        }
        Plan plan = network.plan(link);
        List<Buckets> owners = groups.owners(members);
        Set<String> serverMacs = servers.stream().map(Neighbour::mac).collect(Collectors.toSet());
        List<NeighbourTable.Entry> clients =
                NeighbourTable.of(link).stream()
                        .filter(each -> !serverMacs.contains(each.mac().toString()))
                        .toList();
        for (Vip entry : network.addresses()) {
            IpAddress address = entry.literal();
            var ownClients = new ArrayList<MacAddress>();
            for (NeighbourTable.Entry client : clients) {
                IpAddress clientAddress = HostNames.literal(client.address());
                if (clientAddress.isSix() == address.isSix()
                        && Flows.answers(plan, owners, address, clientAddress)) {
                    ownClients.add(client.mac());
                }
            }
            if (!ownClients.isEmpty()) {
                Announce.to(link, entry.address(), MacAddress.NONE, ownClients);
            }
        }
    }
}
