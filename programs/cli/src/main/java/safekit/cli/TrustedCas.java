package safekit.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import safekit.core.web.Pem;
import safekit.linux.client.TlsTrust;

/** Collects the CAs that {@code safekit -H URL} trusts. */
final class TrustedCas {
    static final String VARIABLE = "SAFEKIT_CACERT";

    private TrustedCas() {}

    /**
     * Trusts the named file, this installation's cacert.crt, and the system's CAs.
     *
     * @param named the value of SAFEKIT_CACERT; may be empty
     */
    static SSLContext context(Path safe, String named) throws IOException {
        try {
            var trusted = new ArrayList<Certificate>();
            if (!named.isEmpty()) {
                trusted.addAll(read(WebClient.namedFile(VARIABLE, named)));
            }
            addIfUsable(safe.resolve("web/conf/cacert.crt"), trusted);
            try {
                trusted.addAll(TlsTrust.systemCas());
            } catch (IOException e) {
                System.err.println("Warning: " + e.getMessage());
            }
            return TlsTrust.context(trusted);
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS cannot be set up: " + e.getMessage(), e);
        }
    }

    private static void addIfUsable(Path file, List<Certificate> trusted) {
        try {
            if (Files.isReadable(file)) {
                trusted.addAll(read(file));
            }
        } catch (IOException e) {
            System.err.println("Warning: " + e.getMessage());
        }
    }

    /** Reads a file in PEM or DER. */
    private static List<Certificate> read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        var certificates = new ArrayList<Certificate>();
        try {
            for (Pem block : Pem.parse(bytes)) {
                if (block.label().equals(Pem.CERTIFICATE)) {
                    certificates.addAll(TlsTrust.certificates(block.der()));
                }
            }
            if (certificates.isEmpty()) {
                certificates.addAll(TlsTrust.certificates(bytes));
            }
        } catch (CertificateException | Pem.Malformed e) {
            throw new IOException(file + " is not a file of CA certificates: " + e.getMessage(), e);
        }
        if (certificates.isEmpty()) {
            throw new IOException(file + " contains no certificate");
        }
        return certificates;
    }
}
