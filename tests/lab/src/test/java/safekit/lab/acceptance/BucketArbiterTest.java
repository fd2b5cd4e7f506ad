package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.product.BucketServer.CREDENTIALS;
import static safekit.lab.product.BucketServer.LOCKS;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.host.Outcome;
import safekit.lab.product.BucketServer;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** Adding a bucket as arbiter, and what status says when it fails. */
@EnabledIf(
        value = "safekit.lab.product.BucketServer#isInstalled",
        disabledReason = "MinIO is not installed: packaging/prepare bucket")
class BucketArbiterTest extends WithArbiter {
    private BucketServer store;

    @Override
    NotesModule module() {
        return UNPROTECTED;
    }

    @BeforeAll
    void start() {
        store = new BucketServer(pair.lab());
        pair.paired();
    }

    @BeforeEach
    void the_pair_has_no_arbiter() {
        store.setFaults("none");
        node1.order("arbiter", "remove");
    }

    private Outcome add(Node node, String variables, String arguments) {
        return node.sh(variables + " safekit/safekit arbiter add -m notes " + arguments);
    }

    private void isRefused(Outcome outcome, String cause) {
        assertThat(outcome.exit()).as("%s", outcome).isOne();
        assertThat(outcome.err()).contains(cause);
        assertThat(node1.sh("cat safekit/modules/notes/conf/userconfig.xml").out())
                .doesNotContain("arbiter");
    }

    private void protect() {
        store.addAsArbiter(node1).orThrow();
        protectedPair();
    }

    @ParameterizedTest
    @CsvSource({
        "ignore-if-match, ignores the condition If-Match",
        "ignore-if-none-match, ignores the condition If-None-Match",
        "stale, outdated object",
        "repeat, rejects a write",
        "two-sites, several active sites",
        "503, answers 503",
        "wrong-clock, clock differs"
    })
    void a_store_that_misbehaves_is_refused(String fault, String cause) {
        store.setFaults(fault);
        isRefused(store.addAsArbiter(node1), cause);
    }

    /** As Ceph and Cloudflare R2 are described to behave. */
    @ParameterizedTest
    @ValueSource(strings = {"unquoted-etags", "one-write-a-second"})
    void a_store_with_a_harmless_quirk_grants_one_lock(String quirk) {
        store.setFaults(quirk);
        store.addAsArbiter(node1).orThrow();
        setArbiterTimeout(TIMEOUT.multipliedBy(2));
        Node primary = protectedPair();
        pair.lab().cut(Cut.between("node1", "node2"));
        try {
            primary.becomes("ALONE Ready").logged(GRANTED).neverLogged(REFUSED);
            pair.peer(primary).becomes("WAIT NotReady").neverLogged(GRANTED);
            awaitResource(pair.peer(primary), "arbiter.lock", "remote");
        } finally {
            pair.lab().heal();
        }
        protectedPair();
        awaitStatus(node1, LOCKS + ", working");
    }

    @Test
    void an_old_minio_is_refused() {
        store.restart("2023", BucketServer.SECRET_KEY);
        try {
            isRefused(store.addAsArbiter(node1), "ignores the condition If-None-Match");
        } finally {
            store.restart();
        }
    }

    @Test
    void a_mistake_is_named_and_changes_nothing() {
        String endpoint = " --endpoint " + store.endpoint();
        isRefused(add(node1, "", LOCKS + endpoint), "AWS_ACCESS_KEY_ID");
        isRefused(
                add(node1, CREDENTIALS + "AWS_ACCESS_KEY_ID=other", LOCKS + endpoint),
                "does not know the access key");
        isRefused(add(node1, CREDENTIALS, "s3://missing" + endpoint), "does not exist");
        isRefused(add(node1, CREDENTIALS, "s3://safekit/../x" + endpoint), "s3://BUCKET/PREFIX");
        isRefused(add(node1, CREDENTIALS, LOCKS + endpoint + "/safekit"), "without a path");
        isRefused(add(node1, CREDENTIALS, LOCKS + " --endpoint " + store.address()), "refused");
        pair.lab().cut(Cut.between("node2", "store"));
        try {
            isRefused(store.addAsArbiter(node1), "node2 cannot use");
        } finally {
            pair.lab().heal();
        }
    }

