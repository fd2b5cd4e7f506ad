package safekit.cli;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import safekit.core.web.Pem;

/** Collects the CAs that {@code safekit -H URL} trusts. */
final class TrustedCas {
    static final String VARIABLE = "SAFEKIT_CACERT";

    /** Where Debian, Red Hat and SUSE keep the CAs of the system. */
    private static final List<String> SYSTEM_BUNDLES =
            List.of(
                    "/etc/ssl/certs/ca-certificates.crt",
                    "/etc/pki/tls/certs/ca-bundle.crt",
                    "/etc/ssl/ca-bundle.pem");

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
                if (!Files.isReadable(Path.of(named)) || Files.isDirectory(Path.of(named))) {
                    throw new IOException(
                            "%s names %s, which is not a readable file".formatted(VARIABLE, named));
                }
                trusted.addAll(read(Path.of(named)));
            }
            addIfUsable(safe.resolve("web/conf/cacert.crt"), trusted);
            trusted.addAll(ofSystem());
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int index = 0; index < trusted.size(); index++) {
                store.setCertificateEntry(Integer.toString(index), trusted.get(index));
            }
            var managers = TrustManagerFactory.getInstance("PKIX");
            managers.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, managers.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS cannot be set up: " + e.getMessage(), e);
        }
    }

    /** The bundled Java has a list of its own, which lacks the CAs that a company has added. */
    private static List<Certificate> ofSystem() throws GeneralSecurityException {
        var trusted = new ArrayList<Certificate>();
        for (String bundle : SYSTEM_BUNDLES) {
            addIfUsable(Path.of(bundle), trusted);
            if (!trusted.isEmpty()) {
                return trusted;
            }
        }
        var managers = TrustManagerFactory.getInstance("PKIX");
        managers.init((KeyStore) null);
        for (TrustManager each : managers.getTrustManagers()) {
            if (each instanceof X509TrustManager x509) {
                trusted.addAll(List.of(x509.getAcceptedIssuers()));
            }
        }
        return trusted;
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
            var factory = CertificateFactory.getInstance("X.509");
            for (Pem block : Pem.parse(bytes)) {
                if (block.label().equals(Pem.CERTIFICATE)) {
                    certificates.add(
                            factory.generateCertificate(new ByteArrayInputStream(block.der())));
                }
            }
            if (certificates.isEmpty()) {
                certificates.addAll(factory.generateCertificates(new ByteArrayInputStream(bytes)));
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
