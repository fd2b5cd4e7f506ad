package safekit.node.module.arbiter;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Common;
import safekit.api.catalog.LockOperations;
import safekit.api.cluster.LockReply;
import safekit.core.ha.protection.LockAnswer;
import safekit.core.ha.protection.LockRequest;
import safekit.core.protocol.bytes.Refusal.Reason;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.local.LinkConnection;

/**
 * The connection to an arbiter node on one lan. It replaces a connection that does not answer in
 * time instead of waiting for TCP, whose backoff would outlast a partition.
 */
public final class NodeTransport implements Transport {
    private final ArbiterRoute route;
    private final String module;
    private final String pair;
    private final Duration attempt;
    private @Nullable LinkConnection connection;
    private String where = "";

    /**
     * @param timeout the arbiter timeout
     */
    public NodeTransport(ArbiterRoute route, String module, String pair, Duration timeout) {
        this.route = route;
        this.module = module;
        this.pair = pair;
        attempt = ArbiterClient.attempt(timeout);
    }

    @Override
    public LockAnswer exchange(LockRequest request) throws IOException {
        try {
            if (connection == null) {
                where = "";
                ArbiterRoute.Endpoint endpoint = route.find();
                InetSocketAddress address = endpoint.address();
                where = address.getHostString() + ", TCP port " + address.getPort() + ": ";
                connection = LinkConnection.to(address, endpoint.key(), attempt, attempt);
                connection.setReadTimeout(attempt);
            }
            return ask(connection, message(request));
        } catch (IOException e) {
            close();
            throw new IOException(where + ArbiterClient.describe(e), e);
        } catch (Refused refused) {
            throw new IOException(
                    refused.reason() == Reason.WRONG_KEY
                            ? "it has another cluster key: run safekit cluster state"
                            : where + refused.refusal().sentence(),
                    refused);
        }
    }

    private Request message(LockRequest request) {
        List<String> words =
                LockOperations.LOCK
                        .arguments()
                        .with(Common.MODULE, module)
                        .with(LockOperations.PAIR, pair)
                        .with(LockOperations.POSITION, Integer.toString(request.node()))
                        .with(LockOperations.TYPE, request.type().name())
                        .with(LockOperations.NUMBER, request.number())
                        .with(LockOperations.EPOCH, request.epoch())
                        .with(LockOperations.STEPS, request.steps().own())
                        .with(LockOperations.PEER_STEPS, request.steps().peer())
                        .with(LockOperations.VERIFIED, request.steps().verified())
                        .words();
        return Request.of("root", words.toArray(String[]::new));
    }

    private static LockAnswer ask(LinkConnection connection, Request request) throws IOException {
        var out = new StringBuilder();
        var errors = new StringBuilder();
        int code =
                connection.ask(
                        request, part -> (part.stream() == 1 ? out : errors).append(part.text()));
        if (code != 0) {
            throw new IOException(errors.toString().strip().replaceFirst("^Error: ", ""));
        }
        LockAnswer answer = LockReply.parse(out.toString());
        if (answer == null) {
            throw new IOException("its answer is not understood: " + out.toString().strip());
        }
        return answer;
    }

    @Override
    public void close() throws IOException {
        LinkConnection open = connection;
        connection = null;
        if (open != null) {
            open.close();
        }
    }
}
