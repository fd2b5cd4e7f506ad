package safekit.linux.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;

/**
 * Sends small HTTP requests to one server over a connection that stays open. A failed request
 * closes it, and the next one tries the server's next address. Only the first lookup of the name is
 * waited for, so a name server that fails later delays nothing. Not thread-safe.
 */
public final class KeptConnection implements AutoCloseable {
    static {
        HttpCaller.allowHostHeader();
    }

    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final Duration LOOKUP_INTERVAL = Duration.ofMinutes(1);

    private final URI server;
    private final @Nullable URI proxy;
    private final Duration timeout;
    private final String host;
    private volatile List<InetAddress> addresses = List.of();
    private @Nullable Future<?> lookup;
    private Deadline nextLookup = Deadline.never();
    private int failures;
    private @Nullable Open open;

    private record Open(HttpClient client, InetAddress address) {}

    /**
     * @param timeout for a request with its whole response; doubled on a new connection
     */
    public KeptConnection(URI server, @Nullable URI proxy, Duration timeout) {
        this.server = server;
        this.proxy = proxy;
        this.timeout = timeout;
        host = (proxy == null ? server : proxy).getHost();
    }

    /** Whether every address of the server has failed at least once. */
    public boolean hasTriedAllAddresses() {
        return failures >= addresses.size();
    }

    public HttpResponse<byte[]> send(HttpRequest request) throws IOException {
        Duration limit = open == null ? timeout.multipliedBy(2) : timeout;

        var body =
                HttpResponse.BodyHandlers.limiting(
                        HttpResponse.BodyHandlers.ofByteArray(), MAX_BODY_BYTES);
        try {
            lookUp();
            if (open == null) {
                open = connect();
            }
            HttpRequest routed = proxy == null ? HttpCaller.to(open.address(), request) : request;
            HttpResponse<byte[]> response = await(open.client().sendAsync(routed, body), limit);
            if (response.statusCode() >= 500) {
                leaveAddress();
            }
            return response;
        } catch (IOException e) {
            leaveAddress();
            throw e;
        }
    }

    private void leaveAddress() {
        failures++;
        close();
    }

    /** The addresses of a cloud service change, so they are refreshed before they are needed. */
    private void lookUp() throws IOException {
        if (lookup == null || (lookup.isDone() && (open == null || nextLookup.hasPassed()))) {
            nextLookup = Deadline.after(LOOKUP_INTERVAL);
            lookup =
                    Threads.call(
                            "lookup", () -> addresses = List.of(InetAddress.getAllByName(host)));
        }
        if (addresses.isEmpty()) {
            var _ = await(lookup, timeout.multipliedBy(2));
        }
    }

    private Open connect() throws IOException {
        List<InetAddress> known = addresses;
        InetAddress address = known.get(Math.floorMod(failures, known.size()));
        HttpClient.Builder builder =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY);
        if (proxy != null) {
            int port = proxy.getPort() < 0 ? 80 : proxy.getPort();
            builder.proxy(ProxySelector.of(new InetSocketAddress(address, port)));
        }
        if (server.getScheme().equals("https")) {
            SSLContext tls = systemTrust();
            builder.sslContext(tls);
            if (proxy == null && !host.matches("[0-9.]+|\\[.*")) {
                NamedServer.configure(builder, tls, host);
            }
        }
        return new Open(builder.build(), address);
    }

    private static SSLContext systemTrust() throws IOException {
        try {
            return TlsTrust.context(TlsTrust.systemCas());
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "the system's CA certificates cannot be loaded: " + e.getMessage(), e);
        }
    }

    private static <T> T await(Future<T> result, Duration limit) throws IOException {
        try {
            return Deadline.after(limit).await(result);
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + limit.toMillis() + " ms", e);
        } catch (ExecutionException e) {
            throw new IOException(
                    switch (Objects.requireNonNull(e.getCause())) {
                        case ConnectException _ ->
                                "the connection was refused, or there is no route";
                        case UnknownHostException unknown ->
                                "the name cannot be resolved (" + unknown.getMessage() + ")";
                        case SSLException tls ->
                                "TLS failed; check this node's clock, and that the system trusts the server's CA ("
                                        + tls.getMessage()
                                        + ")";
                        case Throwable other ->
                                Objects.requireNonNullElse(other.getMessage(), other.toString());
                    },
                    e);
        }
    }

    @Override
    public void close() {
        if (open != null) {
            open.client().shutdownNow();
            open = null;
        }
    }
}
