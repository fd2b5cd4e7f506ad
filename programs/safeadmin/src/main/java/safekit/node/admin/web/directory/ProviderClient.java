package safekit.node.admin.web.directory;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.linux.client.HttpCaller;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;

/**
 * Sends requests to the OpenID provider. Unlike the client that Nimbus includes, it tries each
 * address of a name, and limits the size of an answer and the time for all of it. It follows no
 * redirects.
 */
final class ProviderClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(4);
    private static final int TIMEOUT_SECONDS = 8;
    private static final int MAX_BODY_BYTES = 512 * 1024;

    private final SSLContext context;

    ProviderClient(Path authorities) throws CommandFailed {
        this.context = TrustedAuthorities.context(authorities);
    }

    /** The body of a document that must exist. */
    String get(URI url) throws CommandFailed {
        HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, url));
        if (response.getStatusCode() != HTTPResponse.SC_OK) {
            throw unusable(url + " answers with status " + response.getStatusCode());
        }
        return response.getBody();
    }

    HTTPResponse send(HTTPRequest request) throws CommandFailed {
        URI url = request.getURI();
        HttpRequest converted = convert(request);
        var exchange = Threads.call("OpenID provider", () -> exchange(converted));
        try {
            return Deadline.after(Duration.ofSeconds(TIMEOUT_SECONDS)).await(exchange);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ConnectException) {
                throw unusable("no connection to " + url.getAuthority());
            }
            CommandFailed failure = unusable(url + ": " + Failures.rootCause(e));
            throw e.getCause() instanceof SSLException
                    ? failure.advise(TrustedAuthorities.ADVICE)
                    : failure;
        } catch (TimeoutException _) {
            throw unusable(url + " did not answer within " + TIMEOUT_SECONDS + " s");
        } catch (InterruptedIOException _) {
            throw new CommandFailed(Code.CANCELLED, "the login was interrupted");
        } finally {
            exchange.cancel(true);
        }
    }

    private HTTPResponse exchange(HttpRequest request) throws IOException {
        try (var caller = new HttpCaller(context, CONNECT_TIMEOUT, ProxySelector.getDefault())) {
            HttpResponse<InputStream> answer = caller.send(request);
            byte[] body = answer.body().readNBytes(MAX_BODY_BYTES + 1);
            if (body.length > MAX_BODY_BYTES) {
                throw new IOException(
                        "the answer is larger than " + MAX_BODY_BYTES / 1024 + " KiB");
            }
            HTTPResponse response = new HTTPResponse(answer.statusCode());
            answer.headers()
                    .firstValue("Content-Type")
                    .ifPresent(type -> response.setHeader("Content-Type", type));
            response.setBody(new String(body, StandardCharsets.UTF_8));
            return response;
        }
    }

    private static HttpRequest convert(HTTPRequest request) throws CommandFailed {
        String body = request.getBody();
        var content = body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body);
        HttpRequest.Builder converted =
                HttpRequest.newBuilder(request.getURI())
                        .method(request.getMethod().name(), content);
        try {
            request.getHeaderMap()
                    .forEach((name, values) -> values.forEach(v -> converted.header(name, v)));
        } catch (IllegalArgumentException _) {
            // The exception quotes the header, which holds a token.
            throw unusable("its access token is malformed");
        }
        return converted.build();
    }

    static CommandFailed unusable(String cause) {
        return new CommandFailed(Code.UNREACHABLE, "the OpenID provider cannot be used")
                .because(cause)
                .advise(
                        "check the provider and \"Define OIDCProviderMetadataURL\" in"
                                + " SAFE/web/conf/httpd.conf");
    }
}
