package safekit.linux.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import safekit.linux.net.ForwardedConnections.Forwarded;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Errno;

/**
 * Finds the TCP connections to a local address, including those of dual-stack servers and those
 * that are forwarded to a container. {@code connections} counts them, {@code tcpreset} resets them.
 */
public final class TcpConnections {
    private static final int BY_FAMILY = 20;
    private static final int DESTROY = 21;
    private static final int TCP = 6;
    private static final int FAMILY_4 = 2;
    private static final int FAMILY_6 = 10;
    private static final int ESTABLISHED = 1 << 1;
    private static final int ALL_STATES = 0xFFE;
    private static final int FIN_WAIT_2 = 1 << 5;
    private static final int TIME_WAIT = 1 << 6;
    private static final int CLOSED = 1 << 7;
    private static final int LISTENING = 1 << 10;
    private static final int LIVING = ALL_STATES & ~(TIME_WAIT | CLOSED | LISTENING);
    private static final int ID = 4;
    private static final int ID_LENGTH = 48;
    private static final int LOCAL_ADDRESS = ID + 4;
    private static final int REMOTE_ADDRESS = ID + 20;

    private TcpConnections() {}

    /**
     * What a reset did.
     *
     * @param closed connections reset
     * @param supported false when the kernel cannot (built without CONFIG_INET_DIAG_DESTROY). Then
     *     nothing was reset here; once the address has moved, the new owner's kernel answers the
     *     next segment of such a client with RST, so only clients that stay silent notice late
     */
    public record Reset(int closed, boolean supported) {}

    /** The number of established connections to the address. */
    public static int count(InetAddress address) throws IOException {
        return flows(address, ESTABLISHED).size();
    }

    /**
     * The number of connections with data under way, which a server that ends now would cut off.
     */
    public static int unfinished(InetAddress address) throws IOException {
        return flows(address, LIVING & ~FIN_WAIT_2).size();
    }

    /**
     * A connection to the address.
     *
     * @param port of the address
     * @param client the other side
     */
    public record Flow(int port, InetSocketAddress client) {}

    /**
     * All connections that have begun and not ended yet, also those whose handshake is under way.
     */
    public static List<Flow> list(InetAddress address) throws IOException {
        return flows(address, LIVING);
    }

    private static List<Flow> flows(InetAddress address, int states) throws IOException {
        var flows = new LinkedHashSet<Flow>();
        try (var netlink = Netlink.socketDiagnostics()) {
            for (Connection connection : find(netlink, address, states)) {
                flows.add(connection.flow());
            }
        }
        for (Forwarded forwarded : ForwardedConnections.find(address)) {
            if (forwarded.target().equals(address)) {
                flows.remove(forwarded.targetFlow()); // Redirected to another port: count it once.
            }
            if (forwarded.established() || states != ESTABLISHED) {
                flows.add(forwarded.flow());
            }
        }
        return List.copyOf(flows);
    }

    /**
     * Resets all connections to the address: the client gets RST, the application ECONNABORTED.
     * Must be called before the address is removed, else the client hears nothing. A connection
     * that is forwarded to another machine or a virtual one has no socket within reach; its client
     * gets RST from the address's next owner.
     */
    public static Reset reset(InetAddress address) throws IOException {
        var targets = new HashMap<InetAddress, Set<Flow>>();
        for (Forwarded each : ForwardedConnections.find(address)) {
            targets.computeIfAbsent(each.target(), _ -> new HashSet<>()).add(each.targetFlow());
        }
        try {
            int closed = destroy(address, _ -> true);
            for (var target : targets.entrySet()) {
                Predicate<Flow> forwarded = target.getValue()::contains;
                for (int more :
                        NetworkNamespaces.inEach(() -> destroy(target.getKey(), forwarded))) {
                    closed += more;
                }
            }
            return new Reset(closed, true);
        } catch (CallFailed failed) {
            if (failed.errno() == Errno.EOPNOTSUPP) {
                return new Reset(0, false);
            }
            throw failed;
        }
    }

    /** Resets chosen sockets with this local address in the thread's namespace, and counts them. */
    private static int destroy(InetAddress address, Predicate<Flow> chosen) throws IOException {
        String what = "reset a connection of " + address.getHostAddress();
        int closed = 0;
        try (var netlink = Netlink.socketDiagnostics()) {
            for (Connection connection : find(netlink, address, LIVING)) {
                if (chosen.test(connection.flow())
                        && netlink.change(
                                what, DESTROY, 0, connection.request(LIVING), Errno.ENOENT)) {
                    closed++;
                }
            }
        }
        return closed;
    }

    /** A socket as the kernel names it: ports, addresses, interface, cookie. */
    private record Connection(int family, ByteBuffer id) {
        ByteBuffer request(int states) {
            ByteBuffer body = Netlink.body();
            body.put((byte) family).put((byte) TCP).putShort((short) 0).putInt(states);
            return body.put(id.duplicate());
        }

        /**
         * The connection as callers know it. Ports and addresses are in network order; an IPv4
         * client of a dual-stack server is given as IPv4.
         */
        Flow flow() throws IOException {
            var remote = new byte[family == FAMILY_4 ? 4 : 16];
            id.get(REMOTE_ADDRESS - ID, remote);
            ByteBuffer ports = id.duplicate().order(ByteOrder.BIG_ENDIAN);
            return new Flow(
                    Short.toUnsignedInt(ports.getShort(0)),
                    new InetSocketAddress(
                            InetAddress.getByAddress(remote),
                            Short.toUnsignedInt(ports.getShort(2))));
        }
    }

    private static List<Connection> find(Netlink netlink, InetAddress address, int states)
            throws IOException {
        byte[] bytes = address.getAddress();
        var found = new ArrayList<Connection>();
        if (bytes.length == 4) {
            find(netlink, FAMILY_4, bytes, states, found);
            bytes = mapped(bytes);
        }
        find(netlink, FAMILY_6, bytes, states, found);
        return found;
    }

    private static byte[] mapped(byte[] four) {
        var bytes = new byte[16];
        bytes[10] = (byte) 0xFF;
        bytes[11] = (byte) 0xFF;
        System.arraycopy(four, 0, bytes, 12, 4);
        return bytes;
    }

    private static void find(
            Netlink netlink, int family, byte[] address, int states, List<Connection> found)
            throws IOException {
        ByteBuffer request = new Connection(family, ByteBuffer.allocate(ID_LENGTH)).request(states);
        for (ByteBuffer body : netlink.dump("list TCP connections", BY_FAMILY, request)) {
            var local = new byte[address.length];
            body.get(LOCAL_ADDRESS, local);
            if (Arrays.equals(local, address)) {
                found.add(new Connection(family, body.slice(ID, ID_LENGTH)));
            }
        }
    }
}
