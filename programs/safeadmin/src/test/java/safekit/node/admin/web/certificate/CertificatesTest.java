package safekit.node.admin.web.certificate;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.api.Progress;
import safekit.api.web.CertificateReport;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.web.NameScope;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.web.account.NoPeers;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterFiles;
import safekit.node.home.Home;
import safekit.node.local.Reporter;
import safekit.node.problem.ProblemBoard;

class CertificatesTest {
    private final List<String> steps = new ArrayList<>();
    private final Reporter reporter = new Steps(steps);
    private Duration elapsed = Duration.ZERO;

    @TempDir Path directory;
    private Path conf;
    private Openssl openssl;
    private ServerNames names;
    private SharedEntries shared;
    private Certificates certificates;

    @BeforeEach
    void createNode() throws IOException {
        var home = new Home(directory, directory.resolve("var"));
        conf = Files.createDirectories(directory.resolve("web/conf"));
        openssl = new Openssl(directory);
        names = new ServerNames(home, () -> null);
        shared = new SharedEntries(home, new NoPeers());
        certificates = new Certificates(names, shared, openssl, this::now);
    }

    private Instant now() {
        return Instant.now().plus(elapsed);
    }

    private String read(String file) throws IOException {
        return Files.readString(conf.resolve(file));
    }

    private List<String> problems() {
        return certificates.problems().stream()
                .map(each -> each.what() + ": " + each.cause())
                .toList();
    }

    private CertificateReport check(String type, String... hosts) throws IOException {
        return new CertificateHandlers(certificates, names, this::now).check(type, List.of(hosts));
    }

    /** Makes own.crt, valid for 90 days, with an intermediate and a root CA. */
    private void createOwn(String keyOptions) throws IOException {
        openssl.create("root", "/CN=Root", Openssl.EC + " -days 900");
        openssl.create("mid", "/CN=Mid", Openssl.EC + " -days 900" + Openssl.signedBy("root"));
        openssl.create(
                "own",
                "/CN=own",
                keyOptions
                        + " -days 90 -addext subjectAltName=DNS:Own.example.com,IP:10.1.2.3"
                        + Openssl.signedBy("mid"));
    }

    private void installOwn() throws IOException {
        createOwn(Openssl.EC);
        openssl.sh(
                "cp own.key web/conf/server.key; cp own.crt web/conf/server.crt;"
                        + " cat root.crt mid.crt >web/conf/cacert.crt");
    }

    @Test
    void nothing_happens_before_the_setup() throws Exception {
        certificates.renewIfDue(true);

        assertThat(conf).isEmptyDirectory();
        assertThat(certificates.obstacle()).contains("safekit webservercfg");
        assertThat(problems()).isEmpty();
        assertThat(check("all").exitCode()).isEqualTo(1);
    }

    @Test
    void a_restricted_node_gets_a_certificate_for_its_own_names_and_no_key_of_the_ca()
            throws Exception {
        String xml =
                """
                <cluster><lans><lan name="default"><node name="pair" addr="10.9.0.1"/>
                <node name="spare" addr="10.9.0.3" access="restricted"/></lan></lans></cluster>
                """;
        ClusterConfig config = ClusterReader.read("cluster.xml", xml).usable();
        var cluster =
                new Cluster(
                        config,
                        "pair",
                        "",
                        ClusterFiles.Applied.of(xml, new byte[32], 0, false).key());
        var issuing =
                new Certificates(
                        new ServerNames(names.home(), () -> cluster), shared, openssl, this::now);
        issuing.setUp(reporter);
        issuing.renewIfDue(false);
        String entry = shared.get("certificate/spare");
        issuing.renewIfDue(false);
        assertThat(shared.get("certificate/spare")).isNotNull().isEqualTo(entry);

        shared.put(Certificates.CA_ENTRY, null);
        var own =
                new Cluster(
                        config,
                        "spare",
                        "",
                        ClusterFiles.Applied.of(xml, new byte[64], 0, false).key());
        var spare =
                new Certificates(
                        new ServerNames(names.home(), () -> own), shared, openssl, this::now);
        spare.renewIfDue(false);

        assertThat(spare.certifiedNames())
                .contains("spare", "10.9.0.3")
                .doesNotContain("pair", "10.9.0.1");
        openssl.sh("openssl verify -CAfile web/conf/cacert.crt web/conf/server.crt");
    }

