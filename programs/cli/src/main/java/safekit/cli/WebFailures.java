package safekit.cli;

import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;

/** Explains why the web service of another cluster has not run a command. */
final class WebFailures {
    private WebFailures() {}

    /** A request that has got no response. */
    static CommandFailed ofConnection(URI server, Throwable failure) {
        if (cause(failure, SSLHandshakeException.class) != null
                || (cause(failure, SSLException.class) != null
                        && String.valueOf(failure.getMessage()).contains("plaintext"))) {
            return ofHandshake(server, failure).withExitCode(Main.NOT_RUNNING);
        }
        String reason;
        if (cause(failure, UnknownHostException.class) != null) {
            reason = "the name " + server.getHost() + " cannot be resolved";
        } else if (cause(failure, HttpConnectTimeoutException.class) != null) {
            reason = "the connection has timed out, so the node may be off or behind a firewall";
        } else if (cause(failure, ConnectException.class) != null) {
            reason = "the connection was refused, or there is no route";
        } else {
            return interrupted(server, String.valueOf(failure.getMessage()));
        }
        return new CommandFailed(Code.UNREACHABLE, server + " does not answer")
                .because(reason)
                .advise("check the URL, and run %s on that node", "safekit webserver start")
                .withExitCode(Main.NOT_RUNNING);
    }

    /** The server may have received the request. */
    static CommandFailed interrupted(URI server, String reason) {
        return new CommandFailed(Code.UNREACHABLE, server + " has not completed its answer")
                .because(reason)
                .advise(
                        "The command may have run nevertheless: %s",
                        "safekit -H '" + server + "' cmdlog")
                .withExitCode(Main.NOT_RUNNING);
    }

    private static CommandFailed ofHandshake(URI server, Throwable failure) {
        String certificate = "the certificate of " + server;
        if (cause(failure, CertificateExpiredException.class) != null) {
            return new CommandFailed(Code.UNREACHABLE, certificate + " has expired")
                    .advise("run %s on that node", "safekit certificate renew");
        }
        if (cause(failure, CertificateNotYetValidException.class) != null) {
            return new CommandFailed(Code.UNREACHABLE, certificate + " is not yet valid")
                    .advise("compare the clocks of both machines with %s", "date -u");
        }
        if (cause(failure, CertPathBuilderException.class) != null
                || cause(failure, CertPathValidatorException.class) != null) {
            return new CommandFailed(Code.UNREACHABLE, certificate + " is from an unknown CA")
                    .advise(
                            "copy SAFE/web/conf/cacert.crt from that cluster, and set "
                                    + WebClient.CA_FILE
                                    + " to the path of the copy");
        }
        CertificateException refused = cause(failure, CertificateException.class);
        if (refused != null && String.valueOf(refused.getMessage()).contains("name")) {
            return new CommandFailed(
                            Code.UNREACHABLE, certificate + " is not valid for " + server.getHost())
                    .advise("use a name that %s lists on that node", "safekit checkcert");
        }
        return new CommandFailed(Code.UNREACHABLE, "the TLS handshake with " + server + " failed")
                .because(String.valueOf(failure.getMessage()))
                .advise("check that this is the port for HTTPS, normally 9453");
    }

    private static <T extends Throwable> @Nullable T cause(Throwable failure, Class<T> type) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (type.isInstance(each)) {
                return type.cast(each);
            }
        }
        return null;
    }

    static CommandFailed redirected(URI server, String location) {
        return new CommandFailed(Code.FAILED, server + " redirects to " + printable(location))
                .advise("give -H the scheme, host and port of that URL if you trust it");
    }

    /**
     * @param document the RFC 9457 document of the response; empty if it has none
     */
    static CommandFailed ofResponse(
            URI server, int status, Map<String, Object> document, boolean hasKey) {
        if (status == 401) {
            return new CommandFailed(
                            Code.UNAUTHENTICATED,
                            server + (hasKey ? " has refused the API key" : " needs an API key"))
                    .advise(
                            "create one in that cluster with %s, and set "
                                    + WebClient.KEY
                                    + " or "
                                    + WebClient.KEY_FILE,
                            "safekit apikey create Control scripts");
        }
        if (!document.containsKey("detail")) {
            return new CommandFailed(Code.FAILED, server + " has answered with HTTP " + status)
                    .advise(
                            "check the URL, and that the web service was set up there with %s",
                            "safekit webservercfg");
        }
        Code code = Code.FAILED;
        for (Code each : Code.values()) {
            code = each.name().equals(document.get("code")) ? each : code;
        }
        return new CommandFailed(code, server + ": " + printable(document.get("detail")))
                .because(printable(document.get("cause")))
                .advise(printable(document.get("correction")));
    }

    private static String printable(@Nullable Object text) {
        return Objects.toString(text, "").replaceAll("\\p{Cc}", " ");
    }
}
