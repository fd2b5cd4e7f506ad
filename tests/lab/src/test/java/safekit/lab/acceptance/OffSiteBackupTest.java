package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.acceptance.WithArbiter.PROGRESS;
import static safekit.lab.acceptance.WithArbiter.awaitStatus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.BucketServer;
import safekit.lab.product.Clusters;
import safekit.lab.product.Node;
import safekit.lab.product.Pair;
import safekit.lab.product.PostgresScripts;

/** Scheduled backups of PostgreSQL to a bucket, from their setup to the loss of the whole site. */
@EnabledIf(
        value = "safekit.lab.product.BucketServer#isInstalled",
        disabledReason = "MinIO is not installed: packaging/prepare bucket")
@Tag("lab")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OffSiteBackupTest {
    /** On a new server, the package may have given postgres another uid. */
    private static final String WITH_ANOTHER_UID =
            """
            sed -E 's/^(postgres:x):[0-9]+/\\1:4242/' /etc/passwd >passwd && mount --bind passwd /etc/passwd
            safekit backup restore -m notes --yes 2>&1 | grep 'setids.* user:postgres:'
            umount /etc/passwd
            """;

    private static final int ROUNDS = Integer.getInteger("backup.rounds", 3);
    private static final String SECRETS = BucketServer.CREDENTIALS + "RESTIC_PASSWORD='pass w0rd' ";
    private static final String RARELY = "0 0 29 2 *";

    private Pair pair;
    private BucketServer store;
    private Postgres postgres;

    @RegisterExtension final FailureReport report = new FailureReport(() -> pair.nodes());

    @BeforeAll
    void open() {
        pair = Pair.open(BackupRunTest.MODULE);
        store = new BucketServer(pair.lab());
        pair.nodes().forEach(PostgresScripts::installOn);
        pair.configure(BackupRunTest.MODULE);
        pair.paired();
        postgres = new Postgres(pair);
        postgres.begin();
        assertThat(set(SECRETS).orThrow().out()).contains("Created the repository");
    }

    @AfterAll
    void close() {
        try (Pair _ = pair) {
            postgres.close();
        }
    }

    private Outcome set(String variables) {
        return pair.node1()
                .sh(
                        variables
                                + " safekit/safekit backup set s3://safekit/notes -m notes --schedule '%s' --endpoint %s"
                                        .formatted(RARELY, store.endpoint()));
    }

    private List<String> backups() {
        return pair.primary()
                .attempt("backup", "list")
                .orThrow()
                .out()
                .lines()
                .filter(line -> line.matches("[0-9a-f]{8} .*"))
                .toList();
    }

    @Test
    @Order(1)
    void mistakes_are_named() {
        Node node = pair.node2();
        assertThat(set("RESTIC_PASSWORD=other").err()).contains("wrong password");
        assertThat(set("AWS_SECRET_ACCESS_KEY=other").err()).contains("The secret key is wrong");
        assertThat(node.attempt("backup", "set", "--schedule", "25:00").err())
                .contains("the hour '25'");
        assertThat(node.attempt("backup", "set", "s3://misspelled/notes").err())
                .contains("does not exist");
        assertThat(node.attempt("backup", "drill").err()).contains("has no backup");
    }

    @Test
    @Order(2)
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void each_backup_under_load_restores_to_a_database_whose_balances_add_up() {
        for (int round = 0; round < ROUNDS; round++) {
            postgres.awaitProgress(PROGRESS);
            pair.node1().order("backup", "now");
            pair.node2()
                    .order(
                            "backup",
                            "drill",
                            "--check",
                            Postgres.checkOfCopy("." + pair.node2().replicated()));
        }
        assertThat(backups()).hasSize(ROUNDS).allMatch(line -> line.endsWith("node2"));
        assertThat(pair.node2().attempt("backup", "drill", "--check", "false").err())
                .contains("the check failed");
        assertThat(pair.node2().sh("ls").out()).doesNotContain("safekit-drill");
        postgres.nothingIsLost();
    }

    @Test
    @Order(3)
    void an_aborted_backup_is_a_problem_and_is_not_listed() {
        List<String> before = backups();
        Node primary = pair.primary();
        primary.order("backup", "set", "--spool", "1");
        primary.sh("head -c 2M /dev/zero >replicated/busy").orThrow();
        primary.host()
                .launch(
                        primary.host().disk().resolve("writer.out"),
                        "sh",
                        "-c",
                        "until rm enough; do head -c 2M /dev/zero 1<>replicated/busy; done");
        assertThat(primary.attempt("backup", "now").err()).contains("limit of 1 MiB");
        primary.sh("touch enough").orThrow();
        awaitStatus(primary, "the latest backup failed on node2");
        assertThat(backups()).isEqualTo(before);
        primary.order("backup", "set", "--spool", "1024").order("backup", "now");
        awaitStatus(primary, "All is well.");
    }

    @Test
    @Order(4)
    void the_schedule_follows_the_roles() {
        postgres.close();
        pair.node1().stop().becomes("STOP NotReady");
        awaitStatus(pair.node2(), "no backup can be taken while node2 runs alone");
        pair.node2().order("backup", "set", "--schedule", "* * * * *");
        pair.whole();
        Await.until(
                "node1 has taken a backup",
                PROGRESS.multipliedBy(4),
                () -> backups().getFirst().endsWith("node1"));
        pair.node2().order("backup", "set", "--schedule", RARELY);
        Await.until(
                "no backup runs",
                PROGRESS,
                () -> !pair.node1().attempt("backup", "list").out().contains("Running"));
    }

    @Test
    @Order(5)
    void a_restore_asks_first_and_keeps_what_it_replaces() {
        Node primary = pair.primary();
        Node secondary = pair.peer(primary);
        postgres.ask("drop table promises");
        primary.sh("echo precious >replicated/newer").orThrow();
        assertThat(secondary.attempt("backup", "restore", "--to", "var").err())
                .contains("not an empty directory");
        secondary.order("backup", "restore", "--to", "old copy");
        secondary
                .sh("test -e 'old copy'$PWD/replicated/pg/PG_VERSION && rm -r 'old copy'")
                .orThrow();
        assertThat(secondary.attempt("backup", "restore", "--yes").err())
                .contains("on the primary");
        assertThat(primary.sh("echo no | safekit/safekit backup restore -m notes").out())
                .contains("This replaces", "Nothing was changed");

        primary.sh("echo yes | safekit/safekit backup restore -m notes").orThrow();
        pair.converges();
        postgres.nothingIsLost();
        assertThat(primary.sh("cat safekit-restore-*/replaced$PWD/replicated/newer").out())
                .isEqualTo("precious\n");
        assertThat(secondary.sh("ls replicated").out()).doesNotContain("newer");
        secondary.order("rfsverify");
    }

    /** Runs the commands that the manual prints. */
    @Test
    @Order(6)
    void a_site_is_rebuilt_from_the_bucket_the_password_and_the_manual() throws IOException {
        store.addAsArbiter(pair.node1()).orThrow();
        pair.node1().order("backup", "now");
        pair.nodes().forEach(node -> node.host().powerOff());
        pair.nodes().forEach(Node::replace);
        Clusters.apply(pair.nodes(), Clusters.of(pair.lab(), pair.nodes()));

        String manual =
                Files.readString(
                        Path.of(
                                System.getProperty("repository.root"),
                                "docs/manual/rebuilding-a-site.md"));
        String commands =
                Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
                        .matcher(manual)
                        .results()
                        .map(block -> block.group(1))
                        .collect(Collectors.joining())
                        .replace("https://s3.eu-west-3.amazonaws.com", store.endpoint())
                        .replace("eu-west-3", "us-east-1")
                        .replace("acme-ha", "safekit")
                        .replaceAll("\\bdb\\b", "notes")
                        .replace(
                                "safekit backup restore",
                                WITH_ANOTHER_UID + "safekit backup restore");
        Files.writeString(
                pair.node1().host().path(pair.node1().host().disk().resolve("rebuild")), commands);
        pair.node1()
                .sh(
                        "printf '%%s\\n' lab-access-key %s 'pass w0rd' yes | HOME=$PWD PATH=$PWD/safekit:$PATH bash -ex rebuild"
                                .formatted(BucketServer.SECRET_KEY))
                .orThrow();
        pair.converges();
        postgres.nothingIsLost();
        awaitStatus(pair.node2(), BucketServer.LOCKS + ", working");
    }
}
