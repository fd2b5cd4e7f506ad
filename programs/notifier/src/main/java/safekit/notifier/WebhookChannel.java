package safekit.notifier;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.notification.BodyTemplate;
import safekit.core.diagnostics.notification.Digest;
import safekit.core.diagnostics.notification.InvalidTarget;
import safekit.core.diagnostics.notification.Notification;
import safekit.core.diagnostics.notification.Refusals;
import safekit.core.diagnostics.notification.Target.Webhook;
import safekit.linux.client.HttpCaller;
import safekit.linux.client.TlsTrust;

/** Posts to a URL as Standard Webhooks 1.0 specifies. Redirects are not followed. */
final class WebhookChannel implements Channel {
    private static final String KEY_PREFIX = "whsec_";

    /** ntfy turns a message of more than 4096 bytes into an attachment. */
    private static final int MAX_CHAT_BYTES = 3800;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);

    private final String name;
    private final Webhook webhook;
    private final URI url;
    private final String secret;
    private final String token;
    private final HttpCaller client;

    WebhookChannel(String name, Webhook webhook, RootPassphrase secrets) throws IOException {
        this.name = name;
        this.webhook = webhook;
        url = URI.create(secrets.decryptText(webhook.encryptedUrl()));
        secret = secrets.decryptText(webhook.encryptedSecret());
        token = secrets.decryptText(webhook.encryptedToken());
        ProxySelector proxy = null;
        if (!webhook.proxy().isEmpty()) {
            String[] parts = webhook.proxy().split(":", 2);
            proxy =
                    ProxySelector.of(
                            InetSocketAddress.createUnresolved(
                                    parts[0], Integer.parseInt(parts[1])));
        }
        client = new HttpCaller(TlsTrust.context(webhook.ca()), CONNECT_TIMEOUT, proxy);
    }

    @Override
    public @Nullable String send(Digest message) throws IOException {
        HttpRequest request = request(message);
        HttpResponse<?> response;
        try (HttpCaller caller = client) {
            // The body of an error is not quoted, because it often repeats the secret URL.
            response = caller.send(request);
        } catch (IOException e) {
            throw Failures.ofServer(webhook.origin(), e);
        }
        int status = response.statusCode();
        if (status / 100 == 2) {
            return null;
        }
        String error =
                "%s answers with HTTP status %d%s"
                        .formatted(webhook.origin(), status, hint(status));
        Duration pause =
                Refusals.retryAfter(
                        response.headers().firstValue("Retry-After").orElse(""), Instant.now());
        throw switch (status) {
            case 410 -> new Paused(error, Paused.INDEFINITELY);
            case 400, 413, 422 -> pause.isZero() ? new Refused(error) : new Paused(error, pause);
            default -> new Paused(error, pause);
        };
    }

    private String hint(int status) {
        return switch (status) {
            case 301, 302, 303, 307, 308 -> "; redirects are not followed, so use the final URL";
            case 400, 415, 422 -> "; check the format";
            case 401, 403 -> "; check the URL, the token and the secret";
            case 404, 405 -> "; check the URL";
            case 410 ->
                    " (Gone), so nothing is sent until its URL is set again; to do that, run: safekit notification set webhook %s --url -"
                            .formatted(name);
            default -> "";
        };
    }

    private HttpRequest request(Digest message) throws IOException {
        String body = body(message);
        String id = message.events().getLast().id();
        long timestamp = Instant.now().getEpochSecond();
        HttpRequest.Builder request =
                HttpRequest.newBuilder(url)
                        .timeout(TIMEOUT)
                        .POST(HttpRequest.BodyPublishers.ofString(body, UTF_8))
                        .header("User-Agent", "SafeKit")
                        .header("Content-Type", "application/json")
                        .header("webhook-id", id)
                        .header("webhook-timestamp", String.valueOf(timestamp));
        if (!secret.isEmpty()) {
            request.header("webhook-signature", signature(secret, id, timestamp, body));
        }
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        } else if (url.getUserInfo() != null) {
            request.header("Authorization", "Basic " + base64(url.getUserInfo().getBytes(UTF_8)));
        }
        if (webhook.format().equals(Webhook.NTFY)) {
            boolean critical = message.severity().equals(Notification.CRITICAL);
            request.setHeader("Content-Type", "text/plain; charset=utf-8")
                    .header("Title", "=?UTF-8?B?" + base64(message.title().getBytes(UTF_8)) + "?=")
                    .header("Priority", critical ? "high" : "default");
        }
        return request.build();
    }

    private String body(Digest message) throws IOException {
        String title = message.title();
        String text = message.limitedTo(MAX_CHAT_BYTES).text();
        try {
            return switch (webhook.format()) {
                case Webhook.JSON -> Json.payload(message);
                case Webhook.NTFY -> text;
                case Webhook.SLACK ->
                        fill(BodyTemplate.SLACK, forSlack(title), forSlack(text), message);
                case Webhook.TEAMS -> fill(BodyTemplate.TEAMS, title, text, message);
                default -> fill(new BodyTemplate(webhook.template()), title, text, message);
            };
        } catch (InvalidTarget e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static String fill(BodyTemplate template, String title, String text, Digest message)
            throws InvalidTarget {
        return template.fill(title, text, message.node(), message.severity());
    }

    /** Slack reads these characters as links and mentions, even without Markdown. */
    private static String forSlack(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    static String signature(String secret, String id, long timestamp, String body)
            throws IOException {
        byte[] key =
                secret.startsWith(KEY_PREFIX)
                        ? Base64.getDecoder().decode(secret.substring(KEY_PREFIX.length()))
                        : secret.getBytes(UTF_8);
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return "v1," + base64(mac.doFinal((id + "." + timestamp + "." + body).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IOException("the message cannot be signed: " + e.getMessage(), e);
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
