package safekit.notifier;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.util.Objects;
import javax.net.ssl.SSLException;
import safekit.core.web.ExternalText;

/** Describes the causes of failed deliveries. */
final class Failures {
    private Failures() {}

    /** One short line. */
    static String describe(Exception failure) {
        boolean worded =
                failure.getClass() == IOException.class
                        || failure instanceof Channel.Deferred
                        || failure instanceof Channel.Refused
                        || failure instanceof Channel.Paused;
        String text = worded ? String.valueOf(failure.getMessage()) : failure.toString();
        return ExternalText.printable(text.strip().replaceAll("\\s+", " "));
    }

    /** A failure to talk to a server, described by its most specific cause. */
    static IOException ofServer(String server, Throwable failure) {
        String reason = null;
        Throwable innermost = failure;
        for (Throwable each = failure; each != null; each = each.getCause()) {
            innermost = each;
            if (each instanceof HttpTimeoutException) {
                return new IOException(server + ": no answer in time", failure);
            }
            reason =
                    switch (each) {
                        case UnknownHostException _ -> "the host name cannot be resolved";
                        case SocketTimeoutException _ -> "no answer in time";
                        case ConnectException e ->
                                Objects.requireNonNullElse(
                                        e.getMessage(),
                                        "the connection is refused or has no route");
                        case CertPathBuilderException _ ->
                                "its certificate is not signed by a trusted CA; give the CA with --ca-file or caCertificateFile";
                        case CertificateException e ->
                                "its certificate is refused: " + e.getMessage();
                        case SSLException e ->
                                "TLS fails; check the protocol and the port: " + e.getMessage();
                        default -> reason;
                    };
        }
        String fallback = Objects.requireNonNullElse(innermost.getMessage(), innermost.toString());
        return new IOException(
                server + ": " + Objects.requireNonNullElse(reason, fallback), failure);
    }
}
