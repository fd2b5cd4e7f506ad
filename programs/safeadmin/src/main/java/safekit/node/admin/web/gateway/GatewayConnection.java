package safekit.node.admin.web.gateway;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.protocol.local.BadLocalMessage;
import safekit.core.protocol.local.LocalCodec;
import safekit.core.protocol.local.LocalDecoder;
import safekit.core.protocol.local.LocalMessage;
import safekit.core.protocol.local.LocalMessage.Exit;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Interrupts;

/**
 * One connection of safewebserver. It answers one request at a time and reads at most one more
 * ahead, which is also how it notices that the client has gone.
 */
final class GatewayConnection {
    private static final System.Logger LOG = System.getLogger(GatewayConnection.class.getName());

    /** Only a few larger requests are in memory at the same time. */
    private static final int SMALL_REQUEST_BYTES = 16 << 10;

    private static final int MAX_ELEMENTS = 64;

    /** How long a message may take to arrive or to be read, and a request may wait for its turn. */
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration LARGE_REQUEST_WAIT = Duration.ofSeconds(2);

    /** What all connections have in common. */
    record Shared(Exchange.Handler handler, Executor workers, Semaphore largeRequests) {}

    private final SocketChannel channel;
    private final Shared shared;
    private final Semaphore turn = new Semaphore(1);
    private volatile @Nullable Exchange current;
    private volatile Deadline readDeadline = Deadline.never();
    private volatile Deadline writeDeadline = Deadline.never();

    GatewayConnection(SocketChannel channel, Shared shared) {
        this.channel = channel;
        this.shared = shared;
    }

    /** Returns when the connection is closed and its last request has ended. */
    void serve() {
        Interrupts.run(this::readRequests);
        close();
        turn.acquireUninterruptibly();
    }

    private void readRequests() throws InterruptedException {
        try {
            while (channel.isOpen()) {
                next();
            }
        } catch (IOException | BadLocalMessage e) {
            LOG.log(System.Logger.Level.DEBUG, "a web connection ended: {0}", e.getMessage());
        }
    }

    private void next() throws IOException, BadLocalMessage, InterruptedException {
        ByteBuffer header = read(LocalCodec.HEADER_BYTES);
        int length = header.getInt(LocalCodec.HEADER_BYTES - Integer.BYTES);
        var decoder = new LocalDecoder();
        decoder.add(header);
        if (decoder.next() != null) { // This also checks the version and the length.
            throw new IOException("a message without a body");
        }
        readDeadline = Deadline.after(STALL_TIMEOUT);
        if (length <= SMALL_REQUEST_BYTES) {
            receive(decoder, length, () -> {});
        } else if (shared.largeRequests()
                .tryAcquire(LARGE_REQUEST_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
            receive(decoder, length, shared.largeRequests()::release);
        } else {
            for (int left = length; left > 0; left -= SMALL_REQUEST_BYTES) {
                ByteBuffer _ = read(Math.min(left, SMALL_REQUEST_BYTES));
            }
            start(unread(), exchange -> exchange.fail(Admission.busy("large requests")), () -> {});
        }
    }

    /**
     * @param release is run once, when the request is no longer in memory
     */
    private void receive(LocalDecoder decoder, int length, Runnable release)
            throws IOException, BadLocalMessage, InterruptedException {
        boolean started = false;
        try {
            decoder.add(read(length));
            if (!(decoder.next() instanceof Request request)) {
                throw new IOException("a message that is not a request");
            }
            if (request.arguments().size() + request.environment().size() > MAX_ELEMENTS) {
                throw new IOException("a request with too many parameters");
            }
            start(new Exchange(request, this::send), shared.handler(), release);
            started = true;
        } finally {
            if (!started) {
                release.run();
            }
        }
    }

    private Exchange unread() {
        return new Exchange(Request.of("", "", "output=json"), this::send);
    }

    private void start(Exchange exchange, Exchange.Handler handler, Runnable release)
            throws IOException, InterruptedException {
        readDeadline = Deadline.never();
        if (!turn.tryAcquire(STALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IOException("a request before the answer to the previous one");
        }
        current = exchange;
        try {
            shared.workers().execute(() -> answer(exchange, handler, release));
        } catch (RejectedExecutionException | OutOfMemoryError noThread) {
            turn.release();
            throw new IOException("no thread can be started", noThread);
        }
    }

    private void answer(Exchange exchange, Exchange.Handler handler, Runnable release) {
        try {
            send(new Exit(exchange.run(handler) & 0xff));
        } catch (IOException e) {
            close();
        } finally {
            current = null;
            release.run();
            turn.release();
        }
    }

    /** Answers BUSY without reading anything. The few bytes fit into any socket buffer. */
    void turnAway() {
        var busy = new CommandFailed(Code.BUSY, "safeadmin has too many web connections");
        answer(unread(), exchange -> exchange.fail(busy.advise("try again later")), this::close);
    }

    private ByteBuffer read(int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (channel.read(bytes) < 0) {
                throw new EOFException("closed by safewebserver");
            }
        }
        return bytes.flip();
    }

    private synchronized void send(LocalMessage message) throws IOException {
        writeDeadline = Deadline.after(STALL_TIMEOUT);
        try {
            ByteBuffer bytes = LocalCodec.encode(message);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        } catch (BadLocalMessage e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            writeDeadline = Deadline.never();
        }
    }

    /** Closes a stalled connection, and ends a stream whose credential is no longer valid. */
    void check() {
        Exchange exchange = current;
        if (readDeadline.hasPassed() || writeDeadline.hasPassed()) {
            close();
        } else if (exchange != null) {
            exchange.checkCredential();
        }
    }

    void close() {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "closing a web connection failed: {0}",
                    e.getMessage());
        }
        Exchange exchange = current;
        if (exchange != null) {
            exchange.end();
        }
    }
}
