package safekit.lab.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import safekit.lab.host.Lab;
import safekit.lab.host.NetworkNamespace;
import safekit.lab.product.Node;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An HTTP client on the lab's client host. It verifies certificates and follows no redirects.
 *
 * @param base what precedes each path
 * @param headers sent with each request
 */
record WebClient(
        NetworkNamespace network, SSLSocketFactory tls, String base, Map<String, String> headers) {
    static final String API = "/api/v1.0";
    static final String JSON = "application/json";
    private static final int TIMEOUT_MILLIS = 110_000;

    /** The body of an event stream is not read. */
    record Response(int status, Map<String, List<String>> headers, String body) {
        String header(String name) {
            return String.join("\n", headers.getOrDefault(name, List.of()));
        }

        String type() {
            return header("Content-Type").replaceFirst(";.*", "");
        }

        JsonNode json() {
            return JsonMapper.shared().readTree(body);
        }

        Response hasStatus(int expected) {
            assertThat(status).as(body).isEqualTo(expected);
            return this;
        }

        /** The first cookie that the response sets, as a client sends it back. */
        String cookie(String name) {
            return header("Set-Cookie")
                    .lines()
                    .filter(line -> line.startsWith(name + "="))
                    .findFirst()
                    .orElseThrow()
                    .replaceFirst(";.*", "");
        }
    }

    /** An anonymous client of the node's HTTPS port, which trusts only the node's CA. */
    static WebClient of(Lab lab, Node node) throws IOException, GeneralSecurityException {
        Path file = node.host().path(node.safe().resolve("web/conf/cacert.crt"));
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream in = Files.newInputStream(file)) {
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory managers = TrustManagerFactory.getInstance("PKIX");
        managers.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        return new WebClient(
                lab.client().network(),
                context.getSocketFactory(),
                "https://" + node.host().address(lab.lans().getFirst()) + ":9453",
                Map.of("Accept", "*/*"));
    }

    WebClient at(String otherBase) {
        return new WebClient(network, tls, otherBase, headers);
    }

    WebClient with(String header, String value) {
        var more = new TreeMap<>(headers);
        more.put(header, value);
        return new WebClient(network, tls, base, more);
    }

    Response tryLogin(String user, String password) {
        String form =
                "httpd_username=%s&httpd_password=%s&login=Login"
                        .formatted(
                                URLEncoder.encode(user, UTF_8), URLEncoder.encode(password, UTF_8));
        return send("POST", "/login", "application/x-www-form-urlencoded", form.getBytes(UTF_8));
    }

    /** A client with a session of this user. */
    WebClient loggedIn(String user, String password) {
        return with("Cookie", tryLogin(user, password).hasStatus(200).cookie("sessionSK"));
    }

    Response get(String path) {
        return send("GET", path, JSON, new byte[0]);
    }

    Response post(String path, String json) {
        return send("POST", path, JSON, json.getBytes(UTF_8));
    }

    Response send(String method, String path, String type, byte[] body) {
        return network.call(() -> exchange(method, path, type, body));
    }

    /** Whether a connection is accepted and the login page is served. */
    boolean isServed() {
        return network.call(() -> {
            try {
                return exchange("GET", "/login", JSON, new byte[0]).status() == 200;
            } catch (IOException _) {
                return false;
            }
        });
    }

    private Response exchange(String method, String path, String type, byte[] body)
            throws IOException {
        var connection =
                (HttpURLConnection) URI.create(base + path).toURL().openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls);
        } else {
            // Other labs use the same addresses, and would share a cached connection.
            connection.setRequestProperty("Connection", "close");
        }
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestMethod(method);
        headers.forEach(connection::setRequestProperty);
        if (body.length > 0) {
            connection.setRequestProperty("Content-Type", type);
            connection.setDoOutput(true);
            connection.getOutputStream().write(body);
        }
        int status = connection.getResponseCode();
        var received = new TreeMap<String, List<String>>(String.CASE_INSENSITIVE_ORDER);
        connection
                .getHeaderFields()
                .forEach((name, all) -> received.put(Objects.requireNonNullElse(name, ""), all));
        if (String.valueOf(connection.getContentType()).startsWith("text/event-stream")) {
            connection.disconnect();
            return new Response(status, received, "");
        }
        try (InputStream in =
                status >= 400 ? connection.getErrorStream() : connection.getInputStream()) {
            return new Response(
                    status, received, in == null ? "" : new String(in.readAllBytes(), UTF_8));
        }
    }
}
