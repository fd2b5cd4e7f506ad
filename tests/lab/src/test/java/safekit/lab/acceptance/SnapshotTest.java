package safekit.lab.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.FrozenDisk;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** {@code snapshot}, {@code dump} and {@code logsave} on a pair that has secrets of every kind. */
class SnapshotTest extends OnTwoNodes {
    private static final Duration DEADLINE = Await.patient(Duration.ofSeconds(30));
    private static final String WEB_PASSWORD = "web-Tr0ub4dor";
    private static final String DB_PASSWORD = "db-c0rrect-horse";
    private static final String FILE_PASSWORD = "file-b4ttery-staple";
    private static final String LDAP_PASSWORD = "ldap-0pen sesame";
    private static final String SMTP_PASSWORD = "smtp-sw0rdfish";

    /** Prints its secrets, as a script does that somebody has debugged. */
    private static final String PRESTART =
            """
            #!/bin/sh
            echo "connecting with $DB_PASSWORD"
            printf %s "$DB_PASSWORD" | base64
            cat "$SAFEUSERCONF/login" "$SAFEUSERCONF/modulekey.dat"
            """;

    SnapshotTest() {
        super(NotesModule.quick());
    }

    @BeforeAll
    void secrets() {
        node1.script("prestart", PRESTART);
        node1.sh(
                        """
                        set -e
                        cd %s
                        mkdir -p conf/notifications
                        echo '{"server": "mail", "password": "%s"}' >conf/notifications/safenotif_conf.json
                        cd modules/notes/conf
                        echo %s >login && chmod 600 login
                        sed -i 's|<var name="NOTES_PORT"|<var name="DB_PASSWORD" value="%s"/>&|' userconfig.xml
                        """
                                .formatted(node1.safe(), SMTP_PASSWORD, FILE_PASSWORD, DB_PASSWORD))
                .orThrow();
        node1.order("module", "genkey");
        node1.safekit("-H", "*", "-E", "notes").orThrow();
        node1.safekit("webservercfg", "-passwd", WEB_PASSWORD).orThrow();
        String define = "Define bindpwd \"%s\"".formatted(LDAP_PASSWORD);
        node1.sh("echo '%s' >>%s/web/conf/httpd.conf".formatted(define, node1.safe())).orThrow();
    }

    @BeforeEach
    void paired() {
        pair.paired();
    }

    /** The passwords above, and the keys and hashes that the nodes have generated. */
    private Map<String, byte[]> allSecrets() {
        var secrets = new LinkedHashMap<String, byte[]>();
        List.of(WEB_PASSWORD, DB_PASSWORD, FILE_PASSWORD, LDAP_PASSWORD, SMTP_PASSWORD)
                .forEach(each -> secrets.put(each, each.getBytes(UTF_8)));
        for (Node node : pair.nodes()) {
            String keys =
                    "%1$s/cluster/*.key %1$s/modules/notes/rival.key %2$s/modules/notes/conf/modulekey.dat"
                            .formatted(node.safevar(), node.safe());
            for (String key : find(node, keys, "[0-9a-f]{64}")) {
                secrets.put(key, HexFormat.of().parseHex(key));
                secrets.put(key + " as text", key.getBytes(UTF_8));
            }
            for (String hash : find(node, node.safe() + "/web/conf/user.conf", "\\$2\\S+")) {
                secrets.put(hash, hash.getBytes(UTF_8));
            }
            // The second line, because the first one is much the same in all keys.
            String line =
                    find(node, node.safe() + "/web/conf/server.key", "(?m)^[\\w+/=]+$").get(1);
            secrets.put(line, Base64.getDecoder().decode(line));
        }
        return secrets;
    }

    private static List<String> find(Node node, String files, String regex) {
        String text = node.sh("cat " + files).orThrow().out();
        List<String> found =
                Pattern.compile(regex).matcher(text).results().map(MatchResult::group).toList();
        assertThat(found).as(files).isNotEmpty();
        return found;
    }

    private static void holdsNone(SnapshotZip zip, Map<String, byte[]> secrets) {
        secrets.forEach((name, bytes) -> assertThat(zip.filesWith(bytes)).as(name).isEmpty());
        assertThat(zip.files().keySet()).noneMatch(name -> name.matches(".*\\.(key|zip|safe|db)"));
    }

    private static Outcome snapshot(Node node, String file) {
        String safekit = node.safe().resolve("safekit").toString();
        return node.host().exec(DEADLINE, safekit, "snapshot", "-m", "notes", file).orThrow();
    }

