package safekit.node.admin.platform.link;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import safekit.api.Operation.Trait;
import safekit.api.catalog.Catalog;
import safekit.core.config.IpAddress;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.core.protocol.wire.ClusterKey;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.node.local.Answer;
import safekit.node.local.LinkConnection;
import safekit.node.local.RequestLoop;
import safekit.node.socket.HostNames;

/**
 * Answers the daemons of the other nodes, on the port of the cluster. It accepts only callers that
 * have one of its keys, and the key decides which handler they get.
 */
public final class LinkServer implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LinkServer.class.getName());

    /** So many callers may be waiting to authenticate. */
    private static final int MAX_PENDING = 64;

    /**
     * So many authenticated callers are served at the same time; others are turned away. That is 64
     * for commands, plus the event stream of each node of the largest cluster.
     */
    private static final int MAX_SERVED = 128;

    private static final String DEADLINE = "deadline=";
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CLOSE_CHECK = Duration.ofMillis(20);

    private final InetSocketAddress address;
    private final SequencedMap<ClusterKey, Answer.Handler> handlers;
    private final Semaphore free = new Semaphore(MAX_SERVED);
    private final PendingCallers pending = new PendingCallers(MAX_PENDING);
    private final Set<IpAddress> callers = ConcurrentHashMap.newKeySet();
    private final Duration toAuthenticate;
    private volatile boolean closed;
    private final ServerSocketChannel listener;
    private final Thread accepting;

    /** Begins to listen. While the port is taken, it tries again each second. */
    public LinkServer(int port, ClusterKey key, Answer.Handler handler) throws IOException {
        this(port, new LinkedHashMap<>(Map.of(key, handler)));
    }

    LinkServer(int port, SequencedMap<ClusterKey, Answer.Handler> handlers) throws IOException {
        this(port, handlers, LinkConnection.PATIENCE);
    }

    LinkServer(int port, SequencedMap<ClusterKey, Answer.Handler> handlers, Duration toAuthenticate)
            throws IOException {
        this.toAuthenticate = toAuthenticate;
        this.address = new InetSocketAddress(port);
        this.handlers = handlers;
        listener = ServerSocketChannel.open();
        accepting = Threads.start("accept nodes", this::listen);
    }

    private void listen() {
        boolean logged = false;
        while (!closed) {
            try {
                if (listener.getLocalAddress() == null) {
                    listener.bind(address);
                }
                begin(listener.accept());
            } catch (AsynchronousCloseException e) {
                return;
            } catch (IOException e) {
                if (!logged && !closed) {
                    LOG.log(
                            System.Logger.Level.ERROR,
                            "other nodes cannot send commands here: TCP port {0}: {1}",
                            Integer.toString(address.getPort()),
                            e.getMessage());
                    logged = true;
                }
                Poll.until(RETRY_INTERVAL, CLOSE_CHECK, () -> closed);
            }
        }
    }

    private void begin(SocketChannel socket) throws IOException {
        pending.add(socket);
        try {
            Threads.start("serve a node", () -> serve(socket));
        } catch (OutOfMemoryError noThread) {
            boolean _ = pending.remove(socket);
            socket.close();
            throw new IOException("no thread can be started", noThread);
        }
    }

    /** The same request, but it is not carried out when it comes so long after its connection. */
    static Request within(Duration deadline, Request request) {
        var words = new ArrayList<>(request.arguments());
        words.add(DEADLINE + deadline.toMillis());
        return new Request(request.user(), request.directory(), request.environment(), words);
    }

    /**
     * Carries the request out unless its deadline has passed: a node that stood still must not act
     * on an order that its caller has given up.
     */
    private static int answerInTime(
            Answer.Handler handler, Request request, long connected, Answer answer)
            throws IOException {
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - connected);
        var words = new ArrayList<String>();
        for (String word : request.arguments()) {
            if (!word.matches(DEADLINE + "[0-9]{1,18}")) {
                words.add(word);
            } else if (millis >= Long.parseLong(word.substring(DEADLINE.length()))) {
                answer.error("Error: the command arrived too late and was not run: try again");
                return 1;
            }
        }
        return handler.answer(
                new Request(request.user(), request.directory(), request.environment(), words),
                answer);
    }

    private void serve(SocketChannel socket) throws InterruptedException {
        long connected = System.nanoTime();
        try (socket;
                LinkConnection connection =
                        LinkConnection.answer(
                                socket, List.copyOf(handlers.keySet()), toAuthenticate)) {
            if (socket.getRemoteAddress() instanceof InetSocketAddress caller) {
                callers.add(HostNames.literal(caller.getAddress()));
            }
            if (pending.remove(socket) && free.tryAcquire()) {
                var counted = new AtomicBoolean(true);
                try {
                    answerRequests(connection, connected, () -> uncount(counted));
                } finally {
                    uncount(counted);
                }
            }
        } catch (IOException | Refused e) {
            LOG.log(System.Logger.Level.DEBUG, "a connection ended: {0}", e.getMessage());
        } finally {
            boolean _ = pending.remove(socket);
        }
    }

    private void uncount(AtomicBoolean counted) {
        if (counted.getAndSet(false)) {
            free.release();
        }
    }

    /**
     * @param uncount exempts the connection from {@link #MAX_SERVED}. The clients of an arbiter
     *     stay connected, and any number of them must leave room for commands
     */
    private void answerRequests(LinkConnection connection, long connected, Runnable uncount)
            throws IOException, InterruptedException {
        var user = new AtomicReference<>("");
        Answer.Handler handler = Objects.requireNonNull(handlers.get(connection.key()));
        RequestLoop.run(
                "a node",
                connection,
                new Answer(connection, user::get),
                (request, answer) -> {
                    user.set(request.user()); // Permission checks use the remote user's identity.
                    if (!request.arguments().isEmpty()
                            && Catalog.is(request.arguments().getFirst(), Trait.STAYS_CONNECTED)) {
                        uncount.run();
                    }
                    return answerInTime(handler, request, connected, answer);
                },
                () -> closed);
    }

    /** The source addresses of the authenticated callers so far. */
    Set<IpAddress> callers() {
        return Set.copyOf(callers);
    }

    /** The port on which this server listens; -1 before it does. */
    public int port() {
        return listener.socket().getLocalPort();
    }

    /** Accepts no more connections. Answers that have begun are finished. */
    @Override
    public void close() {
        closed = true;
        try {
            listener.close();
            Interrupts.run(accepting::join); // Until then the kernel may still accept a caller.
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cannot close the port for other nodes: {0}",
                    e.getMessage());
        }
    }
}
