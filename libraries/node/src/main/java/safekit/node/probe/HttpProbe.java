package safekit.node.probe;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.checker.HttpHop;
import safekit.core.config.module.checker.HttpTarget;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.recovery.Symptom;
import safekit.linux.client.TlsTrust;
import safekit.linux.concurrent.Deadline;

/**
 * Requests a page, without a proxy. It speaks HTTP/1.0 on a socket with one deadline: the body is
 * then never chunked, and the module process needs no HTTP client with its threads.
 *
 * <p>Behind a redirect, only a failure of the checked server itself counts as one. A login, another
 * site or a port that only a load balancer serves make the answer good, but broken.
 */
public final class HttpProbe implements Probe {
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final int MAX_REDIRECTS = 8;
    private static final int MAX_QUOTED_CHARS = 200;

    private static final Pattern TITLE = Pattern.compile("(?i)<title[^>]{0,100}>([^<]{0,120})");

    private final HttpTarget to;
    private final HttpHop first;
    private final TcpProbe connection;

    /**
     * @param cookies those of all responses so far, without which some sites redirect for ever
     */
    private record Page(HttpHop hop, HttpHead head, String body, Map<String, String> cookies) {}

    public HttpProbe(HttpTarget to) {
        this.to = to;
        first = HttpHop.first(to);
        connection = new TcpProbe(to.connection());
    }

    @Override
    public Answer ask() throws IOException {
        Page page = get(first, Map.of());
        // A text in the redirect itself shows that the administrator expects it.
        boolean expected = !to.text().isEmpty() && page.body().contains(to.text());
        if (!to.followsRedirects() || expected || page.head().location().isEmpty()) {
            return answer(page);
        }
        Answer behind = follow(page);
        return behind.isBroken() && !to.text().isEmpty() ? answer(page) : behind;
    }

    private Answer follow(Page start) throws IOException {
        Page page = start;
        for (int count = 0; count < MAX_REDIRECTS; count++) {
            String location = page.head().location().orElseThrow();
            HttpHop hop = page.hop().next(to, location);
            if (hop == null) {
                return unproven(start, location, phrase("probe.otherSite"));
            }
            try {
                page = get(hop, page.cookies());
            } catch (IOException failed) {
                // The first handshake has succeeded, so only the name can be at fault.
                if (hop.isOnServerOf(to) && !(failed instanceof SSLHandshakeException)) {
                    throw failed;
                }
                String error = String.valueOf(failed.getMessage());
                return unproven(start, location, phrase("probe.behind", error));
            }
            if (page.head().location().isEmpty()) {
                return answerBehind(start, location, page);
            }
        }
        return unproven(start, start.head().location().orElseThrow(), phrase("probe.endless"));
    }

    private Answer answerBehind(Page start, String location, Page page) {
        Answer answer = answer(page);
        int status = page.head().status();
        if (answer.good()) {
            return answer;
        }
        if (page.hop().isOnServerOf(to) && status / 100 != 4 && !answer.isBroken()) {
            return Answer.down(phrase("probe.redirected", answer.reason()), answer.symptom());
        }
        return unproven(
                start,
                location,
                status == 0 ? answer.reason() : phrase("probe.behindStatus", status));
    }

    private Answer unproven(Page start, String location, Text why) {
        String target = withoutQuery(location);
        Text reason =
                phrase(
                        "probe.redirect",
                        first.authority(),
                        target.substring(0, Math.min(target.length(), MAX_QUOTED_CHARS)),
                        why,
                        start.head().status());
        return new Answer(true, "", reason, Symptom.BROKEN);
    }

