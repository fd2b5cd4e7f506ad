package safekit.node.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.diagnostics.status.Member;
import safekit.core.ha.balance.Neighbour;
import safekit.core.ha.farm.MemberTable;
import safekit.core.ha.farm.Membership;
import safekit.core.ha.farm.View;
import safekit.core.protocol.bytes.Mismatch;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.Envelope;
import safekit.core.protocol.wire.Header;
import safekit.core.protocol.wire.Identity;
import safekit.core.protocol.wire.Kind;
import safekit.core.protocol.wire.TableCodec;
import safekit.node.member.AddressBook;
import safekit.node.member.AddressSearch;
import safekit.node.member.LanRoutes;
import safekit.node.member.MembershipTransport;

/**
 * Connects this node with the others in one applied cluster: it knows who lives, why others are
 * silent, and which modules they have. Any thread may call the methods.
 */
final class ClusterLink implements MembershipTransport.Listener, TableExchange.Sender {
    /** Stands for a sender whose address is not in cluster.xml. */
    private static final int UNKNOWN_NODE = -1;

    private static final String BEHIND = "!";

    private final List<String> nodes;
    private final ClusterMembers.Callbacks here;
    private final MembershipTransport.Setup setup;
    private final MembershipTransport transport;
    private final TableExchange exchange;
    private final AddressSearch search;
    private final Map<Integer, Hint> hints = new ConcurrentHashMap<>();
    private volatile List<LanRoutes> routes = List.of();
    private volatile Map<Integer, MemberTable> others = Map.of();
    private volatile long alive;
    private volatile long members;
    private volatile long begun = System.nanoTime();

    /** What this node can tell about a silent node from its last datagram. */
    private record Hint(long at, String sentence) {}

    /** Sends nothing before {@link #start}. */
    ClusterLink(Cluster cluster, long incarnation, ClusterMembers.Callbacks here)
            throws IOException {
        this.here = here;
        ClusterConfig config = cluster.config();
        nodes = config.nodes();
        int self = cluster.ownIndex();
        byte[] key = cluster.key().bytes();
        long id = Header.clusterOf(HexFormat.of().parseHex(cluster.signature()));
        setup =
                new MembershipTransport.Setup(
                        new Identity(id, 0, Header.nameOf(""), self, nodes.size()),
                        key == null ? null : ClusterKey.of(key),
                        incarnation,
                        new Membership.Settings(
                                self,
                                nodes.size(),
                                config.pulse().toNanos(),
                                config.mlostCount(),
                                config.slostCount(),
                                false));
        exchange = new TableExchange(nodes, self, incarnation, this);
        transport = new MembershipTransport("cluster", setup, Kind.TABLE, this);
        transport.open(true);
        var members = new LanRoutes.Members(nodes, self);
        AddressBook.Lookup lookup =
                missing -> LanRoutes.of(config, config.lans(), members, config.port(), missing);
        search = new AddressSearch("cluster names", new AddressBook(lookup), this::setRoutes);
    }

    void start() {
        begun = System.nanoTime();
        transport.start();
        search.start();
    }

    private void setRoutes(List<LanRoutes> found) {
        routes = found;
        transport.routes(found);
    }

    /** Publishes this table of the local modules from now on. */
    void publish(MemberTable own) {
        transport.post(() -> exchange.publish(own, System.nanoTime()));
    }

    /** Whether another node lives. */
    boolean seesOthers() {
        return (alive & ~(1L << setup.identity().node())) != 0;
    }

    /** The id of the cluster in hexadecimal digits, as in the header of each message. */
    String id() {
        return Long.toHexString(setup.identity().cluster());
    }

    /**
     * The names of the living nodes, as their leader announced them. {@link #BEHIND} stands before
     * the name of a node on which the module may run and cannot be in this cluster yet.
     */
    List<String> members(String module) {
        long now = members;
        Map<Integer, MemberTable> tables = others;
        var names = new ArrayList<String>();
        for (int each = 0; each < nodes.size(); each++) {
            if (((now >>> each) & 1) != 0) {
                MemberTable table = tables.get(each);
                boolean behind = table == null || table.behind().contains(module);
                boolean self = each == setup.identity().node();
                names.add((behind && !self ? BEHIND : "") + nodes.get(each));
            }
        }
        return names;
    }

    /** The tables of the other living nodes. */
    List<MemberTable> others() {
        return List.copyOf(others.values());
    }

    /** The nodes that are not among {@link #others}, each with the reason as far as it is known. */
    Map<String, String> unreachable() {
        var silent = new TreeMap<String, String>();
        Map<Integer, MemberTable> tables = others;
        for (int node = 0; node < nodes.size(); node++) {
            if (node != setup.identity().node() && !tables.containsKey(node)) {
                silent.put(nodes.get(node), why(node));
            }
        }
        return silent;
    }

