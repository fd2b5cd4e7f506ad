package safekit.node.local;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.FileTree;
import safekit.linux.file.SpaceReserve;

/**
 * Answers requests on a Unix socket. Each connection has its own thread, which answers its requests
 * one after the other.
 */
public final class LocalServer implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LocalServer.class.getName());

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

    private final Path socket;
    private final ServerSocketChannel listener;
    private final Answer.Handler handler;

    private LocalServer(Path socket, ServerSocketChannel listener, Answer.Handler handler) {
        this.socket = socket;
        this.listener = listener;
        this.handler = handler;
        Threads.start("accept " + socket.getFileName(), this::accept);
    }

    /**
     * Listens for root and, when it exists, the group safekit. Refuses when somebody else answers
     * on this path.
     */
    public static LocalServer open(Path socket, Answer.Handler handler) throws IOException {
        return open(socket, "safekit", handler);
    }

    /** Like {@link #open(Path, Answer.Handler)}, for another group. */
    public static LocalServer open(Path socket, String group, Answer.Handler handler)
            throws IOException {
        if (Files.exists(socket) && answers(socket)) {
            throw new IOException("another process already listens on " + socket);
        }
        Files.createDirectories(FileTree.parent(socket));
        ServerSocketChannel listener = listen(socket);
        SocketGroup.maintain(socket, group, listener::isOpen);
        return new LocalServer(socket, listener, handler);
    }

    /** Listens for root only, in place of whoever listened on this path before. */
    public static LocalServer openForRoot(Path socket, Answer.Handler handler) throws IOException {
        ServerSocketChannel listener = listen(socket);
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-------"));
        return new LocalServer(socket, listener, handler);
    }

    private static ServerSocketChannel listen(Path socket) throws IOException {
        Files.deleteIfExists(socket);
        ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        SpaceReserve.write(socket, () -> listener.bind(UnixDomainSocketAddress.of(socket)));
        return listener;
    }

    private static boolean answers(Path socket) {
        try (var _ = LocalConnection.to(socket)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void accept() {
        while (true) {
            try {
                begin(listener.accept());
            } catch (IOException e) {
                if (!listener.isOpen()) {
                    return;
                }
                LOG.log(System.Logger.Level.WARNING, "a connection was not accepted: {0}", e);
                // No file descriptor is free, for example: the connection waits.
                Poll.pause(RETRY_INTERVAL);
            }
        }
    }

    /**
     * Serves the caller on a new thread. Turns it away when the system has no thread left, so that
     * later ones are served.
     */
    private void begin(SocketChannel channel) throws IOException {
        try {
            Threads.start("serve " + socket.getFileName(), () -> serve(channel));
        } catch (OutOfMemoryError noThread) {
            channel.close();
            throw new IOException("no thread can be started", noThread);
        }
    }

    private void serve(SocketChannel channel) throws InterruptedException {
        try (LocalConnection connection = new LocalConnection(channel)) {
            Answer answer = new Answer(connection, connection::user);
            RequestLoop.run(
                    "" + socket.getFileName(), connection, answer, handler, this::isReplaced);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a connection ended: {0}", e.getMessage());
        }
    }

    /**
     * Whether another server listens here now: callers must connect again and communicate with
     * that.
     */
    private boolean isReplaced() {
        return !listener.isOpen() && Files.exists(socket);
    }

    /** Accepts no more connections. Open ones are answered until another server listens here. */
    @Override
    public void close() throws IOException {
        listener.close();
        Files.deleteIfExists(socket);
    }
}
