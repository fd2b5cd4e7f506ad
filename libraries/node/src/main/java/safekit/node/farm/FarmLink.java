package safekit.node.farm;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.balance.Neighbour;
import safekit.core.ha.balance.PinnedConnection;
import safekit.core.ha.farm.View;
import safekit.core.protocol.bytes.Mismatch;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.Envelope;
import safekit.core.protocol.wire.Kind;
import safekit.core.protocol.wire.PinnedConnectionCodec;
import safekit.node.member.AddressSearch;
import safekit.node.member.LanRoutes;
import safekit.node.member.MembershipTransport;

/**
 * Exchanges membership, interface addresses and pinned connections with the other nodes of a farm.
 * Thread-safe and non-blocking.
 */
final class FarmLink implements MembershipTransport.Listener {

    private static final int TICKS_PER_PULSE = 2;

    private final FarmSetup setup;
    private final Balancer balancer;
    private final MembershipTransport transport;
    private final AddressSearch search;
    private final PinnedConnectionExchange exchange;
    private final Map<Integer, List<Neighbour>> interfacesByNode = new TreeMap<>();
    private volatile long liveNodes;
    private volatile long members;

    /** Nodes and reasons that were already logged. Only for the transport's thread. */
    private final Set<String> logged = new HashSet<>();

    /**
     * Resolves names, which may take seconds. This must precede {@link #start}: without peer
     * addresses, the node would consider itself alone and take all clients.
     */
    FarmLink(FarmSetup setup, Balancer balancer) throws IOException {
        this.setup = setup;
        this.balancer = balancer;
        int pulses = setup.transport().membership().leaderMisses();
        exchange = new PinnedConnectionExchange(this::sendTo, TICKS_PER_PULSE * pulses);
        List<String> _ = setup.addresses().resolve();
        transport = new MembershipTransport("farm", setup.transport(), Kind.CONNECTIONS, this);
        transport.setRoutes(setup.addresses().known());
        search = new AddressSearch("farm names", setup.addresses(), transport::setRoutes);
    }

    void start() {
        transport.start();
        search.start();
    }

    MembershipTransport transport() {
        return transport;
    }

    /**
     * Offers this node's pinned connections for a view, and collects those of the other nodes.
     *
     * @param done receives the collected connections, on the transport's thread
     */
    void exchangePinned(
            View view, List<PinnedConnection> own, Consumer<List<PinnedConnection>> done) {
        transport.post(() -> exchange.begin(view.number(), own, done));
    }

    /** Offers this node's pinned connections for a view, without collecting any. */
    void offer(View view, List<PinnedConnection> own) {
        transport.post(() -> exchange.offer(view.number(), own));
    }

    List<String> livePeers() {
        return setup.names(liveNodes & ~(1L << setup.self()));
    }

    boolean othersHaveTraffic() {
        return (members & liveNodes & ~(1L << setup.self())) != 0;
    }

    void close() {
        search.close();
        transport.close();
    }

    private void sendTo(int node, PinnedConnectionCodec.Message message) {
        MembershipTransport.Setup local = setup.transport();
        transport.transmit(
                node,
                (out, lan, sequence, seals) ->
                        PinnedConnectionCodec.datagram(
                                out,
                                local.identity(),
                                lan,
                                local.incarnation(),
                                sequence,
                                message,
                                seals));
    }

    // ---- called by the transport

    @Override
    public void install(View view, long alive) {
        members = view.members();
        balancer.install(view, alive);
    }

    @Override
    public void onPulse(int node, List<Neighbour> interfaces) {
        if (!interfaces.equals(interfacesByNode.put(node, interfaces))) {
            balancer.interfacesChanged(node, interfaces);
        }
    }

    @Override
    public void onMessage(Envelope message) throws Refused {
        exchange.onMessage(message.header().node(), PinnedConnectionCodec.read(message.body()));
    }

    @Override
    public void onTick(long alive) {
        liveNodes = alive;
        var others = new ArrayList<Integer>();
        for (int node = 0; node < setup.nodes().size(); node++) {
            if (node != setup.self() && ((alive >>> node) & 1) != 0) {
                others.add(node);
            }
        }
        exchange.onTick(others);
    }

    @Override
    public void onNodeLost(int node) {
        balancer.onNodeLost(node);
    }

    @Override
    public void onPeerLost(String address) {
        balancer.log(Message.PEER_CONTACT_LOST.line(address));
    }

    @Override
    public void onRefused(InetAddress from, Refusal refusal) {
        for (LanRoutes lan : setup.addresses().known()) {
            for (var peer : lan.peers().entrySet()) {
                String name = setup.nodes().get(peer.getKey());
                boolean isSender = peer.getValue().getAddress().equals(from);
                if (isSender
                        && refusal.isSignOfLife()
                        && logged.add(name + " " + refusal.reason())) {
                    String reason = Mismatch.ofFarmMember(name, refusal);
                    balancer.log(Message.PRINT_EVENT.line(reason).from("vipd"));
                }
            }
        }
    }
}
