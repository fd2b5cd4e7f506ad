package safekit.lab.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.acceptance.WebClient.API;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import safekit.lab.acceptance.WebClient.Response;
import safekit.lab.host.Await;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;

/** The web service of one node with bad input, plain HTTP, LDAP and OpenID Connect. */
@Tag("lab")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WebGuardsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String PASSWORD = "tangerine & 7 owls";
    private static final String LIGHT_MODULE = "<safe><service mode=\"light\">%s</service></safe>";

    private Servers servers;
    private Node node;
    private WebClient anonymous;
    private WebClient admin;

    @BeforeAll
    void open() throws Exception {
        servers = Servers.open(1, "farm");
        node = servers.nodes().getFirst();
        node.safekit("webservercfg", "-passwd", PASSWORD).orThrow();
        anonymous = WebClient.of(servers.lab(), node);
    }

    @AfterAll
    void close() {
        if (servers != null) {
            servers.close();
        }
    }

    @BeforeEach
    void logIn() throws IOException {
        write(node.safe().resolve("web/conf/httpd.conf"), "Define usefile\n");
        Await.until("HTTPS is served", TIMEOUT, anonymous::isServed);
        admin = anonymous.loggedIn("admin", PASSWORD);
    }

    private void write(Path file, String text) throws IOException {
        Files.writeString(node.host().path(file), text);
    }

    private void configure(String defines) throws IOException {
        write(node.safe().resolve("web/conf/httpd.conf"), defines);
        node.safekit("webserver", "restart").orThrow();
    }

    @Test
    void port_9010_redirects_unless_plain_http_is_chosen() {
        WebClient plain =
                anonymous.at(anonymous.base().replace("https", "http").replace("9453", "9010"));
        node.sh("touch var/webservice/port-9010-open").orThrow();
        node.safekit("webserver", "restart").orThrow();
        assertThat(plain.get("/login").hasStatus(307).header("Location"))
                .isEqualTo(anonymous.base() + "/login");
        node.sh("rm var/webservice/port-9010-open").orThrow();
        node.safekit("webservercfg", "--http", "-passwd", PASSWORD).orThrow();
        try {
            plain.get(API + "/level").hasStatus(401);
            WebClient user = plain.loggedIn("admin", PASSWORD);
            user.get(API + "/level").hasStatus(200);
            assertThat(user.get(API + "/events").hasStatus(200).type()).endsWith("event-stream");
            assertThat(anonymous.isServed()).isFalse();
        } finally {
            node.safekit("webservercfg", "--https", "-passwd", PASSWORD).orThrow();
        }
    }

    private Response upload(String module, Map<String, String> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(UTF_8));
            }
        }
        String path = API + "/modules?wait=60&module=" + module;
        return admin.send("POST", path, "application/zip", bytes.toByteArray());
    }

    private static Map<String, String> moduleWith(String name, String content) {
        return Map.of("conf/userconfig.xml", LIGHT_MODULE.formatted(""), name, content);
    }

    @Test
    void an_uploaded_archive_stays_inside_its_module() throws IOException {
        upload("good", moduleWith("bin/note", "text")).hasStatus(200);
        for (String name : List.of("../../escaped", node.host().disk() + "/escaped")) {
            assertThat(upload("slip", moduleWith(name, "text")).hasStatus(422).body())
                    .contains("escaped");
        }
        assertThat(node.sh("find . -name escaped -o -name slip").out()).isEmpty();
    }

    @Test
    void a_zip_bomb_and_an_oversized_body_are_refused() throws IOException {
        Response bomb = upload("bomb", moduleWith("bin/zeros", "0".repeat(300 << 20)));
        assertThat(bomb.status()).as(bomb.body()).isIn(413, 422);
        assertThat(node.sh("find . -name zeros").out()).isEmpty();
        admin.post(API + "/modules/farm/printi", " ".repeat(20_000)).hasStatus(413);
        admin.get(API + "/level").hasStatus(200);
    }

    @Test
    void xml_entities_read_no_file() throws IOException {
        Path file = node.host().disk().resolve("private.txt");
        write(file, "content-of-the-file");
        String doctype = "<!DOCTYPE safe [<!ENTITY e SYSTEM \"file://" + file + "\">]>";
        byte[] cluster = (doctype + "<cluster>&e;</cluster>").getBytes(UTF_8);
        Response checked =
                admin.send("POST", API + "/cluster/config/check", "application/xml", cluster);
        assertThat(checked.body()).contains("DOCTYPE").doesNotContain("content-of-the-file");

        String module = doctype + LIGHT_MODULE.formatted("&e;");
        upload("entity", Map.of("conf/userconfig.xml", module)).hasStatus(200);
        Response applied = admin.post(API + "/modules/entity/config/apply-local?wait=60", "{}");
        assertThat(admin.get(applied.hasStatus(422).header("Location")).body())
                .contains("DOCTYPE")
                .doesNotContain("content-of-the-file");
    }

    @Test
    void a_path_cannot_leave_the_module() {
        for (String up : List.of("../../", "..%2f..%2f", "%2e%2e/%2e%2e/")) {
            Response response =
                    admin.get(API + "/modules/farm/config/files/" + up + "web/conf/user.conf");
            assertThat(response.status()).as(up).isIn(400, 404);
        }
    }

    @Test
    void guessing_is_throttled_without_locking_out_other_users() {
        node.safekit("user", "add", "bob", "--role", "Monitor", "-passwd", PASSWORD).orThrow();
        anonymous.tryLogin("bob", "guess").hasStatus(401);
        int guesses = 1;
        while (anonymous.tryLogin("bob", "guess " + guesses).status() == 401) {
            assertThat(++guesses).isLessThan(10);
        }
        assertThat(anonymous.tryLogin("bob", PASSWORD).hasStatus(429).header("Retry-After"))
                .matches("\\d+");
        anonymous.tryLogin("admin", PASSWORD).hasStatus(200);
    }

    @Test
    void a_user_of_openldap_logs_in_with_the_role_of_a_group() throws IOException {
        startDirectory();
        configure(
                """
                Define useldap
                Define searchurl "ldap://127.0.0.1:3890/DC=example?uid, memberOf?sub?(objectClass=*)"
                Define controlgroup "CN=operators, DC=example"
                """);
        anonymous.tryLogin("carol", "wrong").hasStatus(401);
        anonymous.tryLogin("admin", PASSWORD).hasStatus(401);
        admin.get(API + "/level").hasStatus(401);
        assertThat(anonymous.loggedIn("carol", "right").get(API + "/me").body())
                .contains("\"carol\"", "CONTROL");
    }

    private void startDirectory() throws IOException {
        write(
                node.host().disk().resolve("slapd.conf"),
                """
                include /etc/ldap/schema/core.schema
                include /etc/ldap/schema/cosine.schema
                moduleload /usr/lib/ldap/back_mdb
                database mdb
                suffix "dc=example"
                directory /tmp
                """);
        write(
                node.host().disk().resolve("entries.ldif"),
                """
                dn: dc=example
                objectClass: domain

                dn: uid=carol,dc=example
                objectClass: account
                objectClass: simpleSecurityObject
                userPassword: right

                dn: cn=operators,dc=example
                objectClass: groupOfNames
                member: uid=carol,dc=example
                """);
        node.sh("/usr/sbin/slapadd -f slapd.conf -l entries.ldif").orThrow();
        node.sh("/usr/sbin/slapd -f slapd.conf -h ldap://127.0.0.1:3890").orThrow();
    }

    @Test
    void a_user_of_an_openid_provider_logs_in_with_the_role_of_a_claim() throws Exception {
        try (var provider = new LocalOpenIdProvider(node.host())) {
            configure(
                    """
                    Define useopenid
                    Define OIDCProviderMetadataURL "%s/.well-known/openid-configuration"
                    Define OIDCClientID safekit
                    Define OIDCClientSecret client-secret
                    Define ControlClaim "roles:SKControl"
                    """
                            .formatted(provider.issuer()));
            Response begun = anonymous.get("/openid");
            String url = begun.header("Location");
            assertThat(url).as(begun.body()).startsWith(provider.issuer() + "/authorize?");
            String back = "/openid?state=" + field(url, "state") + "&code=" + field(url, "nonce");
            anonymous.get(back).hasStatus(401);
            WebClient browser = anonymous.with("Cookie", begun.cookie("openidSK"));
            String session = browser.get(back).hasStatus(200).cookie("sessionSK");
            assertThat(anonymous.with("Cookie", session).get(API + "/me").body())
                    .contains("\"ann\"", "CONTROL");
            browser.get(back).hasStatus(401);
        }
    }

    private static String field(String url, String name) {
        return url.replaceFirst(".*[?&]" + name + "=([^&]*).*", "$1");
    }
}
