package safekit.api.web;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * The certificates of a node's web service, and what is wrong with them.
 *
 * @param server null if it was not checked or is unusable
 * @param authorities the certificates in cacert.crt, if that file was checked
 */
public record CertificateReport(
        @Nullable Certificate server,
        List<Certificate> authorities,
        List<String> warnings,
        List<String> errors)
        implements Result {

    /**
     * @param notBefore in ISO 8601, as is {@code notAfter}
     * @param fingerprint the SHA-256 hash, as openssl and browsers show it
     * @param fromClusterCa false if the administrator has installed the certificate
     * @param pem the certificate itself
     */
    public record Certificate(
            String subject,
            String signedBy,
            String notBefore,
            String notAfter,
            List<String> names,
            String fingerprint,
            boolean fromClusterCa,
            String pem) {

        private void print(String title, Printer out) {
            out.line("%s: %s".formatted(title, subject));
            out.line("  Issuer:   %s".formatted(signedBy));
            out.line("  Valid:    %s to %s".formatted(notBefore, notAfter));
            if (!names.isEmpty()) {
                out.line("  Names:    %s".formatted(String.join(", ", names)));
            }
            out.line("  SHA-256:  %s".formatted(fingerprint));
        }
    }

    @Override
    public void print(Printer out) {
        if (server != null) {
            server.print("Server certificate", out);
            out.line(server.fromClusterCa() ? "  Renewal:  automatic" : "  Renewal:  manual");
        }
        for (Certificate each : authorities) {
            each.print("CA certificate", out);
        }
        for (String each : warnings) {
            out.errorLine("Warning: ".concat(each));
        }
        for (String each : errors) {
            out.errorLine("Error: ".concat(each));
        }
    }

    @Override
    public int exitCode() {
        return errors.isEmpty() ? 0 : 1;
    }
}
