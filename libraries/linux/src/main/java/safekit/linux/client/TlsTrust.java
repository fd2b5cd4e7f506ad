package safekit.linux.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.StandardConstants;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Reads certificates, finds the CAs of the system, and sets up TLS for clients. */
public final class TlsTrust {
    /** Of Debian, of Red Hat and Fedora in the current and the former place, and of SUSE. */
    private static final List<String> BUNDLES =
            List.of(
                    "etc/ssl/certs/ca-certificates.crt",
                    "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
                    "etc/pki/tls/certs/ca-bundle.crt",
                    "etc/ssl/ca-bundle.pem");

    private TlsTrust() {}

    /** Decodes any number of certificates in PEM, DER or PKCS #7. */
    public static List<X509Certificate> certificates(byte[] encoded) throws CertificateException {
        var factory = CertificateFactory.getInstance("X.509");
        return factory.generateCertificates(new ByteArrayInputStream(encoded)).stream()
                .map(X509Certificate.class::cast)
                .toList();
    }

    /**
     * Reads the system's bundle each time. Java's own list lacks the CAs that an administrator has
     * added, so it is used only if there is no bundle.
     */
    public static List<Certificate> systemCas() throws IOException, GeneralSecurityException {
        return systemCas(Path.of("/"));
    }

    static List<Certificate> systemCas(Path root) throws IOException, GeneralSecurityException {
        for (String each : BUNDLES) {
            Path bundle = root.resolve(each);
            if (Files.isReadable(bundle) && Files.size(bundle) > 0) {
                try {
                    return List.copyOf(certificates(Files.readAllBytes(bundle)));
                } catch (CertificateException e) {
                    throw new IOException(
                            bundle + " is not a file of CA certificates: " + e.getMessage(), e);
                }
            }
        }
        var ofJava = TrustManagerFactory.getInstance("PKIX");
        ofJava.init((KeyStore) null);
        return List.of(((X509TrustManager) ofJava.getTrustManagers()[0]).getAcceptedIssuers());
    }

    /** A context that trusts these CAs and no others. */
    public static SSLContext context(Collection<? extends Certificate> trusted)
            throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate each : trusted) {
            store.setCertificateEntry("ca" + store.size(), each);
        }
        var managers = TrustManagerFactory.getInstance("PKIX");
        managers.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        return context;
    }

    /** A context that trusts the CAs in this PEM text, or those of the system if it is empty. */
    public static SSLContext context(String pem) throws IOException {
        try {
            byte[] encoded = pem.getBytes(StandardCharsets.UTF_8);
            return context(pem.isEmpty() ? systemCas() : certificates(encoded));
        } catch (GeneralSecurityException e) {
            throw new IOException("the CA certificates cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Starts TLS on an open connection. The server must prove that it is this host.
     *
     * @param nameRules how the certificate is matched against the name: HTTPS or LDAPS
     */
    public static Socket handshake(SSLSocketFactory tls, Socket open, String host, String nameRules)
            throws IOException {
        var socket = (SSLSocket) tls.createSocket(open, host, open.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(nameRules);
        if (!host.matches(".*:.*|[\\d.]*")) {
            parameters.setServerNames(List.of(new ServerName(host.replaceFirst("\\.$", ""))));
        }
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** A context that accepts any certificate. Only for health checks, which send no secret. */
    public static SSLContext unverified() throws IOException {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new AnyServer()}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS is not available: " + e.getMessage(), e);
        }
    }

    /** By itself, Java sends no name without a dot, and its own class refuses underscores. */
    private static final class ServerName extends SNIServerName {
        ServerName(String host) {
            super(StandardConstants.SNI_HOST_NAME, host.getBytes(StandardCharsets.US_ASCII));
        }
    }

    private static final class AnyServer implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            throw new CertificateException("this context is only for clients");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
