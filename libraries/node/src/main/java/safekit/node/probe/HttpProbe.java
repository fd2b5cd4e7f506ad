package safekit.node.probe;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;
import safekit.core.config.module.checker.HttpTarget;
import safekit.core.config.module.checker.HttpUrl;
import safekit.core.ha.recovery.Symptom;
import safekit.linux.client.TlsTrust;
import safekit.linux.concurrent.Deadline;

/**
 * Requests a page, without a proxy and without following redirects. It speaks HTTP/1.0 on a socket
 * with one deadline: the body is then never chunked, and the module process needs no HTTP client
 * with its threads.
 */
public final class HttpProbe implements Probe {
    private static final int MAX_BODY_BYTES = 1 << 20;

    private static final Pattern TITLE = Pattern.compile("(?i)<title[^>]{0,100}>([^<]{0,120})");

    private final HttpTarget to;
    private final TcpProbe connection;

    private interface Reader<T> {
        T read(BufferedInputStream in, String host) throws IOException;
    }

    public HttpProbe(HttpTarget to) {
        this.to = to;
        connection = new TcpProbe(to.connection());
    }

    @Override
    public Answer ask() throws IOException {
        return request(this::answer);
    }

    /**
     * The status, and the target of a redirect or the title. That tells a site from its installer.
     */
    public String describePage() throws IOException {
        return request(
                (in, _) -> {
                    HttpHead head = HttpHead.read(in);
                    String title =
                            TITLE.matcher(body(head, in))
                                    .results()
                                    .map(each -> each.group(1))
                                    .findFirst()
                                    .orElse("");
                    String name =
                            head.header("Location")
                                    .map(each -> each.replaceFirst("[?;].*", ""))
                                    .orElse(title);
                    return (head.status() + " " + name).replaceAll("[\\s\\p{Cc}]+", " ").strip();
                });
    }

    private <T> T request(Reader<T> reader) throws IOException {
        HttpUrl url = to.location();
        String host = to.host().isEmpty() ? url.authority() : to.host();
        SSLSocketFactory tls =
                url.secure()
                        ? (to.verify() ? TlsTrust.context("") : TlsTrust.unverified())
                                .getSocketFactory()
                        : null;
        String name = to.host().isEmpty() ? url.address().host() : host.replaceFirst(":.*", "");
        try (Socket open = connection.open(Deadline.after(to.timeout()));
                Socket socket =
                        tls == null
                                ? open
                                : TlsTrust.handshake(tls, open, name, to.verify() ? "HTTPS" : "")) {
            String request =
                    "GET %s HTTP/1.0\r\nHost: %s\r\nUser-Agent: SafeKit\r\nAccept: */*\r\n\r\n"
                            .formatted(url.encodedPath(), host);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return reader.read(new BufferedInputStream(socket.getInputStream()), host);
        }
    }

    /** The reasons omit the path, whose query may hold a token. */
    private Answer answer(BufferedInputStream in, String host) throws IOException {
        HttpHead head = HttpHead.read(in);
        if (head.status() == 0) {
            return Answer.down(phrase("probe.notHttp", host), Symptom.ERROR);
        }
        if (!to.accepts(head.status())) {
            return Answer.down(
                    phrase("probe.status", host, head.status()),
                    Symptom.ofHttpStatus(head.status()));
        }
        return body(head, in).contains(to.text())
                ? UP
                : Answer.down(phrase("probe.text", host, head.status(), to.text()), Symptom.ERROR);
    }

    /** Servers log an error if a client leaves before the end of the page. */
    private static String body(HttpHead head, BufferedInputStream in) throws IOException {
        int length =
                head.header("Content-Length")
                        .filter(each -> each.matches("\\d{1,6}"))
                        .map(Integer::valueOf)
                        .orElse(MAX_BODY_BYTES);
        return new String(in.readNBytes(length), StandardCharsets.UTF_8);
    }
}
