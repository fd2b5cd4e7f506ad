package safekit.node.admin.web.gateway;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.Result;
import safekit.api.web.Envelope;
import safekit.core.protocol.local.LocalMessage;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.platform.operation.Json;
import safekit.node.local.Answer;
import safekit.node.local.CommandGuard;
import safekit.node.local.MessageChannel;

/** One request and its answer. Other threads can end it. */
final class Exchange {
    private static final System.Logger LOG = System.getLogger(Exchange.class.getName());
    private static final String UNKNOWN_ADDRESS = "unknown";
    private static final Pattern ADDRESS = Pattern.compile("\\[?([0-9a-fA-F:.]{2,45})(%.*)?]?");
    private static final int IPV6_NETWORK_BYTES = 8;

    /** Answers a request and returns its exit code. */
    interface Handler {
        int answer(Exchange exchange) throws IOException, CommandFailed, InterruptedException;
    }

    /** Fails if the credential of a stream is no longer valid. */
    interface Credential {
        void check() throws CommandFailed;
    }

    /** The sending half of a connection. */
    interface Sender extends MessageChannel {
        @Override
        default @Nullable LocalMessage receive() {
            return null;
        }

        @Override
        default void close() {}
    }

    private final Request request;
    private final Sender sender;
    private final Answer answer;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile @Nullable Credential credential;
    private volatile @Nullable CommandFailed revoked;
    private @Nullable Thread interruptible;

    Exchange(Request request, Sender sender) {
        this.request = request;
        this.sender = sender;
        this.answer = answerTo(sender);
    }

    private static Answer answerTo(Sender sender) {
        return new Answer(sender, () -> "safewebserver");
    }

    /** Runs the handler, and turns every way in which it can fail into a problem. */
    int run(Handler handler) {
        try {
            int code = handler.answer(this);
            CommandFailed why = revoked;
            return why == null ? code : fail(why);
        } catch (CommandFailed failed) {
            return fail(failed);
        } catch (IOException | InterruptedException e) {
            // The client may be a stranger, so the details go to the log only.
            LOG.log(System.Logger.Level.WARNING, "a web request failed: {0}", e);
            return fail(
                    new CommandFailed(Code.FAILED, "safeadmin cannot answer the request")
                            .advise("%s shows the cause", "journalctl -u safeadmin"));
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError bug) {
            return fail(CommandGuard.failure("of a web client", bug));
        }
    }

    Request request() {
        return request;
    }

    String operationName() {
        return request.arguments().isEmpty() ? "" : request.arguments().getFirst();
    }

    /** A value of the {@link Envelope}; null if it is absent or empty. */
    @Nullable String envelope(String key) {
        String value = request.environment().get(key);
        return value == null || value.isEmpty() ? null : value;
    }

    /** The client's IP address, for logs. */
    String address() {
        Matcher address = ADDRESS.matcher(String.valueOf(envelope(Envelope.ADDRESS)));
        return address.matches() ? address.group(1) : UNKNOWN_ADDRESS;
    }

    /** The address for throttling. One IPv6 client can use a whole /64 network. */
    String network() {
        try {
            InetAddress parsed = InetAddress.ofLiteral(address());
            return parsed instanceof Inet6Address
                    ? HexFormat.of().formatHex(parsed.getAddress(), 0, IPV6_NETWORK_BYTES)
                    : parsed.getHostAddress();
        } catch (IllegalArgumentException noAddress) {
            return UNKNOWN_ADDRESS;
        }
    }

    /** The answer, which is abandoned when the exchange ends. */
    Answer answer() {
        return answer;
    }

    /** An answer that is never abandoned, so that an action outlives its connection. */
    Answer unabandonable(Consumer<Output> copy) {
        return answerTo(message -> {
            if (message instanceof Output output) {
                copy.accept(output);
                answer.pass(output);
            }
        });
    }

    int reply(Result result) {
        answer.line(Json.write(result));
        return 0;
    }

    int fail(CommandFailed failed) {
        Answer last = answerTo(sender);
        last.error("Error: " + failed.sentence());
        if (request.arguments().contains("output=json") || operationName().startsWith("web ")) {
            last.line(Json.write(Map.of("problem", failed.problem())));
        }
        return failed.exitCode();
    }

    /** Tells the client that its stream is accepted. */
    void acceptStream() {
        answer.pass(new Output(2, new byte[0]));
    }

    void requireWhileRunning(Credential check) {
        credential = check;
    }

    void checkCredential() {
        Credential check = credential;
        if (check == null || revoked != null) {
            return;
        }
        try {
            check.check();
            return;
        } catch (CommandFailed invalid) {
            revoked = invalid;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "a credential cannot be checked", e);
            revoked = new CommandFailed(Code.FAILED, "the credential cannot be checked any more");
        }
        end();
    }

    /** Runs work that only waits and writes, and interrupts it when the exchange ends. */
    int interruptibly(IntSupplier work) {
        synchronized (this) {
            if (answer.isAbandoned()) {
                return 1;
            }
            interruptible = Thread.currentThread();
        }
        try {
            return work.getAsInt();
        } finally {
            synchronized (this) {
                interruptible = null;
                boolean _ = Thread.interrupted();
            }
        }
    }

    synchronized void end() {
        answer.abandon();
        ended.countDown();
        if (interruptible != null) {
            interruptible.interrupt();
        }
    }

    /** Returns whether the exchange has ended within this time. */
    boolean awaitEnd(Duration time) throws InterruptedException {
        return ended.await(time.toMillis(), TimeUnit.MILLISECONDS) || answer.isAbandoned();
    }
}
