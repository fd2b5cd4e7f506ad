package safekit.node.member;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import safekit.node.socket.LanSocket;

/** The socket of one lan, and when each node's last message arrived on it. Not thread-safe. */
final class MemberLan {
    final LanRoutes routes;
    final LanSocket socket;
    private final Map<Integer, Long> lastReceivedAt = new TreeMap<>();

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

    void sendToAll(ByteBuffer datagram) {
        for (InetSocketAddress peer : routes.peers().values()) {
            socket.send(datagram, peer);
        }
    }

    void markReceived(int node) {
        lastReceivedAt.put(node, System.nanoTime());
    }

    boolean receivedWithin(long nanos) {
        long now = System.nanoTime();
        for (long at : lastReceivedAt.values()) {
            if (now - at < nanos) {
                return true;
            }
        }
        return false;
    }

    /** Reports, once, each peer whose last message is older than the cutoff. */
    void reportLostPeers(long cutoff, MembershipTransport.Listener listener) {
        for (var entries = lastReceivedAt.entrySet().iterator(); entries.hasNext(); ) {
            Map.Entry<Integer, Long> entry = entries.next();
            if (entry.getValue() - cutoff < 0) {
                InetSocketAddress peer = routes.peers().get(entry.getKey());
                entries.remove();
                if (peer != null) {
                    listener.onPeerLost(peer.getAddress().getHostAddress());
                }
            }
        }
    }
}
