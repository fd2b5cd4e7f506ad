package safekit.node.admin.web.certificate;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import safekit.core.web.NameScope;
import safekit.core.web.Pem;

/** A certificate and its PKCS #8 private key. */
record CertifiedKey(X509Certificate certificate, Pem key) {

    /** Both arguments are in Base64. */
    static CertifiedKey decode(String certificate, String key) throws IOException {
        try {
            var block = new Pem(Pem.PRIVATE_KEY, key, false, 1);
            byte[] _ = block.der();
            return new CertifiedKey(
                    X509.decode(Base64.getDecoder().decode(certificate)).getFirst(), block);
        } catch (CertificateException | IllegalArgumentException e) {
            throw new IOException("a certificate or its key is damaged: " + e.getMessage(), e);
        }
    }

    /** Reads what {@link #entry} has written, ignoring what later versions may append. */
    static CertifiedKey ofEntry(String entry) throws IOException {
        String[] parts = entry.split(" ", -1);
        if (parts.length < 2) {
            throw new IOException("a certificate has no key");
        }
        return decode(parts[0], parts[1]);
    }

    /** The name constraints in the {@link #entry} of a CA. */
    static NameScope scopeOf(String entry) {
        String[] parts = entry.split(" ", -1);
        return parts.length < 3 ? NameScope.UNLIMITED : NameScope.parse(parts[2]);
    }

    /** All parts as one value, so that nodes never combine those of two CAs. */
    String entry(NameScope scope) {
        return encodedCertificate() + " " + key.base64() + " " + scope.print();
    }

    String encodedCertificate() {
        return Base64.getEncoder().encodeToString(X509.der(certificate));
    }
}
