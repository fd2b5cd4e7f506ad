package safekit.node.module.check;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import safekit.core.config.module.checker.Checker;

/** Finds out whether a TCP connection can be opened. */
final class TcpProbe implements Probe {
    private final Host host;
    private final Checker.Target to;

    TcpProbe(Checker.Target to) {
        this.to = to;
        host = new Host(to.address());
    }

    /** How much time of a test the look-up of the name may take; the rest is for the connection. */
    static Duration forName(Checker.Target to) {
        return to.timeout().dividedBy(2);
    }

    @Override
    public Answer ask() throws IOException {
        try (Socket _ = open(Limit.in(to.timeout()))) {
            return UP;
        }
    }

    /** Connects within the limit. Reads fail after the same limit. The caller closes it. */
    Socket open(Limit limit) throws IOException {
        var address = new InetSocketAddress(host.address(forName(to)), to.port());
        var socket = new BoundedSocket(limit);
        try {
            socket.connect(address, limit.millis());
            return socket;
        } catch (IOException refused) {
            socket.close();
            throw refused;
        }
    }
}