    @Test
    void status_names_a_wrong_clock_and_a_deleted_object() {
        protect();
        store.setFaults("wrong-clock");
        awaitStatus(node1, "clock differs");
        awaitStatus(node2, "automatic failover is not possible");
        store.setFaults("none");
        awaitStatus(node1, "All is well.");
        store.deleteLocks();
        awaitStatus(node1, "the lock object in " + LOCKS + " was deleted");
        awaitStatus(node1, LOCKS + ", working");
    }

    @Test
    void a_revoked_key_is_reported_and_can_be_replaced_while_the_module_runs() {
        protect();
        store.restart("2025", "another-secret");
        try {
            awaitStatus(node1, "The secret key is wrong");
            add(node2, "AWS_SECRET_ACCESS_KEY=another-secret", LOCKS + "/").orThrow();
            awaitStatus(node1, "All is well.");
            pair.nodes().forEach(node -> node.neverLogged("Local state <any>"));
        } finally {
            store.restart();
        }
    }

    @Test
    void the_lock_works_again_after_a_new_cluster_key() {
        protect();
        node1.safekit("cluster", "genkey").orThrow();
        node1.safekit("-H", "*", "-G").orThrow();
        Await.until(
                "a node has replaced the lock",
                PROGRESS,
                () -> pair.describe().contains("another cluster key"));
        awaitStatus(node1, LOCKS + ", working");
    }

    @Test
    void the_secret_key_is_only_in_two_private_files() {
        protect();
        node1.sh(
                        "safekit/safekit snapshot -m notes snapshot.zip && python3 -m zipfile -e snapshot.zip snapshot")
                .orThrow();
        for (Node node : pair.nodes()) {
            assertThat(
                            node.sh(
                                            "grep -rlF '%s' . | xargs stat -c '%%a %%n'"
                                                    .formatted(BucketServer.SECRET_KEY))
                                    .out()
                                    .lines())
                    .containsExactlyInAnyOrder(
                            "600 ./var/buckets", "600 ./var/webconf/shared.json");
        }
    }

    @Test
    void an_http_proxy_resolves_the_endpoint() {
        add(
                        node1,
                        CREDENTIALS,
                        "s3://safekit/proxied --endpoint http://store.invalid --proxy "
                                + store.proxy())
                .orThrow();
        awaitStatus(node2, "s3://safekit/proxied, working");
    }

    @Test
    void tls_trusts_the_cas_of_the_system() {
        String certificate =
                store.sh(
                                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=store -addext subjectAltName=DNS:store.test -keyout store.key -out store.pem && sync -f . && cat store.pem")
                        .orThrow()
                        .out();
        store.restart();
        String overlay = "echo '%s' >>%s && mount --bind %2$s %s";
        pair.nodes()
                .forEach(node ->
                        node.sh(
                                        "cp /etc/hosts names && "
                                                + overlay.formatted(
                                                        store.address() + " store.test",
                                                        "names",
                                                        "/etc/hosts"))
                                .orThrow());
        String arguments = LOCKS + " --endpoint store.test:9002";
        isRefused(add(node1, CREDENTIALS, arguments), "TLS failed");
        pair.nodes()
                .forEach(node ->
                        node.sh(
                                        overlay.formatted(
                                                certificate,
                                                "cas",
                                                "/etc/ssl/certs/ca-certificates.crt"))
                                .orThrow());
        add(node1, CREDENTIALS, arguments).orThrow();
        awaitStatus(node2, LOCKS + ", working");
    }
}
