package safekit.web.server;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ExceptionUtil;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;
import safekit.api.web.WebSettings;
import safekit.api.web.WebSettings.TlsIdentity;
import safekit.api.web.WebSettings.Transport;
import safekit.web.http.Limits;
import safekit.web.page.Site;

/** Jetty on one port: that of HTTPS, or a loopback port for the requests that safeadmin relays. */
final class Listener implements AutoCloseable {
    private static final long POOLED_BUFFER_BYTES = 2 << 20;

    private final WebSettings initial;
    private final @Nullable String relayToken;
    private final SslContextFactory.Server tls = new SslContextFactory.Server();
    private final Server server;
    private final ServerConnector connector;
    private final Connections connections;
    private @Nullable TlsIdentity identity;

    /** Starts listening. */
    Listener(WebSettings initial, Supplier<WebSettings> settings, Limits limits, Site site)
            throws IOException {
        this.initial = initial;
        identity = initial.identity();
        boolean relayed = initial.transport() == Transport.HTTP;
        relayToken = relayed ? randomToken() : null;
        int perAddress = relayed ? limits.connections() : limits.connectionsPerAddress();
        connections =
                new Connections(
                        new Quota(limits.connections(), perAddress), limits.clientTimeout());
        server = newServer();
        connector = new ServerConnector(server, 1, 1, relayed ? plain() : secure());
        connector.setHost(relayed ? "127.0.0.1" : null);
        connector.setPort(relayed ? 0 : initial.httpsPort());
        connector.setAcceptQueueSize(256);
        connector.setIdleTimeout(limits.clientTimeout().toMillis());
        // Left to the kernel, the buffer grows to megabytes before a stalled client is noticed.
        connector.setAcceptedSendBufferSize(128 << 10);
        connector.addBean(connections);
        server.addConnector(connector);
        var entrance = new Entrance(settings, limits, relayToken, connections, site);
        server.setHandler(entrance);
        server.setErrorHandler(Entrance::handleError);
        server.setRequestLog(entrance::logAccess);
        start();
    }

    private void start() throws IOException {
        try {
            connector.open();
        } catch (IOException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(
                    "cannot listen on port %d: %s"
                            .formatted(connector.getPort(), cause.getMessage()),
                    e);
        }
        LifeCycle.start(server);
    }

    private static Server newServer() {
        var threads = new QueuedThreadPool(8, 3);
        threads.setName("jetty");
        threads.setReservedThreads(0);
        var buffers =
                new ArrayByteBufferPool(
                        0, 2048, 32 << 10, 64, POOLED_BUFFER_BYTES, POOLED_BUFFER_BYTES);
        return new Server(threads, null, buffers);
    }

    private static HttpConfiguration configuration() {
        var http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(Limits.HEADER_BYTES);
        // The cache would take about 100 KB for each connection.
        http.setHeaderCacheSize(0);
        // Generated clients encode the slashes in a file name. Paths are decoded exactly once.
        http.setUriCompliance(
                UriCompliance.DEFAULT.with(
                        "safekit",
                        UriCompliance.Violation.AMBIGUOUS_PATH_SEPARATOR,
                        UriCompliance.Violation.AMBIGUOUS_PATH_ENCODING));
        return http;
    }

    private static ConnectionFactory[] plain() {
        return new ConnectionFactory[] {new HttpConnectionFactory(configuration())};
    }

    private ConnectionFactory[] secure() throws IOException {
        tls.setSslContext(Tls.context(identity));
        tls.setIncludeProtocols("TLSv1.3", "TLSv1.2");
        // HTTP/2 forbids the cipher suites that have no authenticated encryption.
        tls.addExcludeCipherSuites(".*_CBC_.*", "TLS_DHE_.*");
        tls.setRenegotiationAllowed(false);
        tls.setSslSessionCacheSize(256);
        HttpConfiguration http = configuration();
        var http1 = new HttpConnectionFactory(http);
        var http2 = new HTTP2ServerConnectionFactory(http);
        // The windows bound the unread request bodies that a connection can make Jetty keep.
        http2.setInitialSessionRecvWindow(64 << 10);
        http2.setInitialStreamRecvWindow(64 << 10);
        http2.setMaxConcurrentStreams(256);
        var alpn = new ALPNServerConnectionFactory("h2", "http/1.1");
        alpn.setDefaultProtocol(http1.getProtocol());
        var ssl = new SslConnectionFactory(tls, alpn.getProtocol());
        // Its check of the Host header against the certificate would precede ours.
        ssl.setEnsureSecureRequestCustomizer(false);
        return new ConnectionFactory[] {ssl, alpn, http2, http1};
    }

    private static String randomToken() {
        var bytes = new byte[32];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    int port() {
        return connector.getLocalPort();
    }

    @Nullable String relayToken() {
        return relayToken;
    }

    /** Whether these settings can be applied without listening anew. */
    boolean fits(WebSettings settings) {
        return settings.transport() == initial.transport()
                && (relayToken != null || settings.httpsPort() == initial.httpsPort());
    }

    /** New connections get this certificate. After a failure they get the previous one. */
    void useIdentity(@Nullable TlsIdentity next) throws IOException {
        if (relayToken != null || Objects.equals(next, identity)) {
            return;
        }
        identity = next;
        SSLContext context = Tls.context(next);
        ExceptionUtil.call(
                () -> tls.reload(factory -> factory.setSslContext(context)),
                ExceptionUtil::ifExceptionThrowUnchecked);
        Logs.SERVICE.info("loaded a new server certificate");
    }

    void closeUnusedConnections() {
        connections.closeUnused(connector.getConnectedEndPoints());
    }

    @Override
    public void close() {
        LifeCycle.stop(server);
    }
}
