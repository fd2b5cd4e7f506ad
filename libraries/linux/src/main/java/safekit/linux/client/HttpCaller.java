package safekit.linux.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import safekit.linux.concurrent.Interrupts;

/**
 * Sends HTTP/1.1 requests to the first address of the server, or of the proxy, that accepts a
 * connection. A request that may have arrived is never repeated, and redirects are not followed.
 * Not thread-safe. A process must create a caller or call {@link #allowHostHeader} before it uses
 * {@code java.net.http}, which reads its system properties only once.
 */
public final class HttpCaller implements AutoCloseable {
    static {
        allowHostHeader();
    }

    private final SSLContext tls;
    private final Duration connectTimeout;
    private final @Nullable ProxySelector proxies;
    private @Nullable HttpClient client;

    /**
     * @param connectTimeout for all addresses together
     * @param proxies null for direct connections
     */
    public HttpCaller(SSLContext tls, Duration connectTimeout, @Nullable ProxySelector proxies) {
        this.tls = tls;
        this.connectTimeout = connectTimeout;
        this.proxies = proxies;
    }

    /** HttpClient connects to the address in the URL, so only this header can name the server. */
    public static void allowHostHeader() {
        System.setProperty("jdk.httpclient.allowRestrictedHeaders", "host");
    }

    /** The body can be read until the next request, or until this caller is closed. */
    public HttpResponse<InputStream> send(HttpRequest request) throws IOException {
        InetSocketAddress proxy = proxyFor(request.uri());
        String host = proxy == null ? request.uri().getHost() : proxy.getHostString();
        List<InetAddress> addresses = List.of(InetAddress.getAllByName(host));
        EachAddress.Attempt<HttpResponse<InputStream>> attempt =
                (address, millis) -> {
                    HttpClient.Builder builder =
                            HttpClient.newBuilder()
                                    .connectTimeout(Duration.ofMillis(millis))
                                    .proxy(HttpClient.Builder.NO_PROXY)
                                    .sslContext(tls);
                    if (proxy != null) {
                        builder.proxy(
                                ProxySelector.of(new InetSocketAddress(address, proxy.getPort())));
                    } else if (addresses.size() > 1) {
                        NamedServer.configure(builder, tls, host);
                        return exchange(builder, to(address, request));
                    }
                    return exchange(builder, request);
                };
        try {
            return EachAddress.connect(addresses, connectTimeout, attempt);
        } catch (UncheckedIOException afterConnecting) {
            throw Objects.requireNonNull(afterConnecting.getCause());
        }
    }

    private @Nullable InetSocketAddress proxyFor(URI url) {
        Proxy proxy = proxies == null ? Proxy.NO_PROXY : proxies.select(url).getFirst();
        return proxy.type() == Proxy.Type.HTTP ? (InetSocketAddress) proxy.address() : null;
    }

    /** Throws a checked exception only if there was no connection. */
    private HttpResponse<InputStream> exchange(HttpClient.Builder builder, HttpRequest request)
            throws ConnectException, HttpConnectTimeoutException {
        close();
        HttpClient opened = builder.version(HttpClient.Version.HTTP_1_1).build();
        client = opened;
        var body = HttpResponse.BodyHandlers.ofInputStream();
        try {
            return Interrupts.orFail("a response", () -> opened.send(request, body));
        } catch (ConnectException | HttpConnectTimeoutException e) {
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static HttpRequest to(InetAddress address, HttpRequest request) {
        URI url = request.uri();
        String literal = address.getHostAddress();
        String port = url.getPort() < 0 ? "" : ":" + url.getPort();
        String host = literal.contains(":") ? "[" + literal + "]" : literal;
        String path = Objects.requireNonNullElse(url.getRawPath(), "");
        String query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        String target = url.getScheme() + "://" + host + port + path + query;
        return HttpRequest.newBuilder(request, (_, _) -> true)
                .uri(URI.create(target))
                .header("Host", url.getHost() + port)
                .build();
    }

    @Override
    public void close() {
        if (client != null) {
            client.shutdownNow();
            client = null;
        }
    }
}
