package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.NotesModule;

/** A failing application, as status and the mails explain it. */
class ProblemCausesTest extends OnTwoNodes {
    private static final Duration OUTAGE = Duration.ofMinutes(2);
    private static final String CHECKER_FAILS =
            "the checker tcp.typo fails on node1: Connection refused";

    ProblemCausesTest() {
        super(NotesModule.quick());
    }

    @BeforeEach
    void startHealthy() {
        freshAfterFailure();
        pair.bothStopped();
        pair.configure(NotesModule.quick());
        pair.paired();
    }

    @Test
    void an_outage_names_the_checker_that_caused_it() {
        var receivers = new Receivers(pair.lab());
        node1.sh(
                        "safekit/safekit notification set mail ops --protocol smtp --from safekit@example.test --to ops@example.test --host "
                                + receivers.address())
                .orThrow();
        addChecker("restart");
        awaitStatus(CHECKER_FAILS, "3 of its 3 automatic restarts", "[MIRROR_STOPPED, critical;");
        assertThat(node1.safekit("acknowledge", "MIRROR_STOPPED", "--reason", "x").exit())
                .isEqualTo(1);

        Await.until(
                "the last mail names the outage and its cause",
                OUTAGE,
                () ->
                        !receivers.mails().isEmpty()
                                && receivers
                                        .mails()
                                        .getLast()
                                        .get("subject")
                                        .asString()
                                        .matches(
                                                ".*notes is down on both nodes: the checker tcp.typo fails.*"));

        assertThat(receivers.mails())
                .noneMatch(mail -> mail.get("text").asString().contains("Resolved"));
        node1.safekit("notification", "disable").orThrow();
    }

    @Test
    void an_acknowledgement_applies_on_all_nodes_and_survives_a_restart() {
        addChecker("noaction");
        awaitStatus(CHECKER_FAILS, "[CHECKER_DOWN, warning;");
        node1.safekit("acknowledge", "checker_down", "--reason", "port; 100 % wrong").orThrow();
        node1.killDaemon();
        node1.boot();
        awaitStatus("[CHECKER_DOWN, notice;", "port; 100 % wrong", "All is well.");

        node1.safekit("acknowledge", "CHECKER_DOWN", "--reason", "again", "--for", "1s").orThrow();
        awaitStatus("[CHECKER_DOWN, warning;");
        node2.safekit("acknowledge", "CHECKER_DOWN", "--reason", "here").orThrow();
        awaitStatus("All is well.");
        node2.safekit("unacknowledge", "CHECKER_DOWN").orThrow();
        assertThat(node2.safekit("status").exit()).isEqualTo(1);
    }

    @Test
    void a_script_that_stops_its_module_is_quoted_and_the_failover_is_reported() {
        String script = "safekit/modules/notes/bin/start_prim";
        node1.sh("cp -p %s kept".formatted(script)).orThrow();
        node1.script(
                "start_prim",
                "#!/bin/sh\necho no database\n$SAFE/safekit stop -i start_prim\nexit 1\n");
        node1.order("config");
        node1.attempt("restart");
        awaitStatus(
                "the script start_prim failed on node1",
                "no database",
                "As a result: notes: it is stopped on node1",
                "failover from node1 to node2 at");
        node1.sh("mv kept " + script).orThrow();
        node1.order("config").start();
        awaitStatus("All is well.");
    }

    private void addChecker(String action) {
        String checker =
                "<check><tcp ident=\"typo\" when=\"prim\" action=\"%s\"><to addr=\"127.0.0.1\" port=\"1\" interval=\"1s\"/></tcp></check>"
                        .formatted(action);
        node1.sh(
                        "sed -i 's|</service>|%s&|' safekit/modules/notes/conf/userconfig.xml"
                                .formatted(checker))
                .orThrow();
        node1.safekit("-H", "node1,node2", "-E", "notes", "--force").orThrow();
    }

    private void awaitStatus(String... texts) {
        try {
            Await.until(
                    "status shows " + List.of(texts),
                    OUTAGE,
                    () ->
                            Stream.of(texts)
                                    .allMatch(
                                            node2.safekit("status", "-v")
                                                            .out()
                                                            .replaceAll("\\s+", " ")
                                                    ::contains));
        } catch (AssertionError e) {
            throw new AssertionError(node2.safekit("status").out(), e);
        }
    }
}
