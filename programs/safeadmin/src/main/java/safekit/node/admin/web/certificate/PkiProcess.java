package safekit.node.admin.web.certificate;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import safekit.core.web.NameScope;
import safekit.linux.process.Program;
import safekit.node.home.Home;

/** Issues certificates by running {@code safekit.web.pki.Main}, which describes the protocol. */
record PkiProcess(Home home) implements Issuer {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Override
    public Issued issue(@Nullable CertifiedKey ca, NameScope scope, List<String> hosts, Instant now)
            throws IOException {
        var request = new Properties();
        request.setProperty("now", now.toString());
        request.setProperty("names", String.join(",", hosts));
        if (ca == null) {
            request.setProperty("scope", scope.print());
        } else {
            request.setProperty("ca.certificate", ca.encodedCertificate());
            request.setProperty("ca.key", ca.key().base64());
        }
        Properties answer = run(request);
        return new Issued(read(answer, "ca"), read(answer, "server"));
    }

    private static CertifiedKey read(Properties answer, String prefix) throws IOException {
        return CertifiedKey.decode(
                answer.getProperty(prefix + ".certificate", ""),
                answer.getProperty(prefix + ".key", ""));
    }

    private Properties run(Properties request) throws IOException {
        Path libraries = home.safe().resolve("private/lib/web");
        var input = new ByteArrayOutputStream();
        request.store(input, null);
        Program tool =
                Program.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-UsePerfData",
                        "-Xlog:disable",
                        "-Xmx96m",
                        "-cp",
                        libraries + "/*",
                        "safekit.web.pki.Main");
        Program.Result result = tool.withoutJavaOptions().input(input.toByteArray()).run(TIMEOUT);
        if (result.killed()) {
            throw new IOException(
                    "the certificate tool did not finish in " + TIMEOUT.toSeconds() + " seconds");
        }
        if (!result.succeeded()) {
            String cause = result.errors().lines().findFirst().orElse("exit code " + result.code());
            throw new IOException("the certificate tool in " + libraries + " failed: " + cause);
        }
        var answer = new Properties();
        answer.load(new StringReader(result.output()));
        return answer;
    }
}