    private String why(int node) {
        Hint hint = recentHint(node);
        Hint stranger = recentHint(UNKNOWN_NODE);
        if (((alive >>> node) & 1) != 0) {
            return "it is still connecting";
        } else if (hint != null) {
            return hint.sentence();
        }
        return stranger == null
                ? Member.NO_HEARTBEAT
                : "it sends no heartbeat, but messages arrive from " + stranger.sentence();
    }

    private @Nullable Hint recentHint(int node) {
        Hint hint = hints.get(node);
        long timeout = setup.membership().followerLost() * setup.membership().pulseNanos();
        return hint == null || System.nanoTime() - hint.at() > timeout ? null : hint;
    }

    boolean isDown(String node) {
        int index = nodes.indexOf(node);
        return index >= 0
                && ((alive >>> index) & 1) == 0
                && recentHint(index) == null
                && recentHint(UNKNOWN_NODE) == null;
    }

    boolean isSettled() {
        if (others.size() == nodes.size() - 1) {
            return true;
        }
        Membership.Settings timeout = setup.membership();
        long pulses = (System.nanoTime() - begun) / timeout.pulseNanos();
        boolean allKnown =
                Long.bitCount(alive | 1L << setup.identity().node()) <= others.size() + 1;
        return allKnown && pulses >= timeout.leaderLost();
    }

    long refused() {
        return transport.refused();
    }

    void close() {
        search.close();
        transport.close();
    }

    // ---- called by the transport

    @Override
    public void install(View view, long living) {
        transport.installed(view);
        if (view.members() != members) {
            members = view.members();
            here.logEvent(CommandLogLine.clusterStateUpdated());
            here.onViewChanged();
        }
    }

    @Override
    public void heard(int node, List<Neighbour> interfaces) {
        if (transport.membership().alive(node)) {
            // Its last heartbeat says nothing about why it may become unreachable later.
            hints.remove(node);
        } else {
            String why = "its heartbeats arrive, but it receives none from this node";
            hints.put(node, new Hint(System.nanoTime(), why));
        }
    }

    @Override
    public void heard(Envelope message) throws Refused {
        TableCodec.Part part = TableCodec.read(message.body(), nodes.size());
        int from = message.header().node();
        Membership membership = transport.membership();
        if (!membership.alive(from)) {
            return;
        }
        if (!membership.recent(from, part.life())) {
            throw new Refused(
                    Refusal.Reason.REPLAYED, "what node %d said is repeated".formatted(from));
        }
        if (exchange.heard(from, part, System.nanoTime())) {
            MemberTable before = others.get(part.about());
            others = exchange.others();
            MemberTable now = others.get(part.about());
            if (before != null && now != null) {
                logChanges(before, now, here);
            }
            here.onViewChanged();
        }
    }

    /** Logs which modules of a node have changed. */
    static void logChanges(MemberTable before, MemberTable now, ClusterMembers.Callbacks here) {
        for (String module : now.changedSince(before)) {
            here.logEvent(CommandLogLine.moduleStateChanged(module, now.confinfo().node()));
        }
    }

    @Override
    public void turn(long living) {
        exchange.turn(living, System.nanoTime(), setup.membership().pulseNanos());
        if (living != alive) {
            alive = living;
            others = exchange.others();
            here.onViewChanged();
        }
    }

    @Override
    public void refused(InetAddress from, Refusal refusal) {
        int node = nodeAt(from);
        String why = Mismatch.ofClusterMember(refusal);
        String sentence = node == UNKNOWN_NODE ? from.getHostAddress() + ": " + why : why;
        hints.put(node, new Hint(System.nanoTime(), sentence));
    }

    private int nodeAt(InetAddress address) {
        for (LanRoutes lan : routes) {
            for (Map.Entry<Integer, InetSocketAddress> peer : lan.peers().entrySet()) {
                if (peer.getValue().getAddress().equals(address)) {
                    return peer.getKey();
                }
            }
        }
        return UNKNOWN_NODE;
    }

    // ---- sending for the exchange

    @Override
    public void all(TableCodec.Part part) {
        transport.transmit(datagram(part));
    }

    @Override
    public void one(int node, TableCodec.Part part) {
        transport.transmit(node, datagram(part));
    }

    @Override
    public long life() {
        return transport.membership().life();
    }

    private MembershipTransport.Datagram datagram(TableCodec.Part part) {
        return (out, lan, sequence, seals) ->
                TableCodec.datagram(
                        out, setup.identity(), lan, setup.incarnation(), sequence, part, seals);
    }
}
