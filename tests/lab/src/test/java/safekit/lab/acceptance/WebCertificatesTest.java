package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;

/** The cluster CA and the nodes' certificates, issued by the installed tool. */
@Tag("lab")
class WebCertificatesTest {
    private static final String VERIFY =
            "openssl verify -x509_strict -purpose sslserver -verify_hostname localhost"
                    + " -CAfile safekit/web/conf/cacert.crt safekit/web/conf/server.crt";

    private static final String FOREIGN_CERTIFICATE =
            """
            grep -o '"MII[^"]*' var/webconf/shared.json | cut -d ' ' -f 2 | base64 -d >ca.der &&
            openssl pkey -inform DER -in ca.der -out ca.key && cd safekit/web/conf &&
            openssl req -x509 -nodes -subj /CN=bank.test -addext subjectAltName=DNS:bank.test \
                -CA cacert.crt -CAkey ../../../ca.key -keyout server.key -out server.crt
            """;

    private static void join(Node member, Node joining) {
        String shown = joining.safekit("cluster", "invite").orThrow().out();
        String line = shown.lines().filter(each -> each.contains("join")).findFirst().orElseThrow();
        member.safekit(line.strip().replaceFirst("^safekit ", "").split(" ")).orThrow();
    }

    private static String ca(Node node) {
        return node.sh("cat safekit/web/conf/cacert.crt").out();
    }

    private static void awaitCertificate(Node node, String ca) {
        Await.until(
                "the node has a certificate from the cluster CA",
                OnServers.PROGRESS,
                () -> ca(node).equals(ca) && node.sh(VERIFY).out().contains(": OK"));
    }

    @Test
    void a_node_that_joins_later_issues_its_certificate_and_follows_a_new_ca() {
        try (Servers servers = Servers.installed(2, "notes", (_, _) -> {}, "default")) {
            Node node1 = servers.nodes().get(0);
            Node node2 = servers.nodes().get(1);
            node1.safekit("certificate", "renew").orThrow();
            String first = ca(node1);

            join(node1, node2);
            awaitCertificate(node2, first);
            node2.sh(VERIFY.replace("hostname localhost", "ip 10.77.0.2")).orThrow();
            assertThat(
                            node2.sh("safekit/web/bin/checkcert -t all -h localhost -i 127.0.0.1")
                                    .orThrow()
                                    .out())
                    .contains("Renewal:  automatic");
            assertThat(
                            node2.sh(
                                            "safekit/web/bin/checkcert -h other.example 2>&1; echo exit $?")
                                    .out())
                    .contains("does not cover other.example", "exit 1");
            assertThat(node2.sh("safekit/web/bin/initssl sca 2>&1").out())
                    .contains("safekit webservercfg");

            node2.safekit("certificate", "renew", "--new-ca").orThrow();
            assertThat(ca(node2)).doesNotContain(first);
            awaitCertificate(node1, ca(node2));
            node2.sh(VERIFY.replace("localhost", "node2")).orThrow();

            // Unlike openssl req, keytool can make a certificate that is near the end of its life.
            node1.sh(
"""
cd safekit/web/conf &&
%s/bin/keytool -genkeypair -keyalg RSA -dname CN=own -startdate -81d \
    -validity 90 -keystore own.p12 -storepass secret &&
openssl pkcs12 -in own.p12 -passin pass:secret -nodes -out own.pem &&
openssl pkey -in own.pem -out server.key &&
openssl x509 -in own.pem -out server.crt
"""
                                    .formatted(System.getProperty("java.home")))
                    .orThrow();
            Await.until(
                    "status warns about the expiry",
                    OnServers.PROGRESS,
                    () ->
                            node2.safekit("status")
                                    .out()
                                    .matches("(?s).*expires\\s+on.*CERTIFICATE_DATES.*"));
        }
    }

    @Test
    void a_command_reaches_another_cluster_through_its_web_service() {
        try (Servers servers = Servers.installed(1, "notes", (_, _) -> {}, "default")) {
            Node node = servers.nodes().getFirst();
            node.safekit("webservercfg", "-passwd", "topsecret1").orThrow();
            String key = node.safekit("apikey", "create", "Monitor", "ci").orThrow().out().strip();
            String remote = "SAFEKIT_API_KEY=%s safekit/safekit -H %s 2>&1";

            assertThat(
                            node.sh(remote.formatted(key, "https://localhost checkcert"))
                                    .orThrow()
                                    .out())
                    .contains("Server=https://localhost:9453 ", "Server certificate");
            assertThat(node.sh(remote.formatted(key, "https://localhost certificate renew")).out())
                    .contains("Admin");
            assertThat(node.sh(remote.formatted("wrong", "https://localhost level")).out())
                    .contains("has refused the API key");
            assertThat(node.sh(remote.formatted(key, "http://localhost level")).out())
                    .contains("redirects to https://localhost:9453");

            // The service presents a certificate of the CA that also has a foreign name.
            String curl =
                    "curl -sS -o /dev/null --cacert safekit/web/conf/cacert.crt --resolve %1$s:9453:127.0.0.1 https://%1$s:9453/";
            node.sh(curl.formatted("node1")).orThrow();
            node.sh(FOREIGN_CERTIFICATE).orThrow();
            Await.until(
                    "curl refuses it because of the constraints",
                    OnServers.PROGRESS,
                    () -> node.sh(curl.formatted("bank.test")).err().contains("subtree violation"));
        }
    }
}
