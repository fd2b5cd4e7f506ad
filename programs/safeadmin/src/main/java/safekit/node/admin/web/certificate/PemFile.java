package safekit.node.admin.web.certificate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.web.Pem;
import safekit.linux.file.PinnedPath;

/**
 * The content of a certificate or key file at one moment.
 *
 * @param content one character for each byte; null if the file is absent or unreadable
 * @param failure why an existing file could not be read
 */
record PemFile(Path path, @Nullable String content, @Nullable String failure) {
    private static final int MAX_BYTES = 1 << 20;
    private static final Set<String> CERTIFICATE_LABELS =
            Set.of(Pem.CERTIFICATE, "X509 CERTIFICATE", "PKCS7");
    private static final Set<String> KEY_LABELS =
            Set.of(Pem.PRIVATE_KEY, "RSA PRIVATE KEY", "EC PRIVATE KEY", "ENCRYPTED PRIVATE KEY");

    static PemFile read(Path path) {
        if (Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
            return new PemFile(path, null, null);
        }
        try {
            // An administrator may link to the files of an ACME client, which has its own account.
            byte[] bytes =
                    Files.isRegularFile(path)
                            ? PinnedPath.read(path.toRealPath(), MAX_BYTES + 1)
                            : null;
            return bytes == null || bytes.length > MAX_BYTES
                    ? new PemFile(path, null, "is not a regular file of at most 1 MB")
                    : new PemFile(path, new String(bytes, StandardCharsets.ISO_8859_1), null);
        } catch (IOException e) {
            return new PemFile(path, null, "cannot be read: " + e);
        }
    }

    boolean exists() {
        return content != null || failure != null;
    }

    byte[] bytes() throws UnusableCertificate {
        if (content == null) {
            throw new UnusableCertificate(path, failure == null ? "does not exist" : failure);
        }
        return content.getBytes(StandardCharsets.ISO_8859_1);
    }

    List<Pem> blocks() throws UnusableCertificate {
        try {
            return Pem.parse(bytes());
        } catch (Pem.Malformed e) {
            throw new UnusableCertificate(path, "is damaged at " + e.getMessage());
        }
    }

    /** The certificates of a file in PEM or DER; at least one. */
    List<X509Certificate> certificates() throws UnusableCertificate {
        var certificates = new ArrayList<X509Certificate>();
        for (Pem block : blocks()) {
            try {
                if (CERTIFICATE_LABELS.contains(block.label())) {
                    certificates.addAll(X509.decode(block.der()));
                }
            } catch (CertificateException e) {
                throw new UnusableCertificate(
                        path, "is damaged at line " + block.line() + ": " + e.getMessage());
            }
        }
        try {
            return certificates.isEmpty() ? X509.decode(bytes()) : certificates;
        } catch (CertificateException notDer) {
            throw new UnusableCertificate(path, "contains no certificate (BEGIN CERTIFICATE)");
        }
    }

    /** The certificates, where a missing or damaged file is reported elsewhere. */
    List<X509Certificate> certificatesOrNone() {
        try {
            return certificates();
        } catch (UnusableCertificate e) {
            return List.of();
        }
    }

    /** The unencrypted private keys; at least one. */
    List<Pem> keys() throws UnusableCertificate {
        List<Pem> keys = blocks().stream().filter(b -> KEY_LABELS.contains(b.label())).toList();
        if (keys.isEmpty()) {
            throw new UnusableCertificate(
                    path, "contains no private key in PEM format (BEGIN PRIVATE KEY)");
        }
        if (keys.stream().anyMatch(Pem::isEncrypted)) {
            throw new UnusableCertificate(
                    path,
                    "is encrypted; remove the passphrase with: (umask 077; openssl pkey -in %1$s -out %1$s.new && mv %1$s.new %1$s)"
                            .formatted(path));
        }
        return keys;
    }

    /** Hides the content, which may be a private key. */
    @Override
    public String toString() {
        return path.toString();
    }
}
