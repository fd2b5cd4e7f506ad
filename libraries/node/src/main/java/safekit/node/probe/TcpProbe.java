package safekit.node.probe;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import safekit.core.config.module.checker.Checker;
import safekit.linux.client.EachAddress;
import safekit.linux.concurrent.Deadline;

/** Checks whether a TCP connection can be opened. */
record TcpProbe(Checker.Target to, Host host) implements Probe {

    TcpProbe(Checker.Target to) {
        this(to, new Host(to.address()));
    }

    /** How much time of a test the look-up of the name may take; the rest is for the connection. */
    static Duration forName(Checker.Target to) {
        return to.timeout().dividedBy(2);
    }

    /** The remaining time as a socket timeout, which is at least 1 ms. */
    static int timeoutMillis(Deadline deadline) throws SocketTimeoutException {
        long left = Math.ceilDiv(deadline.remainingNanos(), 1_000_000L);
        if (left == 0) {
            throw new SocketTimeoutException("no answer in time");
        }
        return (int) Math.min(left, Integer.MAX_VALUE);
    }

    @Override
    public Answer ask() throws IOException {
        try (Socket _ = open(Deadline.after(to.timeout()))) {
            return UP;
        }
    }

    /** Connects within the limit. Reads fail after the same limit. The caller closes it. */
    Socket open(Deadline limit) throws IOException {
        return open(to.port(), limit);
    }

    Socket open(int port, Deadline limit) throws IOException {
        List<InetAddress> addresses = host.addresses(forName(to));
        return EachAddress.connect(
                addresses,
                Duration.ofMillis(timeoutMillis(limit)),
                (address, millis) -> {
                    var socket = new BoundedSocket(limit);
                    try {
                        socket.create();
                        socket.connect(
                                new InetSocketAddress(address, port),
                                Math.min(millis, timeoutMillis(limit)));
                        return socket;
                    } catch (IOException refused) {
                        socket.close();
                        throw refused;
                    }
                });
    }

    /**
     * A socket whose reads fail when its time is over, also when the other end answers very slowly.
     */
    private static final class BoundedSocket extends Socket {
        private final Deadline limit;

        BoundedSocket(Deadline limit) {
            this.limit = limit;
        }

        /** Otherwise a lack of descriptors would look like a refused connection. */
        void create() throws CannotAsk {
            try {
                setSoTimeout(0);
            } catch (SocketException exhausted) {
                throw new CannotAsk(exhausted);
            }
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read() throws IOException {
                    setSoTimeout(timeoutMillis(limit));
                    return super.read();
                }

                @Override
                public int read(byte[] to, int offset, int length) throws IOException {
                    setSoTimeout(timeoutMillis(limit));
                    return super.read(to, offset, length);
                }
            };
        }
    }
}
