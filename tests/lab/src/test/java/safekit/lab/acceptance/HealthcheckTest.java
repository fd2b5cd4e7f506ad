package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code safekit healthcheck} and what it contributes to {@code safekit status}. Lab hosts share
 * the machine's files, so the remedy for different uids is tested in tests/systemd/healthcheck.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HealthcheckTest extends OnTwoNodes {
    private static final String WELL = "All is well.";

    HealthcheckTest() {
        super(NotesModule.quick());
    }

    /** The output of status, without the line breaks that depend on the lengths of names. */
    private static String status(Node node) {
        return node.safekit("status").out().replaceAll("\\s+", " ");
    }

    private static void statusSays(Node node, String text) {
        Await.until(node.name() + " reports: " + text, PROGRESS, () -> status(node).contains(text));
    }

    /** Gives the host a password file of its own, with the user appuser. */
    private static void setUid(Node node, int uid) {
        String script =
                """
                if ! mountpoint -q /etc/passwd; then
                    cp /etc/passwd /run/passwd.original && cp /etc/passwd /run/passwd &&
                        mount --bind /run/passwd /etc/passwd || exit 1
                fi
                echo appuser:x:%d:0::/nonexistent:/bin/false | cat /run/passwd.original - >/run/passwd
                """
                        .formatted(uid);
        node.sh(script).orThrow();
    }

    @Test
    @Order(1)
    void a_new_pair_with_different_uids_is_never_called_well() {
        setUid(node1, 4101);
        setUid(node2, 4102);
        node1.sh("install -o appuser /dev/null " + node1.replicated() + "/table").orThrow();
        pair.paired();

        String error = "The user appuser has uid 4101 on node1 and uid 4102 on node2";
        for (Node node : pair.nodes()) {
            assertThat(status(node)).doesNotContain(WELL);
            statusSays(node, error);
        }
        assertThat(status(node1)).containsOnlyOnce("on node2: safekit -r setids user:appuser:4101");
        Outcome script = node2.safekit("-r", "healthcheck.sh");
        assertThat(script.exit()).isEqualTo(1);
        assertThat(script.out()).contains("[TEST] Module notes", "[ERROR] " + error);
        assertThat(node2.sh("cat " + node2.safevar() + "/healthcheck.txt").out())
                .isEqualTo(script.out());

        setUid(node2, 4101);
        statusSays(node1, WELL);
    }

    @Test
    @Order(2)
    void warnings_change_no_exit_code() {
        pair.paired();
        String device = pair.lab().lans().getLast().hostInterface();
        node2.sh("ip link set dev " + device + " mtu 1400").orThrow();
        Outcome check = node1.safekit("healthcheck", "-m", "notes");
        statusSays(node1, WELL);
        node2.sh("ip link set dev " + device + " mtu 1500").orThrow();

        assertThat(check.orThrow().out())
                .contains(
                        "[WARN] The MTU on the network private is 1500 on node1 and 1400 on node2.",
                        "[OK] The mirror runs without protection against split brain, as configured.",
                        "[WARN] The module does not start at boot on node2.",
                        "[WARN] Notifications are disabled.",
                        "[OK] The secondary is up to date.",
                        "[OK] The TCP ports are reachable, and all heartbeats arrive.",
                        "[OK] The clocks agree.");
        assertThat(node1.safekit("healthcheck", "-o", "json").orThrow().out())
                .startsWith("{\"level\":\"warn\",\"exit\":0,\"node\":\"node1\",");
        assertThat(node2.log()).noneMatch(line -> line.contains("refused"));
    }

    @Test
    @Order(3)
    void a_container_that_started_first_is_reported_and_its_writes_are_replicated_when_it_ends() {
        pair.paired();
        pair.bothStopped();
        node1.order("rfs", "open");
        String start =
                """
                mkdir -p /run/volume
                setsid unshare -m sh -c 'mount --bind %s /run/volume; echo $$ >/run/container
                    exec sleep 600' >/dev/null 2>&1 </dev/null &
                until [ -s /run/container ]; do sleep 0.05; done
                cat /run/container
                """
                        .formatted(node1.replicated());
        String pid = node1.sh(start).orThrow().out().strip();
        node1.prim().becomes("ALONE Ready");
        node2.second().becomes("SECOND Ready");
        node1.sh("nsenter -m -t " + pid + " touch /run/volume/unreplicated").orThrow();

        String problem =
                "Process %s (sleep) on node1 can write to %s without replication"
                        .formatted(pid, node1.replicated());
        assertThat(status(node1)).contains(problem, "not safe").doesNotContain(WELL);
        statusSays(node2, problem);
        assertThat(node1.log()).anyMatch(line -> line.contains(problem));
        Pattern.compile("\"node\":\"(\\w+)\",\"command\":\"([^\"]*)\"")
                .matcher(node1.safekit("status", "-o", "json").out())
                .results()
                .forEach(step ->
                        paste(step.group(1).equals("node1") ? node1 : node2, step.group(2)));
        Await.until(
                "the write has reached the secondary",
                PROGRESS,
                () -> node2.sh("test -e " + node2.replicated() + "/unreplicated").exit() == 0);
        pair.converges();
        statusSays(node1, WELL);
    }

    private static List<String> commands(Outcome check, String code) {
        return new JsonMapper()
                .readTree(check.out()).findParents("code").stream()
                        .filter(each -> each.get("code").asString().equals(code))
                        .flatMap(each -> each.get("steps").valueStream())
                        .map(step -> step.get("command").asString())
                        .toList();
    }

    @ParameterizedTest
    @Order(4)
    @ValueSource(
            strings = {
                "iptables -A INPUT -p tcp --dport 9600 -j REJECT",
                "nft 'table inet own { chain in { type filter hook input priority 0; iif lo accept; tcp dport { 80, 9600 } drop; }; }'"
            })
    void a_port_that_only_one_firewall_blocks_is_an_error_until_the_printed_command_is_run(
            String block) {
        pair.paired();
        node1.sh(
                        "sed -i 's|<user [^>]*>$|&<var name=\"PORT\" value=\"9600\"/>|' safekit/modules/notes/conf/userconfig.xml")
                .orThrow();
        node1.safekit("-H", "*", "-E", "notes").orThrow();
        node2.sh(block).orThrow();
        Outcome check = node1.attempt("healthcheck", "-o", "json");
        assertThat(check.exit()).as(check.toString()).isOne();
        statusSays(node1, "FIREWALLS_DIFFER");
        commands(check, "FIREWALLS_DIFFER").forEach(command -> paste(node2, command));
        node1.attempt("healthcheck").orThrow();
        node1.swap().becomes("SECOND Ready");
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
        }
        node2.sh("iptables -F INPUT; nft 'table inet own; delete table inet own'").orThrow();
    }

    /** Shows the host's disk as a dm-crypt device, which the machine's kernel may lack. */
    static void encrypt(Node node) {
        node.sh(
                        "mkdir -p /run/crypt/dm && echo CRYPT-LUKS2-0-disk >/run/crypt/dm/uuid && mount --bind /run/crypt /sys/dev/block/$(mountpoint -d %s)"
                                .formatted(node.host().disk()))
                .orThrow();
    }

    @Test
    @Order(5)
    void encrypted_data_gets_to_an_unencrypted_node_only_with_consent() {
        pair.paired();
        String disk = node1.host().disk().toString();
        pair.nodes().forEach(node -> node.sh("mkdir -p early late added").orThrow());
        Function<String, String> init =
                name ->
                        "safekit/safekit init -m %s --ip %s --services '' --directory %s/%1$s --witness none --yes"
                                .formatted(
                                        name,
                                        pair.lab().lans().getFirst().address(200 + name.length()),
                                        disk);
        node1.sh(init.apply("early")).orThrow();
        encrypt(node1);

        Outcome check = node1.attempt("healthcheck", "-o", "json");
        assertThat(commands(check, "UNENCRYPTED_COPY"))
                .containsExactly("safekit module allow-unencrypted node2 -m notes");
        statusSays(node2, "UNENCRYPTED_COPY");
        assertThat(node1.attempt("module", "add-directory", disk + "/added", "--yes").err())
                .contains("allow-unencrypted node2");
        assertThat(node1.sh(init.apply("late")).err()).contains("--unencrypted node2");
        assertThat(node1.with("early").attempt("module", "start", "--source", "node1").err())
                .contains("allow-unencrypted node2");
        assertThat(node2.with("early").state()).isEqualTo("STOP NotReady");

        node1.sh(init.apply("late") + " --unencrypted node2").orThrow();
        for (String module : List.of("notes", "early")) {
            node1.with(module).order("module", "allow-unencrypted", "node2", "--yes");
        }
        node1.with("early").order("module", "start", "--source", "node1");
        assertThat(node1.safekit("healthcheck", "-o", "json").out())
                .doesNotContain("UNENCRYPTED_COPY");
        for (String module : List.of("early", "late")) {
            node1.with(module).order("module", "stop");
            pair.nodes().forEach(node -> node.with(module).order("module", "uninstall"));
        }
        statusSays(node1, WELL);
    }

    @Test
    @Order(8)
    void all_is_not_well_just_after_a_power_loss() {
        pair.paired();
        statusSays(node2, WELL);
        node1.host().powerOff();
        assertThat(node2.safekit("status").exit()).isNotZero();
    }

    private static void paste(Node node, String command) {
        node.sh("PATH=" + node.safe() + ":$PATH; " + command).orThrow();
    }

    @Test
    @Order(7)
    void neither_a_frozen_disk_nor_a_silent_node_holds_the_check() {
        pair.paired();
        String disk = node1.host().disk().toString();
        node1.host().exec("fsfreeze", "-f", disk).orThrow();
        try {
            assertThat(timedCheck()).contains("[TEST] Module notes");
        } finally {
            node1.host().exec("fsfreeze", "-u", disk).orThrow();
        }
        node2.host().pause();
        assertThat(timedCheck()).containsPattern("node2 (is unreachable|was not compared)");
        node2.host().resume();
    }

    private String timedCheck() {
        long begin = System.nanoTime();
        Outcome check = node1.safekit("healthcheck");
        assertThat(Duration.ofNanos(System.nanoTime() - begin))
                .isLessThan(Await.patient(Duration.ofSeconds(10)));
        return check.out();
    }
}
