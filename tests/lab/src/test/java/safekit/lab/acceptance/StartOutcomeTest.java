package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.lab.host.Outcome;
import safekit.lab.product.NotesModule;
import tools.jackson.databind.json.JsonMapper;

/**
 * The job of an action, which the console shows, ends with the result of the application's start.
 */
class StartOutcomeTest extends OnTwoNodes {
    private static final String FILES = "safekit/modules/notes/";

    StartOutcomeTest() {
        super(NotesModule.quick());
    }

    /** As in the templates, the module stays Ready after a failed start. */
    @BeforeAll
    @Override
    void open() {
        super.open();
        node1.sh("sed -i 's/<service /&recovery=\"escalate\" /' " + FILES + "conf/userconfig.xml")
                .orThrow();
        node1.sh("sed -i '1a [ ! -e /run/broken ] || exit 1' " + FILES + "bin/start_prim")
                .orThrow();
        node1.safekit("-H", "*", "-E", "notes").orThrow();
    }

    @BeforeEach
    void repair() {
        pair.nodes().forEach(node -> node.sh("rm -f /run/broken").orThrow());
        freshAfterFailure();
        pair.paired();
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart", "swap"})
    void an_action_succeeds_when_the_application_answers(String action) {
        job(action).orThrow();
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart", "stopstart", "swap"})
    void an_action_on_a_running_pair_fails_with_the_start(String action) {
        breakApplication();
        failsWithTheScript(action);
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "prim", "primforce", "module start", "keep node2 --yes"})
    void an_action_on_a_stopped_pair_fails_with_the_start(String action) {
        node1.order("module", "stop");
        breakApplication();
        failsWithTheScript(action);
    }

    /** Without escalation, the module's state alone says nothing about the application. */
    @ParameterizedTest
    @ValueSource(strings = {"", "recovery=\"escalate\""})
    void init_fails_with_the_start(String recovery) {
        node1.sh(
                        """
                        set -e
                        safekit/safekit module install -m draft mirror.safe
                        cd safekit/modules/draft
                        rm bin/*
                        printf '#!/bin/sh\\nexit 1\\n' | install /dev/stdin bin/start_both
                        printf '#!/bin/sh\\n' | install /dev/stdin bin/stop_both
                        echo '<safe><service mode="light" %s><user/></service></safe>' >conf/userconfig.xml
                        cd ../../..
                        safekit/safekit module package -m draft /tmp/broken.safe
                        safekit/safekit module uninstall -m draft
                        """
                                .formatted(recovery))
                .orThrow();
        Outcome outcome =
                node1.safekit("init", "/tmp/broken.safe", "-m", "broken", "--start", "--yes");
        assertThat(outcome.exit()).as(outcome.toString()).isOne();
        assertThat(outcome.err()).contains("start_both");
        pair.nodes().forEach(node -> node.with("broken").order("stop"));
        pair.nodes().forEach(node -> node.with("broken").order("waitstop"));
        pair.nodes().forEach(node -> node.with("broken").order("module", "uninstall"));
        node1.sh("rm /tmp/broken.safe").orThrow();
    }

    @Test
    void a_restart_after_a_repair_succeeds() {
        breakApplication();
        failsWithTheScript("restart");
        pair.nodes().forEach(node -> node.sh("rm /run/broken").orThrow());
        pair.paired();
        job("restart").orThrow();
    }

    private void breakApplication() {
        pair.nodes().forEach(node -> node.sh("touch /run/broken").orThrow());
    }

    private void failsWithTheScript(String action) {
        Outcome outcome = job(action);
        assertThat(outcome.succeeded()).as(outcome.toString()).isFalse();
        assertThat(outcome.out()).contains("\"FAILED\"", "start_prim");
    }

    /** Runs the action on node1, and waits for the end of its job. */
    private Outcome job(String action) {
        var _ = node1.attempt(action.split(" ", -1));
        String jobs = node1.safekit("job", "list", "-o", "json").orThrow().out();
        long id =
                new JsonMapper()
                        .readTree(jobs).findParents("operation").stream()
                                .filter(each -> action.startsWith(each.get("operation").asString()))
                                .map(each -> each.get("id").asLong())
                                .max(Comparator.naturalOrder())
                                .orElseThrow();
        return node1.safekit("job", "wait", Long.toString(id), "-o", "json");
    }
}
