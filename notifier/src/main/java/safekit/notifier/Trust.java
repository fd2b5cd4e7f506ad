package safekit.notifier;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Decides which servers TLS trusts. */
final class Trust {
    /**
     * Of Debian, Red Hat and SUSE. The packaged Java does not know the CAs that were added there.
     */
    private static final List<String> SYSTEM_BUNDLES =
            List.of(
                    "/etc/ssl/certs/ca-certificates.crt",
                    "/etc/pki/tls/certs/ca-bundle.crt",
                    "/etc/ssl/ca-bundle.pem");

    private Trust() {}

    /**
     * @param ca certificates in PEM; empty for those of the system
     */
    static SSLContext context(String ca) throws IOException {
        try {
            byte[] pem = ca.isEmpty() ? systemBundle() : ca.getBytes(StandardCharsets.UTF_8);
            if (pem.length == 0) {
                return SSLContext.getDefault();
            }
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate each :
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(pem))) {
                store.setCertificateEntry("ca" + store.size(), each);
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("the CA certificates cannot be used: " + e.getMessage(), e);
        }
    }

    private static byte[] systemBundle() throws IOException {
        for (String each : SYSTEM_BUNDLES) {
            if (Files.isReadable(Path.of(each))) {
                return Files.readAllBytes(Path.of(each));
            }
        }
        return new byte[0];
    }
}
