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
 * This node's connection to the others under one cluster configuration. Tracks the live nodes,
 * their module tables, and why the rest are unreachable. Thread-safe.
 */
final class ClusterLink implements MembershipTransport.Listener, TableExchange.Sender {
    /** Stands for a sender whose address is not in cluster.xml. */
    private static final int UNKNOWN_NODE = -1;

    private static final String BEHIND = "!";

    private final List<String> nodes;
    private final ClusterMembers.Callbacks callbacks;
    private final MembershipTransport.Setup setup;
    private final MembershipTransport transport;
    private final TableExchange exchange;
    private final AddressSearch search;
    private final Map<Integer, Hint> hints = new ConcurrentHashMap<>();
    private volatile List<LanRoutes> routes = List.of();
    private volatile Map<Integer, MemberTable> others = Map.of();
    private volatile long alive;
    private volatile long members;
    private volatile long startedAt = System.nanoTime();

    /** Why a node is unreachable, judging by its last datagram. */
    private record Hint(long at, String text) {}

    /** Sends nothing before {@link #start}. */
    ClusterLink(Cluster cluster, long incarnation, ClusterMembers.Callbacks callbacks)
            throws IOException {
        this.callbacks = callbacks;
        ClusterConfig config = cluster.config();
        nodes = config.nodes();
        int self = cluster.ownIndex();
        byte[] key = cluster.key().ofMembers(!config.restricted().isEmpty());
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
        transport.setOpen(true);
        var members = new LanRoutes.Members(nodes, self);
        AddressBook.Lookup lookup =
                missing -> LanRoutes.of(config, config.lans(), members, config.port(), missing);
        search = new AddressSearch("cluster names", new AddressBook(lookup), this::setRoutes);
    }

    void start() {
        startedAt = System.nanoTime();
        transport.start();
        search.start();
    }

    private void setRoutes(List<LanRoutes> found) {
        routes = found;
        transport.setRoutes(found);
    }

    void publish(MemberTable own) {
        transport.post(() -> exchange.publish(own, System.nanoTime()));
    }

    boolean hasLivePeers() {
        return (alive & ~(1L << setup.identity().node())) != 0;
    }

    /** The id of the cluster in hexadecimal digits, as in the header of each message. */
    String id() {
        return Long.toHexString(setup.identity().cluster());
    }

    /**
     * The names of the nodes in the leader's view. {@link #BEHIND} marks a node on which the module
     * may be running and cannot use this cluster configuration yet.
     */
    List<String> members(String module) {
        long current = members;
        Map<Integer, MemberTable> tables = others;
        var names = new ArrayList<String>();
        for (int each = 0; each < nodes.size(); each++) {
            if (((current >>> each) & 1) != 0) {
                MemberTable table = tables.get(each);
                boolean behind = table == null || table.behind().contains(module);
                boolean self = each == setup.identity().node();
                names.add((behind && !self ? BEHIND : "") + nodes.get(each));
            }
        }
        return names;
    }

    /** The tables of the other live nodes. */
    List<MemberTable> others() {
        return List.copyOf(others.values());
    }

    /** The nodes that are not among {@link #others}, each with the reason if it is known. */
    Map<String, String> unreachable() {
        var reasons = new TreeMap<String, String>();
        Map<Integer, MemberTable> tables = others;
        for (int node = 0; node < nodes.size(); node++) {
            if (node != setup.identity().node() && !tables.containsKey(node)) {
                reasons.put(nodes.get(node), unreachableReason(node));
            }
        }
        return reasons;
    }

    private String unreachableReason(int node) {
        Hint hint = recentHint(node);
        Hint unknownSender = recentHint(UNKNOWN_NODE);
        if (((alive >>> node) & 1) != 0) {
            return "it is still connecting";
        } else if (hint != null) {
            return hint.text();
        }
        return unknownSender == null
                ? Member.NO_HEARTBEAT
                : "it sends no heartbeat, but messages arrive from " + unknownSender.text();
    }

    private @Nullable Hint recentHint(int node) {
        Hint hint = hints.get(node);
        long timeout = setup.membership().followerMisses() * setup.membership().pulseNanos();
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
        Membership.Settings settings = setup.membership();
        long pulses = (System.nanoTime() - startedAt) / settings.pulseNanos();
        boolean allKnown =
                Long.bitCount(alive | 1L << setup.identity().node()) <= others.size() + 1;
        return allKnown && pulses >= settings.leaderMisses();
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
    public void install(View view, long liveNodes) {
        transport.installed(view);
        if (view.members() != members) {
            members = view.members();
            callbacks.logEvent(CommandLogLine.clusterStateUpdated());
            callbacks.onViewChanged();
        }
    }

    @Override
    public void onPulse(int node, List<Neighbour> interfaces) {
        if (transport.membership().alive(node)) {
            // An old hint would not explain a later failure.
            hints.remove(node);
        } else {
            String reason = "its heartbeats arrive, but it receives none from this node";
            hints.put(node, new Hint(System.nanoTime(), reason));
        }
    }

    @Override
    public void onMessage(Envelope message) throws Refused {
        TableCodec.Part part = TableCodec.read(message.body(), nodes.size());
        int from = message.header().node();
        Membership membership = transport.membership();
        if (!membership.alive(from)) {
            return;
        }
        if (!membership.isRecent(from, part.counter())) {
            throw new Refused(
                    Refusal.Reason.REPLAYED, "a message of node %d was replayed".formatted(from));
        }
        if (exchange.onMessage(from, part, System.nanoTime())) {
            MemberTable before = others.get(part.about());
            others = exchange.others();
            MemberTable current = others.get(part.about());
            if (before != null && current != null) {
                logChanges(before, current, callbacks);
            }
            callbacks.onViewChanged();
        }
    }

    static void logChanges(
            MemberTable before, MemberTable current, ClusterMembers.Callbacks callbacks) {
        for (String module : current.changedSince(before)) {
            callbacks.logEvent(
                    CommandLogLine.moduleStateChanged(module, current.confinfo().node()));
        }
    }

    @Override
    public void onTick(long liveNodes) {
        exchange.onTick(liveNodes, System.nanoTime(), setup.membership().pulseNanos());
        if (liveNodes != alive) {
            alive = liveNodes;
            others = exchange.others();
            callbacks.onViewChanged();
        }
    }

    @Override
    public void onRefused(InetAddress from, Refusal refusal) {
        int node = nodeAt(from);
        String reason = Mismatch.ofClusterMember(refusal);
        String text = node == UNKNOWN_NODE ? from.getHostAddress() + ": " + reason : reason;
        hints.put(node, new Hint(System.nanoTime(), text));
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
    public void sendToAll(TableCodec.Part part) {
        transport.transmit(datagram(part));
    }

    @Override
    public void sendTo(int node, TableCodec.Part part) {
        transport.transmit(node, datagram(part));
    }

    @Override
    public long counter() {
        return transport.membership().counter();
    }

    private MembershipTransport.Datagram datagram(TableCodec.Part part) {
        return (out, lan, sequence, seals) ->
                TableCodec.datagram(
                        out, setup.identity(), lan, setup.incarnation(), sequence, part, seals);
    }
}
