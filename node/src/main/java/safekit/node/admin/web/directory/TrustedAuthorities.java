package safekit.node.admin.web.directory;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;

/** The CAs that may certify a directory or a provider: the system's, and those in cacert.crt. */
final class TrustedAuthorities {
    /** The bundles of Debian, Red Hat and SUSE. A bundled Java runtime does not read them. */
    private static final List<String> SYSTEM_BUNDLES =
            List.of(
                    "/etc/ssl/certs/ca-certificates.crt",
                    "/etc/pki/tls/certs/ca-bundle.crt",
                    "/etc/ssl/ca-bundle.pem");

    static final String ADVICE =
            "use a host name that is in the server's certificate, and add its CA to the"
                    + " system's trusted CAs or to SAFE/web/conf/cacert.crt";

    private TrustedAuthorities() {}

    /** Reads the files each time, so that a new CA is trusted without a restart. */
    static SSLContext context(Path authorities) throws CommandFailed {
        try {
            List<Certificate> trusted = new ArrayList<>(ofSystem());
            if (Files.exists(authorities)) {
                trusted.addAll(read(authorities));
            }
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < trusted.size(); i++) {
                store.setCertificateEntry("ca" + i, trusted.get(i));
            }
            TrustManagerFactory managers = TrustManagerFactory.getInstance("PKIX");
            managers.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, managers.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandFailed(Code.FAILED, "the trusted CAs cannot be loaded")
                    .because(Failures.rootCause(e));
        }
    }

    private static Collection<? extends Certificate> ofSystem()
            throws CommandFailed, GeneralSecurityException {
        for (String bundle : SYSTEM_BUNDLES) {
            if (Files.isReadable(Path.of(bundle))) {
                return read(Path.of(bundle));
            }
        }
        TrustManagerFactory ofJava = TrustManagerFactory.getInstance("PKIX");
        ofJava.init((KeyStore) null);
        return List.of(((X509TrustManager) ofJava.getTrustManagers()[0]).getAcceptedIssuers());
    }

    private static Collection<? extends Certificate> read(Path file) throws CommandFailed {
        try (InputStream in = Files.newInputStream(file)) {
            return CertificateFactory.getInstance("X.509").generateCertificates(in);
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandFailed(Code.INVALID_CONFIGURATION, file + " cannot be read")
                    .because(Failures.rootCause(e))
                    .advise("it must contain CA certificates in PEM format");
        }
    }
}
