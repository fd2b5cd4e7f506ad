package safekit.node.cluster;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import safekit.core.protocol.bytes.Bytes;

/**
 * A NAT router for nodes on 127.0.0.1, .2 and .3, whose public addresses are 127.0.0.11, .12 and
 * .13. It records the datagrams that it forwards, and can cut links.
 */
final class Router implements AutoCloseable {
    record Forwarded(int from, int to, Bytes datagram) {}

    final int port;
    final List<Forwarded> forwarded = new CopyOnWriteArrayList<>();
    private final List<DatagramSocket> outside = new ArrayList<>();
    private final Set<List<Integer>> cut = ConcurrentHashMap.newKeySet();

    Router(int nodes) throws IOException {
        try (var any = new DatagramSocket()) {
            port = any.getLocalPort();
        }
        for (int node = 1; node <= nodes; node++) {
            outside.add(new DatagramSocket(new InetSocketAddress("127.0.0.1" + node, port)));
        }
        for (int node = 1; node <= nodes; node++) {
            int to = node;
            Thread.ofPlatform().daemon().start(() -> run(to));
        }
    }

    private void run(int to) {
        DatagramSocket socket = outside.get(to - 1);
        var packet = new DatagramPacket(new byte[2000], 2000);
        while (!socket.isClosed()) {
            try {
                packet.setLength(2000);
                socket.receive(packet);
                byte[] address = packet.getAddress().getAddress();
                byte[] bytes = Arrays.copyOf(packet.getData(), packet.getLength());
                forward(new Forwarded(address[3], to, Bytes.copyOf(bytes)));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void forward(Forwarded datagram) throws IOException {
        if (!cut.contains(List.of(datagram.from(), datagram.to()))) {
            forwarded.add(datagram);
            send(datagram);
        }
    }

    /** The datagrams that this node has received so far. */
    List<Forwarded> forwardedTo(int node) {
        return forwarded.stream().filter(each -> each.to() == node).toList();
    }

    /** Sends or replays a datagram from its sender's public address. */
    void send(Forwarded datagram) throws IOException {
        var to = new InetSocketAddress(InetAddress.getByName("127.0.0." + datagram.to()), port);
        byte[] bytes = datagram.datagram().toArray();
        outside.get(datagram.from() - 1).send(new DatagramPacket(bytes, bytes.length, to));
    }

    /** Cuts the link in both directions. */
    void cut(int one, int other) {
        cut.add(List.of(one, other));
        cut.add(List.of(other, one));
    }

    /** The cluster.xml of these nodes; {@code extra} text changes its signature. */
    String xml(String extra) {
        var xml = new StringBuilder("<cluster><lans pulse=\"20\" port=\"" + port + "\">");
        xml.append("<lan name=\"default\">").append(extra);
        for (int node = 1; node <= outside.size(); node++) {
            xml.append(
                    "<node name=\"node%1$d\" addr=\"127.0.0.1%1$d\" laddr=\"127.0.0.%1$d\"/>"
                            .formatted(node));
        }
        return xml.append("</lan></lans></cluster>").toString();
    }

    @Override
    public void close() {
        outside.forEach(DatagramSocket::close);
    }
}