    @Test
    void the_setup_issues_once() throws Exception {
        certificates.setUp(reporter);
        var first = certificates.identity();
        certificates.setUp(reporter);

        assertThat(certificates.identity()).isNotNull().isEqualTo(first);
        assertThat(certificates.certifiedNames()).contains("localhost", "127.0.0.1", "::1");
        assertThat(Files.getPosixFilePermissions(conf.resolve("server.key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(check("all", "localhost").errors()).isEmpty();
        openssl.sh(
                "openssl pkey -in web/conf/server.key -noout; openssl x509 -in web/conf/cacert.crt"
                        + " -noout -fingerprint -sha256 | grep =%s$"
                                .formatted(certificates.fingerprint()));
    }

    @Test
    void a_certificate_is_renewed_60_days_before_it_expires() throws Exception {
        certificates.setUp(reporter);
        String first = read("server.crt");

        elapsed = Duration.ofDays(335);
        certificates.renewIfDue(true);
        assertThat(read("server.crt")).isEqualTo(first);

        elapsed = Duration.ofDays(338);
        certificates.renewIfDue(false);
        assertThat(read("server.crt")).isNotEqualTo(first);
    }

    @Test
    void a_later_alias_outside_the_constraints_is_left_out_until_there_is_a_new_ca()
            throws Exception {
        certificates.setUp(reporter);
        Files.writeString(
                conf.resolve("httpd.conf"),
                "\ufeffDefine ServerAlias \"A.example, 127.9.9.9\"\r\n");

        certificates.renewIfDue(false);
        assertThat(certificates.certifiedNames()).contains("127.9.9.9").doesNotContain("a.example");
        assertThat(certificates.problems())
                .singleElement()
                .matches(each -> each.code() == ProblemCode.CA_EXCLUDES_NAME)
                .matches(each -> each.subject().item().equals("a.example"));

        certificates.renew(false, true, reporter);
        assertThat(certificates.certifiedNames()).contains("a.example");
        assertThat(problems()).isEmpty();
    }

    @Test
    void the_ca_of_an_earlier_release_keeps_certifying_all_names_and_is_reported()
            throws Exception {
        CertifiedKey old = openssl.issue(null, NameScope.UNLIMITED, List.of("a"), now()).ca();
        shared.put(Certificates.CA_ENTRY, old.encodedCertificate() + " " + old.key().base64());
        Files.writeString(conf.resolve("httpd.conf"), "Define ServerAlias a.example");

        certificates.renewIfDue(false);

        assertThat(certificates.certifiedNames()).contains("a.example");
        assertThat(certificates.problems())
                .singleElement()
                .matches(each -> each.code() == ProblemCode.CA_UNCONSTRAINED);
    }

    @Test
    void the_ca_of_another_node_replaces_the_former_one_and_keeps_other_cas() throws Exception {
        certificates.setUp(reporter);
        String former = read("cacert.crt");
        openssl.create("other", "/O=SafeKit for Linux/CN=Other cluster", Openssl.EC);
        openssl.sh("cat other.crt >>web/conf/cacert.crt");
        CertifiedKey next = openssl.issue(null, names.scope(), List.of("node2"), now()).ca();
        var changed = new CountDownLatch(1);
        String fingerprint = X509.fingerprint(X509.der(next.certificate()));
        certificates.addListener(() -> {
            if (certificates.fingerprint().equals(fingerprint)) {
                changed.countDown();
            }
        });

        try (var board = new ProblemBoard();
                Certificates running = certificates) {
            running.start(board);
            shared.put(Certificates.CA_ENTRY, next.entry(names.scope()));
            assertThat(changed.await(120, TimeUnit.SECONDS)).isTrue();
        }

        assertThat(read("cacert.crt"))
                .doesNotContain(former)
                .contains(Files.readString(directory.resolve("other.crt")));
        assertThat(check("all").errors()).isEmpty();
    }

    @Test
    void a_crash_between_the_key_and_the_certificate_is_repaired() throws Exception {
        certificates.setUp(reporter);
        String old = read("server.crt");
        certificates.renew(false, false, reporter);
        Files.writeString(conf.resolve("server.crt"), old);

        certificates.renewIfDue(false);

        assertThat(check("all").errors()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "-newkey rsa:2048, pkey -traditional",
        "-newkey rsa:2048, pkey",
        "-newkey ec -pkeyopt ec_paramgen_curve:P-384, ec",
        "-newkey ed25519, pkey"
    })
    void own_files_are_read_in_any_format_and_order(String key, String convert) throws Exception {
        createOwn(key);
        openssl.sh(
                """
                { printf '\\357\\273\\277'; openssl %s -in own.key; } | sed 's/$/\\r/' >web/conf/server.key
                { printf %%s "$(cat mid.crt)"; openssl x509 -in own.crt -text; } >web/conf/server.crt
                openssl x509 -in root.crt -outform DER >web/conf/cacert.crt
                cat own.crt mid.crt root.crt >chain
                """
                        .formatted(convert));

        var identity = requireNonNull(certificates.identity());

        assertThat(identity.chain()).isEqualTo(Files.readString(directory.resolve("chain")));
        assertThat(identity.privateKey()).startsWith("-----BEGIN PRIVATE KEY-----");
        assertThat(check("all", "own.example.com", "10.1.2.3").errors()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "-newkey ed25519, is Ed25519",
        "-newkey ec -pkeyopt ec_paramgen_curve:P-521, is P-521",
        Openssl.EC + " -addext extendedKeyUsage=anyExtendedKeyUsage, without serverAuth",
        Openssl.EC + " -addext keyUsage=keyAgreement, lacks digitalSignature",
        Openssl.EC + " -sha1, is signed with SHA1withECDSA"
    })
    void what_browsers_refuse_gets_a_warning(String options, String finding) throws Exception {
        createOwn(options);
        openssl.sh("cp own.key web/conf/server.key; cat own.crt mid.crt >web/conf/server.crt");

        CertificateReport report = check("server");

        assertThat(report.warnings())
                .filteredOn(each -> each.contains("browsers"))
                .singleElement()
                .asString()
                .contains(finding);
        assertThat(report.exitCode()).isZero();
    }

    @Test
    void own_files_are_never_overwritten_even_when_expired() throws Exception {
        installOwn();
        CertificateFiles before = CertificateFiles.read(names.home());

        certificates.setUp(reporter);
        elapsed = Duration.ofDays(61);
        assertThat(problems()).isEmpty();
        elapsed = Duration.ofDays(76);
        assertThat(problems()).singleElement().asString().contains("expires on");
        assertThat(check("all").exitCode()).isZero();
        elapsed = Duration.ofDays(91);
        certificates.renewIfDue(true);

        assertThat(problems()).singleElement().asString().contains("expired on", "cannot renew");
        assertThat(check("server", "other.example.com").errors())
                .satisfiesExactly(
                        first -> assertThat(first).contains("'CN=own' expired on"),
                        second -> assertThat(second).endsWith("not cover other.example.com"));
        assertThatThrownBy(() -> certificates.renew(false, false, reporter))
                .hasMessageContaining("safekit certificate renew --replace");
        assertThat(CertificateFiles.read(names.home())).isEqualTo(before);
    }

    @Test
    void own_files_are_replaced_on_request_with_a_backup() throws Exception {
        installOwn();
        String key = read("server.key");

        certificates.renew(true, false, reporter);

        assertThat(read("server.key.backup1")).isEqualTo(key);
        assertThat(steps).contains("Kept " + conf.resolve("server.crt.backup1"));
        assertThat(requireNonNull(check("all").server()).fromClusterCa()).isTrue();
    }

    @Test
    void a_key_among_the_authorities_does_not_become_readable() throws Exception {
        installOwn();
        openssl.sh("cat root.key >>web/conf/cacert.crt; chmod 600 web/conf/cacert.crt");

        certificates.renew(true, false, reporter);

        assertThat(check("all").errors()).isEmpty();
        assertThat(Files.getPosixFilePermissions(conf.resolve("cacert.crt")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void own_files_may_be_links_into_the_directory_of_another_account() throws Exception {
        installOwn();
        openssl.sh(
                "mkdir acme; mv web/conf/server.key acme/1.key; ln -s 1.key acme/key;"
                        + " chown -hR nobody acme; ln -s ../../acme/key web/conf/server.key");

        assertThat(certificates.identity()).isNotNull();
    }

    @Test
    void a_key_that_is_copied_before_its_certificate_stays() throws Exception {
        certificates.setUp(reporter);
        var served = certificates.identity();
        createOwn(Openssl.EC);
        openssl.sh("cp own.key web/conf/server.key");

        certificates.renewIfDue(true);

        assertThat(conf.resolve("server.key"))
                .hasSameTextualContentAs(directory.resolve("own.key"));
        assertThat(problems()).singleElement().asString().contains("is not the key of");
        assertThat(certificates.identity()).isEqualTo(served);

        openssl.sh("cp own.crt web/conf/server.crt");
        assertThat(problems()).isEmpty();
        assertThat(certificates.certifiedNames()).containsExactly("own.example.com", "10.1.2.3");
        assertThat(check("all").errors()).singleElement().asString().contains("the CA 'CN=Mid'");
    }

    @Test
    void files_that_are_copied_during_a_renewal_stay() throws Exception {
        Issuer slow =
                (ca, scope, hosts, now) -> {
                    installOwn();
                    return openssl.issue(ca, scope, hosts, now);
                };

        new Certificates(names, shared, slow, this::now).setUp(reporter);

        assertThat(conf.resolve("server.crt"))
                .hasSameTextualContentAs(directory.resolve("own.crt"));
    }

    @ParameterizedTest
    @CsvSource({
        "openssl pkey -aes128 -passout pass:test -in own.key >web/conf/server.key, is encrypted",
        "openssl ec -aes128 -passout pass:test -in own.key >web/conf/server.key, is encrypted",
        "cp mid.key web/conf/server.key, is not the key of",
        "cp own.crt web/conf/server.key, contains no private key",
        "rm web/conf/server.key, server.key does not exist",
        "ln -sf gone web/conf/server.crt, server.crt is not a regular file",
        "head -3 own.crt >web/conf/server.crt, server.crt is damaged at line 1",
        "true >web/conf/server.crt, server.crt contains no certificate"
    })
    void unusable_files_are_explained_and_stay(String damage, String message) throws Exception {
        installOwn();
        openssl.sh(damage);
        CertificateFiles before = CertificateFiles.read(names.home());

        assertThatThrownBy(() -> certificates.setUp(reporter)).hasMessageContaining(message);

        assertThat(certificates.obstacle()).contains(message);
        assertThat(problems()).singleElement().asString().contains(message);
        assertThat(check("all").errors()).singleElement().asString().contains(message);
        assertThat(CertificateFiles.read(names.home())).isEqualTo(before);
    }

    @Test
    void a_missing_tool_is_named() {
        assertThatThrownBy(() ->
                        new PkiProcess(names.home())
                                .issue(null, names.scope(), List.of("a"), now()))
                .hasMessageContaining("private/lib/web failed");
    }

    private record Steps(List<String> steps) implements Reporter {
        @Override
        public void step(String text) {
            steps.add(text);
        }

        @Override
        public void warn(String text) {
            steps.add(text);
        }

        @Override
        public void scriptOutput(byte[] bytes) {}

        @Override
        public void progress(Progress progress) {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public boolean isAbandoned() {
            return false;
        }
    }
}
