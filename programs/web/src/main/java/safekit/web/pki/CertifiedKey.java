package safekit.web.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;
import safekit.core.config.IpAddress;
import safekit.core.web.CertificateFacts;
import safekit.core.web.NameScope;

/** A certificate with its EC P-256 private key: the cluster CA, or the identity of a server. */
record CertifiedKey(X509CertificateHolder certificate, PrivateKey key) {
    private static final Duration CA_LIFETIME = Duration.ofDays(7305);

    /** Browsers refuse server certificates that are valid for more than 398 days. */
    private static final Duration SERVER_LIFETIME = Duration.ofDays(397);

    /** Clients whose clocks are behind must accept a new certificate. */
    private static final Duration BACKDATING = Duration.ofDays(1);

    private static final ExtendedKeyUsage SERVERS_ONLY =
            new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth);

    private static final int MAX_COMMON_NAME = 64;
    private static final SecureRandom RANDOM = new SecureRandom();

    static CertifiedKey decode(byte[] certificate, byte[] key)
            throws IOException, GeneralSecurityException {
        return new CertifiedKey(
                new X509CertificateHolder(certificate),
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)));
    }

    static CertifiedKey newAuthority(NameScope scope, Instant now)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        KeyPair keys = newKeys();
        // Trust stores find a CA by its name, so the CAs of two clusters must not share one.
        String id = HexFormat.of().toHexDigits(RANDOM.nextInt());
        X500Name name =
                new X500NameBuilder()
                        .addRDN(BCStyle.O, CertificateFacts.ORGANIZATION)
                        .addRDN(BCStyle.CN, "SafeKit cluster CA " + id)
                        .build();
        var usage = new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign);
        var constraints =
                new NameConstraints(subtrees(scope.permitted()), subtrees(scope.excluded()));
        X509v3CertificateBuilder builder =
                builder(name, name, keys, now, CA_LIFETIME)
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                        .addExtension(Extension.keyUsage, true, usage)
                        .addExtension(Extension.extendedKeyUsage, false, SERVERS_ONLY)
                        .addExtension(Extension.nameConstraints, true, constraints);
        return new CertifiedKey(sign(builder, keys.getPrivate()), keys.getPrivate());
    }

    /** An empty sequence would be invalid. */
    private static GeneralSubtree @Nullable [] subtrees(List<String> names) {
        return names.isEmpty()
                ? null
                : names.stream()
                        .map(each -> new GeneralSubtree(generalName(each)))
                        .toArray(GeneralSubtree[]::new);
    }

    /** Has this CA certify a new key for these DNS names and IP addresses. */
    CertifiedKey issue(List<String> names, Instant now)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        KeyPair keys = newKeys();
        // Some clients compare the common name with the constraints for DNS names.
        String commonName =
                names.stream()
                        .filter(each -> IpAddress.parse(each) == null)
                        .filter(each -> each.length() <= MAX_COMMON_NAME)
                        .findFirst()
                        .orElse("localhost");
        X500Name subject = new X500NameBuilder().addRDN(BCStyle.CN, commonName).build();
        var alternatives =
                new GeneralNames(
                        names.stream().map(CertifiedKey::generalName).toArray(GeneralName[]::new));
        var usage = new KeyUsage(KeyUsage.digitalSignature);
        var caKey = certificate.getSubjectPublicKeyInfo();
        var caId = new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(caKey);
        X509v3CertificateBuilder builder =
                builder(certificate.getSubject(), subject, keys, now, SERVER_LIFETIME)
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                        .addExtension(Extension.keyUsage, true, usage)
                        .addExtension(Extension.extendedKeyUsage, false, SERVERS_ONLY)
                        .addExtension(Extension.subjectAlternativeName, false, alternatives)
                        .addExtension(Extension.authorityKeyIdentifier, false, caId);
        return new CertifiedKey(sign(builder, key), keys.getPrivate());
    }

    private static GeneralName generalName(String name) {
        boolean isName = IpAddress.parse(name.replaceFirst("/.*", "")) == null;
        return new GeneralName(isName ? GeneralName.dNSName : GeneralName.iPAddress, name);
    }

    private static X509v3CertificateBuilder builder(
            X500Name issuer, X500Name subject, KeyPair keys, Instant now, Duration lifetime)
            throws IOException, GeneralSecurityException {
        Instant start = now.minus(BACKDATING);
        var publicKey = SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded());
        return new X509v3CertificateBuilder(
                        issuer,
                        new BigInteger(126, RANDOM).setBit(126),
                        Date.from(start),
                        Date.from(start.plus(lifetime)),
                        subject,
                        publicKey)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(publicKey));
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
        return generator.generateKeyPair();
    }

    private static X509CertificateHolder sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws OperatorCreationException {
        return builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key));
    }

    @Override
    public String toString() {
        return certificate.getSubject().toString();
    }
}
