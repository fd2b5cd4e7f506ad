package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import tools.jackson.databind.JsonNode;

/** Notifications from a pair to a real mail server, a receiver of webhooks, and programs. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NotificationsTest extends OnTwoNodes {
    private static final Duration RETRY = Duration.ofSeconds(90);
    private static final String SECRET_PATH = "/hooks/T0PS3CRET";

    private Receivers receivers;

    NotificationsTest() {
        super(NotesModule.quick());
    }

    @BeforeAll
    void setUpTargets() {
        receivers = new Receivers(pair.lab());
        pair.paired();
        sh(node1, "printf %%s '%s' >ca.pem && sync ca.pem".formatted(receivers.certificate()));
        mailTarget("ops", "--login robot --password - --ca-file ca.pem").orThrow();
        sh(node1, "$N set webhook hang --url " + receivers.url("/hang"));
    }

    private Outcome mailTarget(String name, String options) {
        return attempt(
                node1,
                "echo '%s' | $N set mail %s --host %s --from safekit@example.test --to ops@example.test %s"
                        .formatted(Receivers.PASSWORD, name, receivers.address(), options));
    }

    /** In the line, $N stands for safekit notification. */
    private static Outcome attempt(Node node, String line) {
        return node.host()
                .exec(
                        Await.patient(RETRY),
                        "sh",
                        "-c",
                        "cd %s && N='safekit/safekit notification' && %s"
                                .formatted(node.host().disk(), line));
    }

    private static String sh(Node node, String line) {
        return attempt(node, line).orThrow().out();
    }

    private void await(String condition, BooleanSupplier holds) {
        try {
            Await.until(condition, RETRY, holds);
        } catch (AssertionError e) {
            throw new AssertionError(receivers.mails() + "\n" + attempt(node2, "$N status"), e);
        }
    }

    private JsonNode health(String target) {
        return Receivers.json(sh(node2, "$N status -o json"))
                .get("targets")
                .valueStream()
                .filter(each -> each.get("name").asString().equals(target))
                .findFirst()
                .orElseThrow()
                .get("health");
    }

    private List<JsonNode> mailsAfter(int seen) {
        return receivers.mails().stream().skip(seen).toList();
    }

    private String textAfter(int seen) {
        return String.join(
                "", mailsAfter(seen).stream().map(m -> m.get("text").asString()).toList());
    }

    @Test
    @Order(1)
    void the_survivor_sends_one_mail_for_a_failover_and_one_when_the_pair_is_back() {
        // A power-off unplugs the network first. On a busy disk, SafeKit would have the time to
        // notice that, and would rightly report it when node1 is back.
        node1.killDaemon();
        node1.host().processes("safekit.node.module.Main").keySet().forEach(node1.host()::kill);
        node1.host().powerOff();

        await("the first mail has arrived", () -> !receivers.mails().isEmpty());
        JsonNode failover = receivers.mails().getFirst();
        String text = failover.get("text").asString();
        assertThat(failover.get("subject").asString())
                .startsWith("node2: Failover of notes from node1 to node2");
        assertThat(text)
                .containsSubsequence(
                        "What happened:",
                        "Cause: node2 no longer receives heartbeats from node1.",
                        "What is still wrong:",
                        "On node1, run: safekit status",
                        "| C | " + NO_HEARTBEAT + " | 505")
                .doesNotContainIgnoringCase("split brain");
        var alone =
                Pattern.compile("(\\S+) \\| heart \\| E \\| Local state ALONE Ready").matcher(text);
        assertThat(alone.find()).as(text).isTrue();
        long failedOver = OffsetDateTime.parse(alone.group(1)).toInstant().toEpochMilli();
        assertThat(Duration.ofMillis(failover.get("millis").asLong() - failedOver))
                .isLessThan(Await.patient(Duration.ofSeconds(10)));
        // The failover and its mail are done, and this target still has not answered.
        await("the silent target is called", () -> !receivers.posts("/hang").isEmpty());
        sh(node2, "$N remove hang");

        pair.whole();
        await("the second mail has arrived", () -> receivers.mails().size() > 1);
        assertThat(receivers.mails().get(1).get("subject").asString())
                .as(textAfter(0))
                .startsWith("node2: All is well again");
        await(
                "neither node has anything left to send",
                () -> health("ops").findValuesAsString("pending").equals(List.of("0", "0")));
        assertThat(receivers.mails()).hasSize(2);
        assertThat(sh(node1, "$N status")).doesNotContain("hang");
    }

    @Test
    @Order(2)
    void nothing_is_lost_or_reordered_while_the_server_is_down_and_the_sender_restarts() {
        sh(node1, "$N set mail ops --events none --keys 522 --delay 0");
        int seen = receivers.mails().size();
        receivers.stopMailServer();

        node2.order("printe", "line-1");
        await(
                "status shows the target",
                () -> node1.safekit("status").out().contains("target ops"));
        node2.order("printe", "line-2");
        node2.host().processes("safekit.notifier.Main").keySet().forEach(node2.host()::kill);
        node2.killDaemon();
        node2.boot();
        node2.order("printe", "line-3");
        await(
                "all are queued",
                () ->
                        attempt(node2, "grep -rq line-3 var/notifications && sync -f var")
                                .succeeded());
        node2.host().powerOff();
        pair.whole();
        node2.order("printe", "line-4");
        receivers.startMailServer();

        await(
                "the first and the last line have arrived",
                () -> textAfter(seen).contains("line-1") && textAfter(seen).contains("line-4"));
        // A crash between queueing an event and storing the log's position repeats that event.
        assertThat(
                        Pattern.compile("line-(\\d)")
                                .matcher(textAfter(seen))
                                .results()
                                .map(found -> found.group(1))
                                .collect(Collectors.joining()))
                .matches("122?33?4");
        await("the problem ends", () -> !node1.safekit("status").out().contains("target ops"));
    }

    @Test
    @Order(3)
    void line_breaks_and_markup_stay_text_and_secrets_stay_secret() {
        String hostile = "é <b>\"x\"</b> <!channel>\r\nBcc: evil@example.test\n.\n{{text}}";
        String only = " --events none --keys 522 --delay 0";
        sh(node1, "$N set mail ops" + only);
        sh(
                node1,
                "$N set webhook json --url %s --secret %s%s"
                        .formatted(receivers.url(SECRET_PATH), Receivers.SIGNING_KEY, only));
        sh(node1, "$N set webhook slack --format slack --url " + receivers.url("/slack") + only);
        int seen = receivers.mails().size();

        node2.order("printe", hostile);

        await(
                "all have it",
                () ->
                        !mailsAfter(seen).isEmpty()
                                && !receivers.posts(SECRET_PATH).isEmpty()
                                && !receivers.posts("/slack").isEmpty());
        JsonNode mail = mailsAfter(seen).getFirst();
        assertThat(mail.get("type").asString()).isEqualTo("text/plain");
        assertThat(mail.get("headers").toString()).doesNotContain("Bcc");
        assertThat(mail.get("subject").asString()).contains("é <b>\"x\"</b>", "Bcc: evil");
        assertThat(mail.get("text").asString()).contains("{{text}} | 522").doesNotContain("\nBcc");
        JsonNode post = receivers.posts(SECRET_PATH).getFirst();
        assertThat(post.get("signed").asBoolean()).isTrue();
        assertThat(Receivers.json(post.get("body").asString()).get("text").asString())
                .startsWith("é <b>\"x\"</b>")
                .endsWith("{{text}}");
        String slack = receivers.posts("/slack").getFirst().get("body").asString();
        assertThat(Receivers.json(slack).get("text").asString()).contains("&lt;!channel&gt;");
        for (Node node : pair.nodes()) {
            Outcome found =
                    attempt(
                            node,
                            "$N status -o json >status.json; grep -rlF -D skip -e '%s' -e T0PS3CRET -e %s status.json safeadmin.out safekit/conf var --exclude-dir=program"
                                    .formatted(Receivers.PASSWORD, Receivers.SIGNING_KEY));
            assertThat(found.exit()).as(found.toString()).isEqualTo(1);
        }
    }

    @Test
    @Order(4)
    void each_protocol_delivers_from_each_node_and_failures_name_their_cause() {
        mailTarget("plain", "--protocol smtp --events none --login robot --password -").orThrow();
        sh(node1, "$N set mail plain --login ''");
        mailTarget("tls", "--protocol smtps --login robot --password - --ca-file ca.pem").orThrow();
        int seen = receivers.mails().size();

        for (String target : List.of("plain", "tls", "ops")) {
            assertThat(sh(node2, "$N test " + target))
                    .isEqualTo("node2 to %1$s: delivered\nnode1 to %1$s: delivered\n", target);
        }

        await("six mails have arrived", () -> mailsAfter(seen).size() == 6);
        assertThat(mailsAfter(seen))
                .filteredOn(mail -> mail.get("received").asString().contains("esmtpsa"))
                .hasSize(4);
        assertThat(failureOf("tls --password wrong")).contains("refuses the login of robot");
        assertThat(failureOf("tls --ca-file ''")).contains("not signed by a trusted CA");
        assertThat(failureOf("plain --protocol smtp+starttls")).contains("STARTTLS");
        assertThat(failureOf("plain --protocol smtp --to ops@example.test,typo@example.test"))
                .contains("has reached only [ops@example.test]");
        sh(node1, "$N remove plain && $N remove tls");
    }

    private String failureOf(String change) {
        sh(node1, "$N set mail " + change);
        Outcome test = attempt(node1, "$N test " + change.substring(0, change.indexOf(' ')));
        assertThat(test.exit()).as(test.toString()).isEqualTo(1);
        return test.out();
    }

    @Test
    @Order(5)
    void the_file_the_tools_and_the_plugins_of_safekit_8_work() {
        String file = "safekit/notifications/safenotif_conf.json";
        sh(node1, "cp %1$s.default %1$s".formatted(file));
        Outcome unedited = attempt(node1, "safekit/private/bin/safenotif -testconfiguration");
        assertThat(unedited.out()).isEqualTo("Failed to read or parse the configuration file.\n");
        assertThat(unedited.exit()).isEqualTo(1);
        sh(
                node1,
                """
                sed -i 's/"sender": ""/"sender": "a@example.test"/; s/"port": 25/"port": 587/
                  s/"recipients": \\[/&"ops@example.test"/; s/"host": "/&%s/; s/$/\\r/
                  s|"caCertificateFile": "|&'$PWD/ca.pem'|' %s
                printf 'robot\\n%s\\n' | safekit/private/bin/smtpcfg credentials set
                mkdir safekit/private/plugin/site && : >plugin.out && chmod 666 plugin.out
                printf '#!/bin/sh\\n{ id -un; cat; } >>%%s\\n' $PWD/plugin.out >safekit/private/plugin/site/save
                chmod -R a+rx safekit/private/plugin/site\
                """
                        .formatted(receivers.address(), file, Receivers.PASSWORD));

        assertThat(sh(node1, "safekit/private/bin/safenotif -testemail"))
                .isEqualTo(
                        """
                        Sending email from a@example.test to ops@example.test with SMTP account robot on server %s...
                        Email sending successful, check your mailbox(es).
                        """,
                        receivers.address());
        pair.converges();
        pair.primary().swap();
        await("the plugin has run", () -> sh(node1, "cat plugin.out").contains("Local state"));
        assertThat(sh(node1, "cat plugin.out")).startsWith("safekit-notify\n{");

        sh(node2, "$N disable");
        for (Node node : pair.nodes()) {
            assertThat(node.host().processes("safekit.notifier.Main")).isEmpty();
        }
    }
}
