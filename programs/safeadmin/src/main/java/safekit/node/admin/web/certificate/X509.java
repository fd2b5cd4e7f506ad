package safekit.node.admin.web.certificate;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import org.apache.commons.codec.digest.DigestUtils;
import safekit.core.base.Check;
import safekit.core.web.CertificateFacts;
import safekit.core.web.Pem;
import safekit.linux.client.TlsTrust;

/** Converts X.509 certificates. */
final class X509 {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private X509() {}

    /** Reads one certificate, or a PKCS #7 bundle of several. */
    static List<X509Certificate> decode(byte[] der) throws CertificateException {
        List<X509Certificate> certificates = TlsTrust.certificates(der);
        if (certificates.isEmpty()) {
            throw new CertificateException("no certificate");
        }
        return certificates;
    }

    static byte[] der(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException e) {
            throw new Check.BrokenInvariant("a decoded certificate has no encoding: " + e);
        }
    }

    static String pem(List<X509Certificate> certificates) {
        var text = new StringBuilder();
        certificates.forEach(each -> text.append(Pem.format(Pem.CERTIFICATE, der(each))));
        return text.toString();
    }

    /** The SHA-256 hash, as openssl and browsers show it. */
    static String fingerprint(byte[] der) {
        return HexFormat.ofDelimiter(":").withUpperCase().formatHex(DigestUtils.sha256(der));
    }

    static boolean isIssuer(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }

    static CertificateFacts facts(X509Certificate certificate) {
        return new CertificateFacts(
                certificate.getSubjectX500Principal().getName(),
                certificate.getIssuerX500Principal().getName(),
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant(),
                names(certificate));
    }

    /** The subject alternative names. As in browsers, the common name does not count. */
    private static List<String> names(X509Certificate certificate) {
        Collection<List<?>> alternatives;
        try {
            alternatives = certificate.getSubjectAlternativeNames();
        } catch (CertificateParsingException damaged) {
            return List.of(); // Clients find no names either, and checkcert reports that.
        }
        var names = new ArrayList<String>();
        for (List<?> each : alternatives == null ? List.<List<?>>of() : alternatives) {
            if (each.getFirst() instanceof Integer type
                    && (type == DNS_NAME || type == IP_ADDRESS)
                    && each.get(1) instanceof String text) {
                names.add(text);
            }
        }
        return CertificateFacts.normalizeAll(names);
    }
}
