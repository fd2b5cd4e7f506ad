package safekit.node.farm;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import safekit.core.config.IpAddress;
import safekit.core.ha.balance.PinnedConnection;
import safekit.linux.net.Interface;
import safekit.linux.net.Interfaces;
import safekit.linux.net.Promiscuous;
import safekit.linux.net.TcpConnections;
import safekit.linux.net.VirtualAddress;
import safekit.node.farm.SharedNetwork.Placed;
import safekit.node.socket.HostNames;

/**
 * Sets and removes the virtual addresses of a farm on this node, and knows their connections. Not
 * thread-safe.
 */
final class SharedAddresses {
    private final List<SharedNetwork> networks;
    private final boolean reset;
    private final Map<Integer, Promiscuous> listening = new TreeMap<>();
    private volatile boolean heldBack;

    /**
     * Sets nothing yet.
     *
     * @param reset whether connections are reset when an address is removed ({@code tcpreset})
     */
    SharedAddresses(List<SharedNetwork> networks, boolean reset) {
        this.networks = networks;
        this.reset = reset;
    }

    /** Sets the missing addresses and returns them. Fails when an interface is missing. */
    List<InetAddress> set(Interfaces interfaces) throws IOException {
        var set = new ArrayList<InetAddress>();
        for (SharedNetwork network : networks) {
            Interface link = network.link(interfaces);
            if (link == null) {
                throw new IOException(
                        "no interface of this node is in the network of "
                                + network.addresses().getFirst().literal());
            }
            if (!network.directed() && !listening.containsKey(link.index())) {
                listening.put(link.index(), Promiscuous.open(link));
            }
            for (Placed placed : network.addresses()) {
                if (SharedNetwork.on(link, placed).set()) {
                    set.add(placed.address());
                }
            }
        }
        heldBack = false;
        return set;
    }

    /** The addresses that somebody removed from interfaces that are there. */
    List<InetAddress> missing(Interfaces interfaces) {
        var missing = new ArrayList<InetAddress>();
        for (SharedNetwork network : networks) {
            Interface link = network.link(interfaces);
            for (Placed placed : network.addresses()) {
                if (link != null && !link.has(placed.address())) {
                    missing.add(placed.address());
                }
            }
        }
        return missing;
    }

    /** Ends the connections while clients can still hear that, then removes the addresses. */
    void remove() throws IOException {
        boolean _ = remove(networks);
    }

    /**
     * Keeps this node from answering clients of others while its rules are old. When other nodes
     * answer in its place, this removes the addresses of {@code vmac_invisible}, because all nodes
     * get their packets. Otherwise this node answers as well as it can.
     *
     * @return whether addresses were removed
     */
    boolean holdBack(boolean replaced) throws IOException {
        if (replaced) {
            var invisible = networks.stream().filter(each -> !each.directed()).toList();
            heldBack |= !invisible.isEmpty(); // Before the addresses go, so that no checker acts.
            return remove(invisible);
        }
        if (heldBack) {
            List<InetAddress> _ = set(Interfaces.read());
        }
        return false;
    }

    /** Whether addresses are missing because of {@link #holdBack}. Any thread may call it. */
    boolean holdsBack() {
        return heldBack;
    }

    private boolean remove(List<SharedNetwork> from) throws IOException {
        Interfaces interfaces = Interfaces.read();
        boolean any = false;
        for (Placed placed : addressesOf(from)) {
            Interface owner = interfaces.owning(placed.address());
            if (owner != null) {
                remove(owner, placed.address());
                any = true;
            }
        }
        release();
        return any;
    }

    /** Receives only packets for this node again. The addresses stay. */
    void release() throws IOException {
        for (Promiscuous each : listening.values()) {
            each.close();
        }
        listening.clear();
    }

    private void remove(Interface link, InetAddress address) throws IOException {
        try {
            if (reset) {
                TcpConnections.reset(address);
            }
        } finally { // The address goes also when its clients cannot be notified.
            VirtualAddress.removeFrom(link, address);
        }
    }

    /** How many connections are not over. */
    int unfinished() throws IOException {
        int count = 0;
        for (Placed placed : addressesOf(networks)) {
            count += TcpConnections.unfinished(placed.address());
        }
        return count;
    }

    /**
     * The number of connections in {@code connections.<addr>}, for each address with {@code
     * connections="on"}.
     */
    Map<String, String> counted() throws IOException {
        var counts = new TreeMap<String, String>();
        for (Placed placed : addressesOf(networks)) {
            if (placed.counted()) {
                int count = TcpConnections.count(placed.address());
                counts.put("connections." + placed.literal(), "" + count);
            }
        }
        return counts;
    }

    /**
     * All connections of this node.
     *
     * @param self position of this node
     */
    List<PinnedConnection> connections(int self) throws IOException {
        var all = new ArrayList<PinnedConnection>();
        for (Placed placed : addressesOf(networks)) {
            for (TcpConnections.Flow flow : TcpConnections.list(placed.address())) {
                IpAddress client = HostNames.literal(flow.client().getAddress());
                int port = flow.client().getPort();
                all.add(new PinnedConnection(placed.literal(), flow.port(), client, port, self));
            }
        }
        return all;
    }

    private static List<Placed> addressesOf(List<SharedNetwork> networks) {
        return networks.stream().flatMap(each -> each.addresses().stream()).toList();
    }
}
