package safekit.node.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.ResponseInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.base.BucketUrl;
import safekit.linux.client.KeptConnection;

/**
 * Reads and conditionally writes small objects. Exceptions have a sentence for the administrator.
 * Not thread-safe.
 */
public final class Bucket implements AutoCloseable {
    private static final Pattern ERROR_CODE = Pattern.compile("<Code>([\\w.]{1,60})</Code>");

    private final BucketUrl url;
    private final BucketAccess access;
    private final KeptConnection connection;
    private final Client signer;

    /** An object as it was read. */
    public record Content(String text, String etag) {
        /** Some versions of Ceph match an ETag only without the quotes that they send. */
        public Content withUnquotedEtag() {
            return new Content(text, etag.replace("\"", ""));
        }
    }

    /** The store limits the rate of requests, and has not executed this one. */
    public static final class Throttled extends IOException {
        /** Cloudflare R2 accepts one write a second to each object. */
        public static final Duration PAUSE = Duration.ofSeconds(1);

        private static final long serialVersionUID = 1;

        public Throttled(BucketAccess access) {
            super("The store limits the rate of requests (%s answers 429)".formatted(access));
        }
    }

    private record Reply(int status, String body, String etag) {
        String code() {
            Matcher code = ERROR_CODE.matcher(body);
            return code.find() ? code.group(1) : "";
        }

        /** A missing bucket, or a proxy's own 404, is not a missing object. */
        boolean isMissing() {
            return status == 404 && code().equals("NoSuchKey");
        }
    }

    public Bucket(BucketUrl url, BucketAccess access, Duration timeout) {
        this.url = url;
        this.access = access;
        connection =
                new KeptConnection(
                        access.server(),
                        access.proxy().isEmpty() ? null : URI.create(access.proxy()),
                        timeout);
        signer =
                Client.s3()
                        .region(access.region())
                        .accessKey(access.accessKey())
                        .secretKey(access.secretKey())
                        .httpClient((target, method, headers, body, _, _) ->
                                transmit(target, method, headers, body))
                        .retryCondition(_ -> false)
                        .retryException(_ -> false)
                        .build();
    }

    /** Null if the object does not exist. */
    public @Nullable Content get(String name) throws IOException {
        Reply reply = send(request(HttpMethod.GET, name));
        if (reply.isMissing()) {
            return null;
        }
        requireSuccess(reply);
        if (reply.etag().isEmpty()) {
            throw new IOException(
                    access + " sends no ETag, so it is not the endpoint of an S3 store");
        }
        return new Content(reply.body(), reply.etag());
    }

    /**
     * Writes the object unless it has changed. Returns false if it has, or if another write was
     * under way. After an exception, the write may still take effect.
     *
     * @param expected null if the object must not exist
     */
    public boolean replace(String name, @Nullable Content expected, String text)
            throws IOException {
        Request put = request(HttpMethod.PUT, name).requestBody(text);
        Reply reply =
                send(
                        expected == null
                                ? put.header("If-None-Match", "*")
                                : put.header("If-Match", expected.etag()));
        if (reply.status() == 412 || reply.status() == 409 || reply.isMissing()) {
            return false;
        }
        requireSuccess(reply);
        if (reply.etag().isEmpty()) {
            throw new IOException(access + " has not confirmed a write with an ETag");
        }
        return true;
    }

    /** A URL with which its holder can write this one object, and do nothing else. */
    public String presignWrite(String name, Duration validity) {
        // Only with a body does the library sign the header that says that the body is not signed.
        return request(HttpMethod.PUT, name)
                .requestBody("any")
                .unsignedPayload()
                .presignedUrl(validity.toSeconds(), TimeUnit.SECONDS)
                .replace(";", "%3B"); // MinIO refuses a query with a bare semicolon.
    }

    /** Writes an object through a result of {@link #presignWrite}, without the credentials. */
    public void writePresigned(String presigned, String text) throws IOException {
        requireSuccess(
                receive(() -> {
                    try {
                        return transmit(
                                URI.create(presigned).toURL(),
                                "PUT",
                                Map.of("x-amz-content-sha256", "UNSIGNED-PAYLOAD"),
                                text.getBytes(UTF_8));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }));
    }

    public void delete(String name) throws IOException {
        Reply reply = send(request(HttpMethod.DELETE, name));
        if (!reply.isMissing()) {
            requireSuccess(reply);
        }
    }

    private Request request(HttpMethod method, String name) {
        return signer.url(access.server() + "/" + url.path() + "/" + name).method(method);
    }

    private Reply send(Request request) throws IOException {
        return receive(request::responseInputStream);
    }

    private Reply receive(Supplier<ResponseInputStream> request) throws IOException {
        while (true) {
            try (ResponseInputStream response = request.get()) {
                return new Reply(
                        response.statusCode(),
                        new String(response.readAllBytes(), UTF_8),
                        response.header("ETag").orElse(""));
            } catch (UncheckedIOException e) {
                if (connection.hasTriedAllAddresses()) {
                    String via = access.proxy().isEmpty() ? "" : " through " + access.proxy();
                    String cause = Objects.requireNonNull(e.getCause()).getMessage();
                    throw new IOException(access + via + ": " + cause, e);
                }
            }
        }
    }

    private ResponseInputStream transmit(
            URL target, String method, Map<String, String> headers, byte @Nullable [] body)
            throws IOException {
        var content = body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(target.toString()))
                        .header("Cache-Control", "no-cache")
                        .method(method, content);
        headers.forEach((name, value) -> {
            if (!name.equalsIgnoreCase("Host") && !name.equalsIgnoreCase("Content-Length")) {
                request.header(name, value);
            }
        });
        HttpResponse<byte[]> response = connection.send(request.build());
        return new ResponseInputStream(
                () -> {},
                response.statusCode(),
                response.headers().map(),
                new ByteArrayInputStream(response.body()));
    }

    /** The store's own message is left out, because it can quote the access key. */
    private void requireSuccess(Reply reply) throws IOException {
        if (reply.status() == 200 || reply.status() == 204) {
            return;
        }
        if (reply.status() == 429) {
            throw new Throttled(access);
        }
        String cause =
                switch (reply.code()) {
                    case "InvalidAccessKeyId" -> "The store does not know the access key";
                    case "SignatureDoesNotMatch" -> "The secret key is wrong";
                    case "AccessDenied" ->
                            "The access key needs permission to list the bucket, and to read, write and delete objects in "
                                    + url;
                    case "RequestTimeTooSkewed", "RequestExpired" ->
                            "This node's clock differs from the store's by more than 15 minutes: check timedatectl";
                    case "NoSuchBucket" -> "The bucket does not exist";
                    case "PermanentRedirect",
                            "TemporaryRedirect",
                            "AuthorizationHeaderMalformed",
                            "IllegalLocationConstraintException" ->
                            "The bucket is not in the region %s: give its region with --region"
                                    .formatted(access.region());
                    case "NotImplemented" -> "The store does not support conditional writes";
                    default -> "The request has failed";
                };
        throw new IOException(
                "%s (%s answers %s)"
                        .formatted(cause, access, (reply.status() + " " + reply.code()).strip()));
    }

    @Override
    public void close() {
        connection.close();
    }
}
