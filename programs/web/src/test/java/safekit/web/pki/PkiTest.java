package safekit.web.pki;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.config.IpAddress;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.web.NameScope;
import safekit.core.web.Pem;

/** openssl judges the certificates that the tool issues. */
class PkiTest {
    private static final String VERIFY =
            "openssl verify -x509_strict -auth_level 3 -purpose sslserver -CAfile ca.crt %s server.crt";

    private static final NameScope SCOPE =
            NameScope.of(
                    List.of(
                            "localhost",
                            "node1",
                            "node2",
                            "app",
                            "ha.acme.org",
                            "*.example.com",
                            "10.0.0.1",
                            "fd00::1",
                            "::1",
                            "203.0.113.7"),
                    List.of(
                            new LocalAddress(
                                    "eth0", requireNonNull(IpAddress.parse("10.0.0.1")), 24),
                            new LocalAddress(
                                    "eth0", requireNonNull(IpAddress.parse("fd00::1")), 64)));

    private final Instant now = Instant.now();

    @TempDir Path directory;

    private Properties issue(String names, Properties request) throws Exception {
        request.setProperty("now", now.toString());
        request.setProperty("names", names);
        request.setProperty("scope", SCOPE.print());
        var in = new ByteArrayOutputStream();
        request.store(in, null);
        var out = new ByteArrayOutputStream();
        Main.run(new ByteArrayInputStream(in.toByteArray()), out);
        var answer = new Properties();
        answer.load(new ByteArrayInputStream(out.toByteArray()));
        return answer;
    }

    private void save(String file, String label, String base64) throws Exception {
        Files.writeString(
                directory.resolve(file), Pem.format(label, Base64.getDecoder().decode(base64)));
    }

    private String sh(String command) throws Exception {
        Process process =
                new ProcessBuilder("sh", "-c", command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private String verifyAfter(Duration time) throws Exception {
        return sh(VERIFY.formatted("-attime " + now.plus(time).getEpochSecond()));
    }

    @Test
    void a_second_node_gets_a_certificate_for_its_names_from_the_same_ca() throws Exception {
        Properties first = issue("node1", new Properties());
        Properties second = issue("node2,*.example.com,10.0.0.2,fd00::2,::1", first);
        save("ca.crt", Pem.CERTIFICATE, first.getProperty("ca.certificate"));
        save("server.crt", Pem.CERTIFICATE, second.getProperty("server.certificate"));
        save("server.key", Pem.PRIVATE_KEY, second.getProperty("server.key"));

        for (String option :
                new String[] {
                    "hostname node2",
                    "hostname a.example.com",
                    "ip 10.0.0.2",
                    "ip fd00::2",
                    "ip ::1"
                }) {
            assertThat(sh(VERIFY.formatted("-verify_" + option))).isEqualTo("server.crt: OK\n");
        }
        assertThat(sh(VERIFY.formatted("-verify_hostname node1"))).contains("hostname mismatch");
        assertThat(sh("openssl pkey -in server.key -pubout"))
                .startsWith("-----BEGIN PUBLIC KEY")
                .isEqualTo(sh("openssl x509 -in server.crt -noout -pubkey"));
    }

    @ParameterizedTest
    @CsvSource({
        "app, true",
        "ha.acme.org, true",
        "b.example.com, true",
        "10.0.0.126, true",
        "fd00::7e, true",
        "203.0.113.7, true",
        "www.bank.test, false",
        "bank.app, false",
        "sso.acme.org, false",
        "x.ha.acme.org, false",
        "badexample.com, false",
        "node3, false",
        "10.0.1.1, false",
        "203.0.113.8, false",
        "fd00:1::1, false"
    })
    void clients_accept_only_the_names_of_the_cluster(String name, boolean accepted)
            throws Exception {
        Properties answer = issue("node1," + name, new Properties());
        save("ca.crt", Pem.CERTIFICATE, answer.getProperty("ca.certificate"));
        save("server.crt", Pem.CERTIFICATE, answer.getProperty("server.certificate"));

        assertThat(sh(VERIFY.formatted(""))).contains(accepted ? ": OK" : "subtree violation");
        assertThat(NameScope.parse(SCOPE.print()).permits(name)).isEqualTo(accepted);
    }

    @Test
    void a_certificate_is_valid_for_397_days_from_yesterday() throws Exception {
        Properties answer = issue("a".repeat(60) + ".example.com", new Properties());
        save("ca.crt", Pem.CERTIFICATE, answer.getProperty("ca.certificate"));
        save("server.crt", Pem.CERTIFICATE, answer.getProperty("server.certificate"));

        assertThat(verifyAfter(Duration.ofHours(-25))).contains("not yet valid");
        assertThat(verifyAfter(Duration.ofHours(-23))).contains(": OK");
        assertThat(verifyAfter(Duration.ofDays(396).minusHours(1))).contains(": OK");
        assertThat(verifyAfter(Duration.ofDays(396).plusHours(1))).contains("has expired");
        assertThat(sh("openssl x509 -in ca.crt -checkend " + Duration.ofDays(7300).toSeconds()))
                .contains("will not expire");
    }
}
