package safekit.node.module.arbiter;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.cluster.LockReply;
import safekit.core.bytes.Refusal.Reason;
import safekit.core.bytes.Refused;
import safekit.core.local.LocalMessage.Request;
import safekit.core.local.Refusal;
import safekit.core.protection.LockAnswer;
import safekit.node.local.LinkConnection;

/**
 * A thread with the connection to the arbiter on one lan. It replaces a connection that does not
 * answer in time instead of waiting for TCP, whose backoff would outlast a partition.
 */
final class ArbiterPath {
    private final ArbiterRoute route;
    private final Duration attempt;
    private final Consumer<LockAnswer> answers;
    private final BiConsumer<ArbiterPath, String> failures;
    private final Thread thread = Thread.ofPlatform().name("arbiter").daemon().unstarted(this::run);

    /** The newest request, until it is answered. */
    private final AtomicReference<@Nullable Request> pending = new AtomicReference<>();

    private volatile boolean closed;

    /**
     * @param attempt the timeout for connecting, for the handshake, and for each answer
     */
    ArbiterPath(
            ArbiterRoute route,
            Duration attempt,
            Consumer<LockAnswer> answers,
            BiConsumer<ArbiterPath, String> failures) {
        this.route = route;
        this.attempt = attempt;
        this.answers = answers;
        this.failures = failures;
    }

    void start() {
        thread.start();
    }

    void send(Request request) {
        pending.set(request);
        LockSupport.unpark(thread);
    }

    void close() {
        closed = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        while (next() != null) {
            long retryAt = System.nanoTime() + attempt.toNanos() / 2;
            try {
                connect(route.find());
            } catch (IOException e) {
                failures.accept(this, describe(e));
            }
            while (!closed && System.nanoTime() - retryAt < 0) {
                LockSupport.parkNanos(retryAt - System.nanoTime());
            }
        }
    }

    /** Waits for a request; null when the path is closed. */
    private @Nullable Request next() {
        while (!closed && pending.get() == null) {
            LockSupport.park();
        }
        return closed ? null : pending.get();
    }

    /** Sends requests on a new connection until that fails or the path is closed. */
    private void connect(ArbiterRoute.Endpoint endpoint) {
        InetSocketAddress address = endpoint.address();
        String where = address.getHostString() + ", TCP port " + address.getPort() + ": ";
        try (LinkConnection connection =
                LinkConnection.to(address, endpoint.key(), attempt, attempt)) {
            connection.setReadTimeout(attempt);
            for (Request request = next(); request != null; request = next()) {
                LockAnswer answer = ask(connection, request);
                pending.compareAndSet(request, null);
                answers.accept(answer);
            }
        } catch (IOException e) {
            failures.accept(this, where + describe(e));
        } catch (Refused refused) {
            failures.accept(
                    this,
                    refused.reason() == Reason.WRONG_KEY
                            ? "it has another cluster key: run safekit cluster state"
                            : where + refused.refusal().sentence());
        }
    }

    private static LockAnswer ask(LinkConnection connection, Request request) throws IOException {
        var out = new StringBuilder();
        var errors = new StringBuilder();
        int code =
                connection.ask(
                        request, part -> (part.stream() == 1 ? out : errors).append(part.text()));
        if (code != 0) {
            String reason = errors.toString().strip().replaceFirst("^Error: ", "");
            throw new IOException(
                    Refusal.UNKNOWN_OPERATION.isIn(reason)
                            ? "its release of SafeKit cannot be an arbiter: upgrade it"
                            : reason);
        }
        LockAnswer answer = LockReply.parse(out.toString());
        if (answer == null) {
            throw new IOException("its answer is not understood: " + out.toString().strip());
        }
        return answer;
    }

    private static String describe(IOException e) {
        String message = e.getMessage();
        return message == null ? e.toString() : message;
    }
}