    @Test
    void a_snapshot_ends_while_the_primary_is_frozen_and_holds_no_secret() throws IOException {
        Map<String, byte[]> secrets = allSecrets();
        node1.order("printe", "=1+1 logged in with " + DB_PASSWORD)
                .logged("=1+1 logged in with " + DB_PASSWORD);

        try (var _ = FrozenDisk.of(node1.host())) {
            assertThat(snapshot(node1, "/dev/shm/frozen.zip").err())
                    .contains("node1: the dump cannot be saved");
        }

        SnapshotZip zip = SnapshotZip.read(node1, "/dev/shm/frozen.zip");
        holdsNone(zip, secrets);
        assertThat(node1.sh("stat -c %a /dev/shm/frozen.zip").out()).isEqualTo("600\n");
        assertThat(zip.inDump(node1, "log.txt")).contains("Local state PRIM Ready");
        assertThat(zip.inDump(node2, "log.txt")).contains("Local state SECOND Ready");
        assertThat(zip.inDump(node1, "csv/logverbose.csv"))
                .contains("\"'=1+1 logged in with ********\"");
        assertThat(zip.inDump(node1, "web/httpd.conf")).contains("Define bindpwd \"********\"");
        assertThat(zip.inDump(node1, "notifications/conf/safenotif_conf.json"))
                .contains("\"mail\"");
        assertThat(zip.inDump(node1, "missing.txt"))
                .contains("module/conf/login: only userconfig.xml");
        assertThat(zip.filesWith("connecting with ********".getBytes(UTF_8)))
                .anyMatch(name -> name.endsWith("_prestart.ulog"));
        assertThat(zip.inDump(node2, "threads/module.txt")).contains("safekit.node.module");
        for (Node node : pair.nodes()) {
            assertThat(
                            zip.file(
                                    zip.directories(node, "config_").getLast()
                                            + "module/conf/userconfig.xml"))
                    .contains("name=\"DB_PASSWORD\" value=\"********\"", "NOTES_PORT");
            assertThat(zip.inDump(node, "why.txt")).contains("notes");
            assertThat(zip.inDump(node, "tuple.txt")).contains("standing");
        }
    }

    @Test
    void a_snapshot_holds_no_api_key_passphrase_or_secret_of_a_notification_target()
            throws IOException {
        String signingKey = "hook-s1gning-k3y";
        String mailPassword = "mail-0ctopus-ink";
        String apiKey = node1.safekit("apikey", "create", "Monitor", "ci").orThrow().out().strip();
        var texts = new ArrayList<>(List.of(signingKey, mailPassword, apiKey));
        try {
            // Nothing listens on port 1, so the test delivery fails and is reported.
            notification("set webhook hook --url http://127.0.0.1:1/ --secret " + signingKey)
                    .orThrow();
            notification(
                            "set mail ops --host 127.0.0.1 --port 1 --from a@example.test"
                                    + " --to b@example.test --login robot --password "
                                    + mailPassword)
                    .orThrow();
            assertThat(notification("test").exit()).isEqualTo(1);
            for (Node node : pair.nodes()) {
                String print = node.safe() + "/private/bin/print_default_root_passphrase";
                texts.add(node.sh(print).orThrow().out().strip());
            }
            snapshot(node1, "/tmp/targets.zip");
        } finally {
            notification("disable").orThrow(); // A failing target would change the status.
        }

        Map<String, byte[]> secrets = allSecrets();
        texts.forEach(each -> secrets.put(each, each.getBytes(UTF_8)));
        SnapshotZip zip = SnapshotZip.read(node1, "/tmp/targets.zip");
        holdsNone(zip, secrets);
        assertThat(zip.inDump(node1, "commandlog.txt")).contains("apikey create", "set webhook");
    }

    private Outcome notification(String arguments) {
        String line = "%s/safekit notification %s".formatted(node1.safe(), arguments);
        return node1.host().exec(DEADLINE, "sh", "-c", line);
    }

    @Test
    void the_other_node_collects_from_a_frozen_primary() throws IOException {
        try (var _ = FrozenDisk.of(node1.host())) {
            snapshot(node2, "/dev/shm/peer.zip");
            Outcome refused = node1.attempt("snapshot", node1.host().disk() + "/frozen.zip");
            assertThat(refused.exit()).isEqualTo(1);
            assertThat(refused.err()).contains("frozen.zip cannot be written", "/dev/shm");
        }

        SnapshotZip zip = SnapshotZip.read(node2, "/dev/shm/peer.zip");
        assertThat(zip.inDump(node1, "log.txt")).contains("Local state PRIM Ready");
        assertThat(zip.inDump(node1, "threads/safeadmin.txt")).contains("safekit.node.admin");
        assertThat(zip.inDump(node2, "status.txt")).contains("MODULE", "notes");
        assertThat(zip.inDump(node2, "healthcheck.txt")).contains("[TEST]");
        assertThat(zip.inDump(node2, "clocks.txt")).containsPattern("node1: [+-]\\d+ ms");
    }

