package safekit.node.probe;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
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
record HttpProbe(HttpTarget to, TcpProbe connection) implements Probe {
    private static final int MAX_BODY_BYTES = 1 << 20;

    HttpProbe(HttpTarget to) {
        this(to, new TcpProbe(to.connection()));
    }

    @Override
    public Answer ask() throws IOException {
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
            return answer(new BufferedInputStream(socket.getInputStream()), host);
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
        // Servers log an error if a client leaves before the end of the page.
        int length =
                head.header("Content-Length")
                        .filter(each -> each.matches("\\d{1,6}"))
                        .map(Integer::valueOf)
                        .orElse(MAX_BODY_BYTES);
        String body = new String(in.readNBytes(length), StandardCharsets.UTF_8);
        return body.contains(to.text())
                ? UP
                : Answer.down(phrase("probe.text", host, head.status(), to.text()), Symptom.ERROR);
    }
}
