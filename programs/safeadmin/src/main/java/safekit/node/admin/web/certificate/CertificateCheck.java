package safekit.node.admin.web.certificate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.web.CertificateReport;
import safekit.core.web.CertificateFacts;
import safekit.core.web.CertificateRules;
import safekit.core.web.CertificateRules.Validity;

/** Collects the findings of one {@code safekit checkcert}. */
final class CertificateCheck {
    private static final String SERVER_AUTHENTICATION = "1.3.6.1.5.5.7.3.1";
    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final int DIGITAL_SIGNATURE = 0;

    private final CertificateFiles files;
    private final Instant now;
    private final List<String> warnings = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private @Nullable ServerIdentity identity;
    private List<X509Certificate> authorities = List.of();

    CertificateCheck(CertificateFiles files, Instant now) {
        this.files = files;
        this.now = now;
    }

    /**
     * @param required the hosts for which a missing name is an error
     * @param expected the hosts for which it is a warning
     */
    void checkServer(List<String> required, List<String> expected) throws IOException {
        ServerIdentity found;
        try {
            found = ServerIdentity.of(files);
        } catch (UnusableCertificate e) {
            errors.add(e.reason() + (files.hasServerFiles() ? "" : ": " + Certificates.SET_UP));
            return;
        }
        identity = found;
        found.facts().forEach(this::checkDates);
        CertificateFacts server = X509.facts(found.certificate());
        String advice =
                server.isFromClusterCa()
                        ? "; add it to Define ServerAlias in httpd.conf, and run "
                                + CertificateRules.REPLACE_CA
                        : "";
        for (String host : server.missing(required)) {
            errors.add("the server certificate does not cover " + host + advice);
        }
        List<String> missing = server.missing(expected);
        if (server.names().isEmpty()) {
            errors.add(
                    "the server certificate has no subject alternative names, so browsers refuse it");
        } else if (!missing.isEmpty()) {
            warnings.add(
                    "the server certificate does not cover %s, by which cluster.xml knows this node"
                            .formatted(String.join(", ", missing)));
        }
        checkUsage(found.certificate());
        checkAlgorithms(found.chain());
        Path key = files.key().path();
        if (Files.getPosixFilePermissions(key).contains(PosixFilePermission.OTHERS_READ)) {
            warnings.add("all users can read the private key: run chmod 600 " + key);
        }
    }

    private void checkUsage(X509Certificate server) {
        boolean[] keyUsage = server.getKeyUsage();
        if (keyUsage != null && !keyUsage[DIGITAL_SIGNATURE]) {
            warnOfBrowsers(
                    "the key usage of the server certificate lacks digitalSignature", "that usage");
        }
        try {
            List<String> usages = server.getExtendedKeyUsage();
            if (usages != null && !usages.contains(SERVER_AUTHENTICATION)) {
                if (usages.contains(ANY_USAGE)) {
                    warnOfBrowsers(
                            "the server certificate has anyExtendedKeyUsage without serverAuth",
                            "serverAuth");
                } else {
                    errors.add("the extended key usage of the server certificate lacks serverAuth");
                }
            }
        } catch (CertificateParsingException e) {
            errors.add("the extended key usage of the server certificate is damaged: " + e);
        }
    }

    /** These are only warnings, because curl and other API clients may accept the chain. */
    private void checkAlgorithms(List<X509Certificate> chain) {
        String refusedKey =
                switch (chain.getFirst().getPublicKey()) {
                    case EdECPublicKey key -> key.getParams().getName();
                    case ECPublicKey key when key.getParams().getOrder().bitLength() == 521 ->
                            "P-521";
                    default -> null;
                };
        if (refusedKey != null) {
            warnOfBrowsers(
                    "the key of the server certificate is " + refusedKey,
                    "an RSA, P-256 or P-384 key");
        }
        for (X509Certificate each : chain) {
            // Nobody verifies the signature of a root CA.
            if (!X509.isIssuer(each, each)
                    && each.getSigAlgName().matches("(?i)(MD5|SHA1)with.*|Ed.*")) {
                warnOfBrowsers(
                        "the certificate '%s' is signed with %s"
                                .formatted(X509.facts(each).subject(), each.getSigAlgName()),
                        "an RSA or ECDSA signature that uses SHA-256");
            }
        }
    }

    private void warnOfBrowsers(String finding, String remedy) {
        warnings.add(
                "%s, which some browsers refuse: request a certificate with %s"
                        .formatted(finding, remedy));
    }

    /** Checks cacert.crt and, after {@link #checkServer}, that the chain leads to it. */
    void checkAuthorities() {
        Path path = files.authorities().path();
        try {
            authorities = files.authorities().certificates();
        } catch (UnusableCertificate e) {
            errors.add(e.reason());
            return;
        }
        if (identity == null) {
            authorities.stream().map(X509::facts).forEach(this::checkDates);
        } else if (identity.chain().stream().noneMatch(authorities::contains)) {
            errors.add(
                    "%s lacks the CA '%s': append its certificate to that file"
                            .formatted(path, identity.facts().getLast().issuer()));
        }
    }

    private void checkDates(CertificateFacts certificate) {
        Validity validity = CertificateRules.validity(certificate, now);
        if (validity != Validity.VALID) {
            String dates = CertificateRules.describe(certificate, now);
            List<String> findings = validity == Validity.EXPIRING ? warnings : errors;
            findings.add("the certificate '%s' %s".formatted(certificate.subject(), dates));
        }
    }

    CertificateReport report() {
        return new CertificateReport(
                identity == null ? null : described(identity.certificate()),
                authorities.stream().map(CertificateCheck::described).toList(),
                warnings,
                errors);
    }

    private static CertificateReport.Certificate described(X509Certificate certificate) {
        CertificateFacts facts = X509.facts(certificate);
        return new CertificateReport.Certificate(
                facts.subject(),
                facts.issuer(),
                facts.notBefore().toString(),
                facts.notAfter().toString(),
                facts.names(),
                X509.fingerprint(X509.der(certificate)),
                facts.isFromClusterCa(),
                X509.pem(List.of(certificate)));
    }
}
