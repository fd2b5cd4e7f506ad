package safekit.node.admin.web.certificate;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import safekit.api.web.WebSettings;
import safekit.core.web.CertificateFacts;
import safekit.core.web.Pem;

/**
 * A server certificate with its key.
 *
 * @param chain the server certificate, followed by as many of its issuers as the files contain
 */
record ServerIdentity(List<X509Certificate> chain, WebSettings.TlsIdentity tls) {

    /** Finds the certificate that belongs to the key, and sorts its issuers. */
    static ServerIdentity of(CertificateFiles files) throws UnusableCertificate {
        List<X509Certificate> candidates = newestFirst(files.certificate().certificates());
        List<Pem> keys = files.key().keys();
        for (X509Certificate candidate : candidates) {
            for (Pem block : keys) {
                PrivateKey key = PrivateKeys.matching(block, candidate.getPublicKey());
                if (key != null) {
                    var issuers = new ArrayList<>(candidates);
                    issuers.addAll(files.authorities().certificatesOrNone());
                    List<X509Certificate> chain = chain(candidate, newestFirst(issuers));
                    String pkcs8 = Pem.format(Pem.PRIVATE_KEY, key.getEncoded());
                    return new ServerIdentity(
                            chain, new WebSettings.TlsIdentity(X509.pem(chain), pkcs8));
                }
            }
        }
        throw new UnusableCertificate(
                files.key().path(),
                "is not the key of the certificate in %s, or is not an RSA, NIST EC or EdDSA key"
                        .formatted(files.certificate().path()));
    }

    /** A file may still contain the predecessor of a renewed certificate. */
    private static List<X509Certificate> newestFirst(List<X509Certificate> certificates) {
        return certificates.stream()
                .sorted(Comparator.comparing(X509Certificate::getNotAfter).reversed())
                .toList();
    }

    private static List<X509Certificate> chain(
            X509Certificate server, List<X509Certificate> issuers) {
        var chain = new ArrayList<>(List.of(server));
        boolean extended = true;
        while (extended && !X509.isIssuer(chain.getLast(), chain.getLast())) {
            extended =
                    issuers.stream()
                            .filter(each -> !chain.contains(each))
                            .filter(each -> X509.isIssuer(each, chain.getLast()))
                            .findFirst()
                            .map(chain::add)
                            .isPresent();
        }
        return List.copyOf(chain);
    }

    X509Certificate certificate() {
        return chain.getFirst();
    }

    List<CertificateFacts> facts() {
        return chain.stream().map(X509::facts).toList();
    }
}
