package safekit.notifier;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import safekit.core.notification.BodyTemplate;
import safekit.core.notification.Digest;
import safekit.core.notification.InvalidTarget;
import safekit.core.notification.Notification;
import safekit.core.notification.Target.Webhook;

/** Posts to a URL as Standard Webhooks 1.0 specifies. Redirects are not followed. */
final class WebhookChannel implements Channel {
    private static final String KEY_PREFIX = "whsec_";

    /** ntfy turns a message of more than 4096 bytes into an attachment. */
    private static final int MAX_CHAT_BYTES = 3800;

    private final Webhook webhook;
    private final URI url;
    private final String secret;
    private final String token;
    private final HttpClient client;

    WebhookChannel(Webhook webhook, RootPassphrase secrets) throws IOException {
        this.webhook = webhook;
        url = URI.create(secrets.decryptText(webhook.encryptedUrl()));
        secret = secrets.decryptText(webhook.encryptedSecret());
        token = secrets.decryptText(webhook.encryptedToken());
        HttpClient.Builder builder =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .followRedirects(HttpClient.Redirect.NEVER)
                        .sslContext(Trust.context(webhook.ca()));
        if (!webhook.proxy().isEmpty()) {
            String[] proxy = webhook.proxy().split(":", 2);
            builder.proxy(
                    ProxySelector.of(
                            InetSocketAddress.createUnresolved(
                                    proxy[0], Integer.parseInt(proxy[1]))));
        }
        client = builder.build();
    }

    @Override
    public @Nullable String send(Digest message) throws IOException {
        CompletableFuture<HttpResponse<Void>> answer =
                client.sendAsync(request(message), HttpResponse.BodyHandlers.discarding());
        try {
            // The body of an error is not quoted, because it often repeats the secret URL.
            int status = answer.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).statusCode();
            if (status / 100 != 2) {
                throw new IOException(
                        "%s answers with HTTP status %d%s"
                                .formatted(webhook.origin(), status, hint(status)));
            }
            return null;
        } catch (ExecutionException | TimeoutException e) {
            throw Failures.ofServer(webhook.origin(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } finally {
            answer.cancel(true);
        }
    }

    private static String hint(int status) {
        return switch (status) {
            case 301, 302, 303, 307, 308 -> "; redirects are not followed, so use the final URL";
            case 400, 415, 422 -> "; check the format";
            case 401, 403 -> "; check the URL, the token and the secret";
            case 404, 405, 410 -> "; check the URL";
            default -> "";
        };
    }

    private HttpRequest request(Digest message) throws IOException {
        String body = body(message);
        String id = message.events().getLast().id();
        long timestamp = Instant.now().getEpochSecond();
        HttpRequest.Builder request =
                HttpRequest.newBuilder(url)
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
        String text = shortened(message.text());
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

    /** Cuts between lines, because half a command could do harm. */
    private static String shortened(String text) {
        var kept = new StringBuilder();
        int bytes = 0;
        for (String line : text.lines().toList()) {
            bytes += line.getBytes(UTF_8).length + 1;
            if (bytes > MAX_CHAT_BYTES) {
                return kept + "[Shortened. For the rest, run safekit status and safekit log.]\n";
            }
            kept.append(line).append('\n');
        }
        return text;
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

    @Override
    public void close() {
        client.shutdownNow();
    }
}
