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
 * Exchanges messages with the other members of a farm: who is a member, which interfaces each one
 * has, and which connections stay with it. Any thread may call the methods; they return at once.
 */
final class FarmLink implements MembershipTransport.Listener {

    /** How often the transport calls {@link #turn} in each pulse of the membership. */
    private static final int TURNS = 2;

    private final FarmSetup setup;
    private final Balancer balancer;
    private final MembershipTransport transport;
    private final AddressSearch search;
    private final PinnedConnectionExchange exchange;
    private final Map<Integer, List<Neighbour>> places = new TreeMap<>();
    private volatile long living;
    private volatile long members;

    /** Nodes and reasons that were already logged. Only for the transport's thread. */
    private final Set<String> logged = new HashSet<>();

    /**
     * Sends nothing before {@link #start}. Looks up names, which may take seconds. That must come
     * first: a node that asks nobody hears nobody, and would take all clients.
     */
    FarmLink(FarmSetup setup, Balancer balancer) throws IOException {
        this.setup = setup;
        this.balancer = balancer;
        int pulses = setup.conversation().membership().leaderLost();
        exchange = new PinnedConnectionExchange(this::sendTo, TURNS * pulses);
        List<String> _ = setup.addresses().resolve();
        transport = new MembershipTransport("farm", setup.conversation(), Kind.CONNECTIONS, this);
        transport.routes(setup.addresses().known());
        search = new AddressSearch("farm names", setup.addresses(), transport::routes);
    }

    void start() {
        transport.start();
        search.start();
    }

    /** The membership protocol of the farm. */
    MembershipTransport transport() {
        return transport;
    }

    /**
     * Tells the others which connections stay with this node in this view.
     *
     * @param done receives the connections that stay with the others, on the transport's thread
     */
    void keep(View view, List<PinnedConnection> own, Consumer<List<PinnedConnection>> done) {
        transport.post(() -> exchange.begin(view.number(), own, done));
    }

    /** Sets which connections stay with this node in this view, for nodes that ask. */
    void offer(View view, List<PinnedConnection> own) {
        transport.post(() -> exchange.offer(view.number(), own));
    }

    /** The names of the other living nodes. */
    List<String> living() {
        return setup.names(living & ~(1L << setup.self()));
    }

    boolean othersHaveTraffic() {
        return (members & living & ~(1L << setup.self())) != 0;
    }

    /** Stops sending and frees the ports. */
    void close() {
        search.close();
        transport.close();
    }

    private void sendTo(int node, PinnedConnectionCodec.Said message) {
        MembershipTransport.Setup me = setup.conversation();
        transport.transmit(
                node,
                (out, lan, sequence, seals) ->
                        PinnedConnectionCodec.datagram(
                                out,
                                me.identity(),
                                lan,
                                me.incarnation(),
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
    public void heard(int node, List<Neighbour> interfaces) {
        if (!interfaces.equals(places.put(node, interfaces))) {
            balancer.interfacesChanged(node, interfaces);
        }
    }

    @Override
    public void heard(Envelope message) throws Refused {
        exchange.heard(message.header().node(), PinnedConnectionCodec.read(message.body()));
    }

    @Override
    public void turn(long alive) {
        living = alive;
        var others = new ArrayList<Integer>();
        for (int node = 0; node < setup.nodes().size(); node++) {
            if (node != setup.self() && ((alive >>> node) & 1) != 0) {
                others.add(node);
            }
        }
        exchange.turn(others);
    }

    @Override
    public void lostNode(int node) {
        balancer.lostNode(node);
    }

    @Override
    public void lostPeer(String address) {
        balancer.log(Message.PEER_CONTACT_LOST.line(address));
    }

    @Override
    public void refused(InetAddress from, Refusal refusal) {
        for (LanRoutes lan : setup.addresses().known()) {
            for (var peer : lan.peers().entrySet()) {
                String name = setup.nodes().get(peer.getKey());
                boolean isSender = peer.getValue().getAddress().equals(from);
                if (isSender
                        && refusal.isSignOfLife()
                        && logged.add(name + " " + refusal.reason())) {
                    String why = Mismatch.ofFarmMember(name, refusal);
                    balancer.log(Message.PRINT_EVENT.line(why).from("vipd"));
                }
            }
        }
    }
}
