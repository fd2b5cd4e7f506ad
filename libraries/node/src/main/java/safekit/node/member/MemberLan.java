package safekit.node.member;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import safekit.node.socket.LanSocket;

/** A network and the nodes that were heard on it. Not thread-safe. */
final class MemberLan {
    final LanRoutes routes;
    final LanSocket socket;
    private final Map<Integer, Long> heardAt = new TreeMap<>();

    private MemberLan(LanRoutes routes, LanSocket socket) {
        this.routes = routes;
        this.socket = socket;
    }

    /** Networks on which this node has the same address share a socket: only one can be bound. */
    static List<MemberLan> of(List<LanRoutes> all) {
        var sockets = new HashMap<InetSocketAddress, LanSocket>();
        var lans = new ArrayList<MemberLan>();
        for (LanRoutes each : all) {
            lans.add(new MemberLan(each, sockets.computeIfAbsent(each.local(), LanSocket::new)));
        }
        return lans;
    }

    /** Sends to one node, if its address is known and the socket is open. */
    void send(ByteBuffer datagram, int node) {
        InetSocketAddress peer = routes.peers().get(node);
        if (peer != null) {
            socket.send(datagram, peer);
        }
    }

    /** Notes that this node was heard on this network. */
    void heard(int node) {
        heardAt.put(node, System.nanoTime());
    }

    /**
     * The addresses that were heard before and are silent for this time now. Each is returned once.
     */
    List<String> silent(long nanos) {
        long now = System.nanoTime();
        var silent = new ArrayList<String>();
        for (var heard : new TreeMap<>(heardAt).entrySet()) {
            InetSocketAddress peer = routes.peers().get(heard.getKey());
            if (peer != null && now - heard.getValue() > nanos) {
                heardAt.remove(heard.getKey());
                silent.add(peer.getAddress().getHostAddress());
            }
        }
        return silent;
    }
}
