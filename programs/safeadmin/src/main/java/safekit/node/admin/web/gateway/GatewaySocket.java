package safekit.node.admin.web.gateway;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.FileTree;
import safekit.linux.file.SpaceReserve;
import safekit.node.local.SocketGroup;

/** Accepts a bounded number of connections, and closes those that stall. */
final class GatewaySocket implements AutoCloseable {
    static final int MAX_CONNECTIONS = 400;

    private static final System.Logger LOG = System.getLogger(GatewaySocket.class.getName());
    private static final String GROUP = "safekit-web";
    private static final int MAX_LARGE_REQUESTS = 3;
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration PAUSE_WHEN_FULL = Duration.ofMillis(5);

    private final Path socket;
    private final ServerSocketChannel listener;
    private final GatewayConnection.Shared shared;
    private final Set<GatewayConnection> connections = ConcurrentHashMap.newKeySet();

    /** Each connection has a thread that reads, and another while it is answered. */
    private final ExecutorService workers = Threads.pool("web request");

    private final PeriodicTask checks =
            new PeriodicTask(
                    "check web",
                    CHECK_INTERVAL,
                    () -> connections.forEach(GatewayConnection::check));

    private GatewaySocket(Path socket, ServerSocketChannel listener, Exchange.Handler handler) {
        this.socket = socket;
        this.listener = listener;
        this.shared =
                new GatewayConnection.Shared(handler, workers, new Semaphore(MAX_LARGE_REQUESTS));
    }

    /** Listens for root and the group safekit-web. */
    static GatewaySocket open(Path socket, Exchange.Handler handler) throws IOException {
        Path directory = FileTree.parent(socket);
        Files.createDirectories(directory);
        // Whoever can write to the directory could replace the socket with a link to any file.
        if (Files.isSymbolicLink(directory)) {
            throw new IOException(directory + " is a symbolic link");
        }
        Files.setOwner(directory, Files.getOwner(FileTree.parent(directory)));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        Files.deleteIfExists(socket);
        ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            var address = UnixDomainSocketAddress.of(socket);
            SpaceReserve.write(socket, () -> listener.bind(address, MAX_CONNECTIONS));
            SocketGroup.maintain(socket, GROUP, listener::isOpen);
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        var server = new GatewaySocket(socket, listener, handler);
        Threads.start("accept web", server::accept);
        server.checks.startAfter(CHECK_INTERVAL);
        return server;
    }

    private void accept() {
        while (listener.isOpen()) {
            try {
                begin(listener.accept());
            } catch (IOException e) {
                if (listener.isOpen()) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "a web connection was not accepted: {0}",
                            e);
                    Poll.pause(CHECK_INTERVAL);
                }
            }
        }
        connections.forEach(GatewayConnection::close);
    }

    private void begin(SocketChannel channel) {
        var connection = new GatewayConnection(channel, shared);
        if (connections.size() >= MAX_CONNECTIONS) {
            connection.turnAway();
            Poll.pause(PAUSE_WHEN_FULL);
            return;
        }
        connections.add(connection);
        try {
            workers.execute(() -> {
                connection.serve();
                connections.remove(connection);
            });
        } catch (RejectedExecutionException | OutOfMemoryError noThread) {
            connections.remove(connection);
            connection.turnAway();
        }
    }

    /** Closes all connections. Actions that have begun continue. */
    @Override
    public void close() throws IOException {
        listener.close();
        checks.close();
        workers.shutdown();
        connections.forEach(GatewayConnection::close);
        Files.deleteIfExists(socket);
    }
}
