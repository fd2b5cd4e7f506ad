package safekit.replication.stream;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Mismatch;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.Lane;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;
import safekit.replication.settings.ReplicationSettings;
import safekit.replication.settings.Report;

/**
 * Listens on the replication port, and connects to the peer's. A connection is closed if its
 * handshake times out, or if too many handshakes are in progress. Refused connections are counted,
 * and logged at most once a minute.
 */
public final class Endpoint {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long HANDSHAKE_SECONDS = 5;
    private static final int KEEPALIVE_SECONDS = 30;
    private static final int MAX_HANDSHAKES = 200;
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ScheduledExecutorService timer;
    private final Traffic traffic;
    private final Report report;
    private final WaitingConnections waiting = new WaitingConnections();
    private final Semaphore handshakes = new Semaphore(MAX_HANDSHAKES);
    private final AtomicLong nextRefusalLogAt = new AtomicLong(System.nanoTime());
    private final AtomicLong nextKeyLogAt = new AtomicLong(System.nanoTime());
    private volatile HandshakeSeals seals;
    private ServerSocketChannel server;
    private @Nullable Thread accepting;

    public Endpoint(
            ReplicationSettings settings,
            ScheduledExecutorService timer,
            Traffic traffic,
            Report report)
            throws IOException {
        seals = new HandshakeSeals(settings);
        this.timer = timer;
        this.traffic = traffic;
        this.report = report;
        server = listen(settings);
    }

    private static ServerSocketChannel listen(ReplicationSettings settings) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open();
        try {
            server.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            return server.bind(settings.listen());
        } catch (IOException failed) {
            server.close();
            throw failed;
        }
    }

    /**
     * Switches to these settings, and listens at their address. If that fails, nothing changes.
     *
     * @return whether an address has changed
     */
    boolean move(ReplicationSettings next, Consumer<Handshake> accepted) throws IOException {
        ReplicationSettings before = seals.settings();
        boolean here = next.listen().equals(before.listen());
        if (!here) {
            ServerSocketChannel fresh = listen(next);
            close();
            server = fresh;
            accept(accepted);
        }
        seals = seals.withSettings(next);
        return !here || !next.peer().equals(before.peer());
    }

    /** Accepts connections until {@link #close}. Each handshake runs on its own thread. */
    public void accept(Consumer<Handshake> accepted) {
        ServerSocketChannel from = server;
        accepting = Threads.start("replication accepts", () -> loop(from, accepted));
    }

    private void loop(ServerSocketChannel from, Consumer<Handshake> accepted) {
        while (from.isOpen()) {
            try {
                SocketChannel socket = from.accept();
                if (handshakes.tryAcquire()) {
                    Threads.start("replication greets", () -> answer(socket, accepted));
                } else {
                    refuse(socket, "too many at once");
                }
            } catch (ClosedChannelException closed) {
                return;
            } catch (IOException failed) {
                report.note("a connection was not accepted: " + failed.getMessage());
                // No descriptor is free, for instance.
                java.util.concurrent.locks.LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private void answer(SocketChannel socket, Consumer<Handshake> accepted) {
        ScheduledFuture<?> deadline = deadline(socket);
        try {
            setOptions(socket);
            Handshake handshake = Handshake.answer(socket, seals);
            waiting.add(handshake, deadline).ifPresent(accepted);
        } catch (Refused refused) {
            deadline.cancel(false);
            reportWrongKey(refused);
            refuse(socket, Mismatch.withKeyAdvice(refused.refusal()));
        } catch (IOException broken) {
            deadline.cancel(false);
            refuse(socket, describe(broken));
        } finally {
            handshakes.release();
        }
    }

    private void refuse(SocketChannel socket, String why) {
        traffic.refused();
        close(socket);
        if (due(nextRefusalLogAt)) {
            report.note("a connection was refused: " + why);
        }
    }

    private void reportWrongKey(Exception why) {
        if (Handshake.isWrongKey(why) && due(nextKeyLogAt)) {
            report.otherKey();
        }
    }

    private static boolean due(AtomicLong at) {
        long due = at.get();
        long now = System.nanoTime();
        return now - due >= 0 && at.compareAndSet(due, now + LOG_INTERVAL_NANOS);
    }

    /**
     * Connects to the peer, with one thread for each connection. Exactly one of {@code connected}
     * and {@code failed} is called at the end.
     *
     * @return a handle to abandon the attempt
     */
    public ConnectAttempt call(Consumer<Handshake> connected, Consumer<String> failed) {
        var call = new ConnectAttempt(connected, failed, report::note);
        long stream = Handshake.random();
        int connections = seals.settings().connections();
        for (int place = 0; place < connections; place++) {
            var lane = new Lane(stream, place, connections);
            Threads.start("replication calls", () -> connect(call, lane));
        }
        return call;
    }

    private void connect(ConnectAttempt call, Lane lane) {
        try {
            SocketChannel socket = call.open();
            HandshakeSeals by = seals;
            ScheduledFuture<?> deadline = deadline(socket);
            setOptions(socket);
            // The kernel might choose another address of the network, which may be removed.
            socket.bind(new InetSocketAddress(by.settings().listen().getAddress(), 0));
            socket.connect(by.settings().peer());
            call.handshakeDone(Handshake.call(socket, by, lane), deadline);
        } catch (Refused | IOException refused) {
            reportWrongKey(refused);
            call.fail(describe(refused));
        }
    }

    /**
     * Describes a failure. A socket that {@link #deadline} has closed throws an exception without a
     * message.
     */
    private static String describe(Exception failed) {
        return failed instanceof AsynchronousCloseException
                ? "no greeting within %d seconds".formatted(HANDSHAKE_SECONDS)
                : "" + failed.getMessage();
    }

    /**
     * Sets the socket options. The buffer sizes are left to the kernel, whose autotuning exceeds
     * what a program may request.
     */
    private void setOptions(SocketChannel socket) throws IOException {
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        // One of several connections may be idle for so long that a firewall drops it.
        socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_SECONDS);
    }

    private ScheduledFuture<?> deadline(SocketChannel socket) {
        return timer.schedule(() -> close(socket), HANDSHAKE_SECONDS, TimeUnit.SECONDS);
    }

    private void close(SocketChannel socket) {
        try {
            socket.close();
        } catch (IOException failed) {
            report.note("a connection was not closed: " + failed.getMessage());
        }
    }

    /** Stops listening. The port is free when this returns. */
    public void close() {
        try {
            server.close();
            Thread thread = accepting;
            if (thread != null) {
                Interrupts.run(() -> thread.join(Duration.ofSeconds(1)));
            }
        } catch (IOException failed) {
            report.note("the replication port was not closed: " + failed.getMessage());
        }
    }
}
