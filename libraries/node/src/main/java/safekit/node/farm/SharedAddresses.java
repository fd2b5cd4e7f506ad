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
import safekit.node.farm.SharedNetwork.Vip;
import safekit.node.socket.HostNames;

/** Sets and removes a farm's virtual IP addresses, and lists their connections. Not thread-safe. */
final class SharedAddresses {
    private final List<SharedNetwork> networks;
    private final boolean reset;
    private final Map<Integer, Promiscuous> promiscuous = new TreeMap<>();
    private volatile boolean withdrawn;

    /**
     * @param reset whether removing an address resets its connections ({@code tcpreset})
     */
    SharedAddresses(List<SharedNetwork> networks, boolean reset) {
        this.networks = networks;
        this.reset = reset;
    }

    /** Sets the missing addresses and returns them. Fails when an interface is missing. */
    List<InetAddress> set(Interfaces interfaces) throws IOException {
        var added = new ArrayList<InetAddress>();
        for (SharedNetwork network : networks) {
            Interface link = network.link(interfaces);
            if (link == null) {
                throw new IOException(
                        "no interface of this node is in the network of "
                                + network.addresses().getFirst().literal());
            }
            if (!network.directed() && !promiscuous.containsKey(link.index())) {
                promiscuous.put(link.index(), Promiscuous.open(link));
            }
            for (Vip entry : network.addresses()) {
                if (SharedNetwork.onInterface(link, entry).set()) {
                    added.add(entry.address());
                }
            }
        }
        withdrawn = false;
        return added;
    }

    List<InetAddress> all() {
        return addressesOf(networks).stream().map(Vip::address).toList();
    }

    /** The addresses that are missing from existing interfaces. */
    List<InetAddress> missing(Interfaces interfaces) {
        var missing = new ArrayList<InetAddress>();
        for (SharedNetwork network : networks) {
            Interface link = network.link(interfaces);
            for (Vip entry : network.addresses()) {
                if (link != null && !link.has(entry.address())) {
                    missing.add(entry.address());
                }
            }
        }
        return missing;
    }

    /** Ends the connections while resets can still be sent, then removes the addresses. */
    void remove() throws IOException {
        boolean _ = remove(networks);
    }

    /**
     * Keeps a node with outdated rules from answering other nodes' clients. If it has been
     * replaced, removes the {@code vmac_invisible} addresses, whose packets reach all nodes.
     * Otherwise restores them, so that the node serves on a best-effort basis.
     *
     * @return whether addresses were removed
     */
    boolean withdrawIfReplaced(boolean replaced) throws IOException {
        if (replaced) {
            var invisible = networks.stream().filter(each -> !each.directed()).toList();
            withdrawn |=
                    !invisible.isEmpty(); // Set first, so that no checker reacts to the removal.
            return remove(invisible);
        }
        if (withdrawn) {
            List<InetAddress> _ = set(Interfaces.read());
        }
        return false;
    }

    /**
     * Whether addresses are missing because of {@link #withdrawIfReplaced}. Any thread may call it.
     */
    boolean hasWithdrawnAddresses() {
        return withdrawn;
    }

    private boolean remove(List<SharedNetwork> from) throws IOException {
        Interfaces interfaces = Interfaces.read();
        boolean removed = false;
        for (Vip entry : addressesOf(from)) {
            Interface owner = interfaces.owning(entry.address());
            if (owner != null) {
                remove(owner, entry.address());
                removed = true;
            }
        }
        release();
        return removed;
    }

    /** Leaves promiscuous mode, but keeps the addresses. */
    void release() throws IOException {
        for (Promiscuous each : promiscuous.values()) {
            each.close();
        }
        promiscuous.clear();
    }

    private void remove(Interface link, InetAddress address) throws IOException {
        try {
            if (reset) {
                TcpConnections.reset(address);
            }
        } finally { // Remove the address even if the reset fails.
            VirtualAddress.removeFrom(link, address);
        }
    }

    int openConnections() throws IOException {
        int count = 0;
        for (Vip entry : addressesOf(networks)) {
            count += TcpConnections.unfinished(entry.address());
        }
        return count;
    }

    /**
     * The number of connections in {@code connections.<addr>}, for each address with {@code
     * connections="on"}.
     */
    Map<String, String> connectionCounts() throws IOException {
        var counts = new TreeMap<String, String>();
        for (Vip entry : addressesOf(networks)) {
            if (entry.counted()) {
                int count = TcpConnections.count(entry.address());
                counts.put("connections." + entry.literal(), "" + count);
            }
        }
        return counts;
    }

    /** All connections of this node, whose index is {@code self}. */
    List<PinnedConnection> connections(int self) throws IOException {
        var all = new ArrayList<PinnedConnection>();
        for (Vip entry : addressesOf(networks)) {
            for (TcpConnections.Flow flow : TcpConnections.list(entry.address())) {
                IpAddress client = HostNames.literal(flow.client().getAddress());
                int port = flow.client().getPort();
                all.add(new PinnedConnection(entry.literal(), flow.port(), client, port, self));
            }
        }
        return all;
    }

    private static List<Vip> addressesOf(List<SharedNetwork> networks) {
        return networks.stream().flatMap(each -> each.addresses().stream()).toList();
    }
}