    @Test
    void a_snapshot_needs_neither_safeadmin_nor_the_other_node() throws IOException {
        Map<String, byte[]> secrets = allSecrets();
        node1.killDaemon();
        try {
            assertThat(snapshot(node1, "/tmp/dead.zip").err())
                    .contains("status.txt", "safeadmin is not running");
        } finally {
            node1.boot();
        }
        SnapshotZip dead = SnapshotZip.read(node1, "/tmp/dead.zip");
        holdsNone(dead, secrets);
        assertThat(dead.inDump(node1, "missing.txt"))
                .contains("status.txt: safeadmin is not running");
        assertThat(dead.inDump(node1, "why.txt")).contains("PRIM Ready");
        assertThat(dead.inDump(node2, "log.txt")).contains("Local state SECOND Ready");

        node2.host().powerOff();
        assertThat(snapshot(node1, "/tmp/alone.zip").err())
                .contains("nothing was collected from node2");
        SnapshotZip alone = SnapshotZip.read(node1, "/tmp/alone.zip");
        holdsNone(alone, secrets);
        assertThat(alone.file(SnapshotZip.top(node2) + "missing.txt")).contains("does not answer");
        assertThat(alone.inDump(node1, "clocks.txt")).contains("node2: unknown");
    }

    @Test
    void five_dumps_are_kept_and_those_of_safekit_8_are_left_alone() throws IOException {
        String dumps = node2.safevar() + "/snapshot/modules/notes";
        String foreign = "dump_2099_01_01_00_00_00";
        node2.sh(
                        """
                        set -e
                        mkdir -p %s && cd %1$s && mkdir %s && echo key >%2$s/server.key
                        for day in 1 2 3 4 5; do
                            dump=dump_2020_01_0${day}_00_00_00
                            mkdir $dump && echo old >$dump/log.txt && echo log.txt >$dump/.contents
                        done
                        """
                                .formatted(dumps, foreign))
                .orThrow();

        assertThat(node1.safekit("-H", "node2", "dump", "-m", "notes").orThrow().out())
                .contains("Saved " + dumps + "/dump_");
        node2.sh("for dump in %s/dump_*; do echo key >$dump/added.key; done".formatted(dumps))
                .orThrow();
        node1.sh(node1.safe() + "/safekit snapshot download -m notes --node node2 >/tmp/three.zip")
                .orThrow();

        assertThat(node2.sh("ls " + dumps).out().lines())
                .hasSize(6)
                .contains(foreign)
                .doesNotContain("dump_2020_01_01_00_00_00");
        SnapshotZip zip = SnapshotZip.read(node1, "/tmp/three.zip");
        assertThat(zip.directories(node2, "dump_")).hasSize(3);
        assertThat(zip.files().keySet())
                .allMatch(
                        name -> name.startsWith(SnapshotZip.top(node2)) && !name.endsWith(".key"));
    }

    @Test
    void logsave_writes_the_whole_log_and_replaces_no_file() {
        node1.order("printi", "connected with " + DB_PASSWORD);
        node1.order("logsave", "-A", "-l", "ja", "/tmp/verbose.log");
        node1.safekit("-H", "node1", "logsave", "-m", "notes", "/tmp/normal.log").orThrow();

        String normal = node1.sh("cat /tmp/normal.log").out();
        assertThat(normal).contains("Local state PRIM Ready").doesNotContain("| I |");
        assertThat(node1.attempt("log", "-s", "100000").out()).startsWith(normal);
        assertThat(node1.sh("cat /tmp/verbose.log").out())
                .contains("| I |", "connected with")
                .doesNotContain(DB_PASSWORD);
        assertThat(node1.attempt("logsave", "/tmp/normal.log").err())
                .contains("/tmp/normal.log already exists");
        assertThat(node1.safekit("-H", "node1", "snapshot", "-m", "notes", "/tmp").err())
                .contains("/tmp is a directory");
        assertThat(node1.safekit("snapshot", "-m", "ntoes", "/tmp/typo.zip").err())
                .contains("ntoes is not installed", "notes");
        assertThat(node1.sh("ls /tmp /dev/shm").out())
                .doesNotContain("typo.zip", "safekit-collector");
    }
}
