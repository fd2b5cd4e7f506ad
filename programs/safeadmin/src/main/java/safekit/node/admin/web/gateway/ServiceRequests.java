package safekit.node.admin.web.gateway;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.web.Envelope;
import safekit.api.web.GatewayOperations;
import safekit.api.web.WebSettings;

/** The requests that safewebserver makes for itself. Thread-safe. */
final class ServiceRequests {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration LONG_WAIT = Duration.ofHours(1);
    private static final Admission.Limit STREAMS = new Admission.Limit("service", 8, 0);
    private static final int MAX_PORT = 65_535;

    private final WebGateway.Service service;
    private final Admission admission;
    private final AtomicLong changes = new AtomicLong();

    ServiceRequests(WebGateway.Service service, Admission admission) {
        this.service = service;
        this.admission = admission;
    }

    void settingsChanged() {
        changes.incrementAndGet();
    }

    int settings(Exchange exchange) throws CommandFailed, InterruptedException {
        try (var _ = enter(exchange)) {
            exchange.acceptStream();
            long seen = -1;
            WebSettings sent = null;
            do {
                long now = changes.get();
                if (now != seen) {
                    seen = now;
                    WebSettings current = service.settings().get();
                    if (!current.equals(sent)) {
                        int _ = exchange.reply(current);
                        sent = current;
                    }
                }
            } while (!exchange.awaitEnd(POLL_INTERVAL));
            return 0;
        }
    }

    int listening(Exchange exchange, Arguments<?> arguments)
            throws IOException, CommandFailed, InterruptedException {
        int port = arguments.get(GatewayOperations.PORT);
        if (port > MAX_PORT) {
            throw CommandFailed.invalid(port + " is not a port");
        }
        String token = arguments.find(GatewayOperations.RELAY_TOKEN);
        String failure = arguments.find(GatewayOperations.FAILURE);
        try (var _ = enter(exchange);
                var _ = service.presence().announce(port, token, failure)) {
            exchange.acceptStream();
            boolean ended = false;
            while (!ended) {
                ended = exchange.awaitEnd(LONG_WAIT);
            }
            return 0;
        }
    }

    /** The settings contain the TLS key, so they are never given to a client's request. */
    private Admission.Place enter(Exchange exchange) throws CommandFailed, InterruptedException {
        if (exchange.envelope(Envelope.ADDRESS) != null) {
            throw new CommandFailed(
                    Code.FORBIDDEN,
                    exchange.operationName() + " is not available to network clients");
        }
        return admission.enter(STREAMS);
    }
}
