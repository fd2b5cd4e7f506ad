package safekit.node.admin.web.certificate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.core.config.IpAddress;
import safekit.core.web.NameScope;
import safekit.core.web.Pem;

/**
 * Makes certificates with openssl: those of an administrator, and those of the cluster CA, because
 * the product's tool belongs to a part that this one does not depend on.
 */
record Openssl(Path directory) implements Issuer {
    static final String EC = "-newkey ec -pkeyopt ec_paramgen_curve:P-256";

    void sh(String script) throws IOException {
        Process process =
                new ProcessBuilder("sh", "-ec", script)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(script + "\n" + output);
        }
    }

    /** Writes NAME.crt and NAME.key. */
    void create(String name, String subject, String options) throws IOException {
        sh(
                "openssl req -x509 -nodes -subj '%s' -keyout %2$s.key -out %2$s.crt %3$s"
                        .formatted(subject, name, options));
    }

    static String signedBy(String ca) {
        return " -CA %1$s.crt -CAkey %1$s.key".formatted(ca);
    }

    @Override
    public Issued issue(@Nullable CertifiedKey ca, NameScope scope, List<String> hosts, Instant now)
            throws IOException {
        if (ca == null) {
            create("ca", "/O=SafeKit for Linux/CN=CA", EC + " -days 7305");
        } else {
            Files.writeString(directory.resolve("ca.crt"), X509.pem(List.of(ca.certificate())));
            Files.writeString(
                    directory.resolve("ca.key"), Pem.format(Pem.PRIVATE_KEY, ca.key().der()));
        }
        String names =
                hosts.stream()
                        .map(host -> (IpAddress.parse(host) == null ? "DNS:" : "IP:") + host)
                        .collect(Collectors.joining(","));
        long days = 397 + Duration.between(Instant.now(), now).toDays();
        create(
                "node",
                "/CN=node",
                EC
                        + signedBy("ca")
                        + " -days %d -addext 'subjectAltName=%s'".formatted(days, names));
        return new Issued(read("ca"), read("node"));
    }

    private CertifiedKey read(String name) throws IOException {
        try {
            return new CertifiedKey(
                    PemFile.read(directory.resolve(name + ".crt")).certificates().getFirst(),
                    PemFile.read(directory.resolve(name + ".key")).keys().getFirst());
        } catch (UnusableCertificate e) {
            throw new IOException(e);
        }
    }
}