    /** The reasons omit the path, whose query may hold a token. */
    private Answer answer(Page page) {
        String host = page.hop().authority();
        HttpHead head = page.head();
        if (head.status() == 0) {
            return head.isHttp2()
                    ? Answer.broken(phrase("probe.http2", host))
                    : Answer.down(phrase("probe.notHttp", host), Symptom.ERROR);
        }
        if (!to.accepts(head.status())) {
            return Answer.down(
                    phrase("probe.status", host, head.status()),
                    Symptom.ofHttpStatus(head.status()));
        }
        if (page.body().contains(to.text())) {
            return UP;
        }
        return head.headers("Content-Encoding")
                        .anyMatch(each -> each.matches("(?i)gzip|deflate|br|zstd"))
                ? Answer.broken(phrase("probe.compressed", host))
                : Answer.down(phrase("probe.text", host, head.status(), to.text()), Symptom.ERROR);
    }

    /**
     * The status, and the target of a redirect or the title. That tells a site from its installer.
     */
    public String describePage() throws IOException {
        return describe(get(first, Map.of()));
    }

    /** The same for the last page to which the checked server redirects on its own port. */
    public String describeTarget() throws IOException {
        Page page = get(first, Map.of());
        for (int count = 0; count < MAX_REDIRECTS && to.followsRedirects(); count++) {
            HttpHop from = page.hop();
            HttpHop hop = page.head().location().map(each -> from.next(to, each)).orElse(null);
            if (hop == null || !hop.isOnServerOf(to)) {
                break;
            }
            page = get(hop, page.cookies());
        }
        return describe(page);
    }

    private static String describe(Page page) {
        String title =
                TITLE.matcher(page.body())
                        .results()
                        .map(each -> each.group(1))
                        .findFirst()
                        .orElse("");
        String name = page.head().header("Location").map(HttpProbe::withoutQuery).orElse(title);
        return (page.head().status() + " " + name).replaceAll("[\\s\\p{Cc}]+", " ").strip();
    }

    private static String withoutQuery(String location) {
        return location.replaceFirst("[?;].*", "");
    }

    private Page get(HttpHop hop, Map<String, String> cookies) throws IOException {
        // An http URL asks for no check of a certificate.
        boolean verify = to.verify() && first.secure();
        SSLSocketFactory tls = tls(hop, verify);
        try (Socket open = connection.open(hop.port(), Deadline.after(to.timeout()));
                Socket socket =
                        tls == null
                                ? open
                                : TlsTrust.handshake(
                                        tls, open, hop.name(), verify ? "HTTPS" : "")) {
            String request =
                    """
                    GET %s HTTP/1.0\r
                    Host: %s\r
                    User-Agent: SafeKit\r
                    Accept: */*\r
                    Accept-Encoding: identity\r
                    %s\r
                    """
                            .formatted(hop.path(), hop.authority(), cookieHeader(cookies));
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            var in = new BufferedInputStream(socket.getInputStream());
            HttpHead head = HttpHead.read(in);
            var all = new LinkedHashMap<>(cookies);
            head.headers("Set-Cookie")
                    .map(each -> each.replaceFirst(";.*", ""))
                    .forEach(each -> all.put(each.replaceFirst("=.*", ""), each));
            return new Page(hop, head, body(head, in), all);
        }
    }

    private static @Nullable SSLSocketFactory tls(HttpHop hop, boolean verify) throws CannotAsk {
        try {
            return hop.secure()
                    ? (verify ? TlsTrust.context("") : TlsTrust.unverified()).getSocketFactory()
                    : null;
        } catch (IOException unusable) {
            throw new CannotAsk(unusable);
        }
    }

    private static String cookieHeader(Map<String, String> cookies) {
        return cookies.isEmpty() ? "" : "Cookie: " + String.join("; ", cookies.values()) + "\r\n";
    }

    /**
     * Servers log an error if a client leaves before the end of the page. After an unexpected
     * status it is not read, because a failure to do so would hide that status.
     */
    private String body(HttpHead head, BufferedInputStream in) throws IOException {
        if (!to.accepts(head.status())) {
            return "";
        }
        int length =
                head.header("Content-Length")
                        .filter(each -> each.matches("\\d{1,6}"))
                        .map(Integer::valueOf)
                        .orElse(MAX_BODY_BYTES);
        return new String(in.readNBytes(length), StandardCharsets.UTF_8);
    }
}
