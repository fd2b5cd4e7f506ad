package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import safekit.lab.host.Await;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** A drill that node1 runs is killed at each of its steps, while a client writes. */
class InterruptedDrillTest extends OnTwoNodes {
    private static final String APPLICATION = "safekit.node.notes.Main";
    private static final String RECORD = "var/modules/notes/drill.json";
    private static final String SWAP = "Begin of Swap";

    enum Step {
        HEALTH,
        SWITCHOVER,
        SWITCHBACK,
        KILL,
        LOSS,
        FAILBACK,
        VERIFY
    }

    InterruptedDrillTest() {
        super(NotesModule.quick());
    }

    @BeforeAll
    void the_application_is_monitored() {
        String errd =
                "<errd polltimer=\"2s\"><proc name=\"java\" argregex=\""
                        + APPLICATION
                        + "\" class=\"prim\" action=\"restart\"/></errd>";
        pair.nodes().forEach(node -> Drills.reconfigure(node, "s|</service>|" + errd + "&|"));
    }

    @BeforeEach
    void healthy() {
        pair.paired();
        Drills.awaitReadiness(node1);
        pair.nodes().forEach(node -> node.sh("rm -f drill.out " + RECORD).orThrow());
    }

    @ParameterizedTest
    @EnumSource
    void the_command_is_killed(Step step) {
        survives(
                step,
                () ->
                        node1.host()
                                .processes("--lose-primary", "--probe")
                                .keySet()
                                .forEach(node1.host()::kill));
    }

    @ParameterizedTest
    @EnumSource
    void safeadmin_is_killed(Step step) {
        survives(
                step,
                () -> {
                    node1.killDaemon();
                    node1.boot();
                });
    }

    @ParameterizedTest
    @EnumSource
    void the_node_loses_power(Step step) {
        survives(
                step,
                () -> {
                    node1.host().powerOff();
                    node1.boot();
                });
    }

    @ParameterizedTest
    @EnumSource(names = {"SWITCHOVER", "LOSS"})
    void the_other_node_loses_power(Step step) {
        survives(
                step,
                () -> {
                    node2.host().powerOff();
                    node2.boot();
                });
    }

    @Test
    void recovery_yields_to_an_administrator() {
        runUntil(Step.SWITCHOVER);
        node2.becomes("PRIM Ready");
        assertThat(node2.attempt("drill", "--yes", "--port", "1").err())
                .contains("another drill is running");
        node1.killDaemon();
        node2.order("restart");
        node1.boot();
        Drills.leavesNothing(node2, node1);
        assertThat(node1.attempt("drill", "report").out())
                .contains("interrupted", "gives no more commands");
    }

    @Test
    void a_kill_that_stops_the_module_is_followed_by_a_failback() {
        pair.nodes()
                .forEach(node -> Drills.reconfigure(node, "s|action=\"restart\"|action=\"stop\"|"));
        try {
            Drills.awaitReadiness(node2);
            assertThat(
                            node2.attempt("drill", "--yes", "--port", "" + NotesModule.PORT)
                                    .orThrow()
                                    .out())
                    .containsPattern("failback to node1 +passed");
            Drills.leavesNothing(node1, node2);
        } finally {
            pair.nodes()
                    .forEach(node ->
                            Drills.reconfigure(node, "s|action=\"stop\"|action=\"restart\"|"));
        }
    }

    private void survives(Step step, Runnable blow) {
        try (var client = pair.client(Duration.ofMillis(200))) {
            client.awaitProgress(PROGRESS);
            runUntil(step);
            blow.run();
            Drills.leavesNothing(node1, node2);
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        pair.becomesEqual();
        for (Node node : pair.nodes()) {
            node.neverLogged("Split brain recovery: <side>");
            assertThat(node.attempt("drill", "report").out())
                    .contains("ended in the initial roles");
        }
    }

    /**
     * Returns when the step has begun its outage. The probe keeps the drill from getting further.
     */
    private void runUntil(Step step) {
        Drills.launch(
                node1,
                "--probe",
                "test $DRILL_STEP != " + (step == Step.HEALTH ? Step.SWITCHOVER : step));
        Await.until(
                "the drill reaches " + step,
                Drills.RECOVERY,
                () -> node2.sh("grep -q " + step + " " + RECORD).succeeded());
        switch (step) {
            case SWITCHOVER -> node1.logged(SWAP);
            case SWITCHBACK -> node2.logged(START_PRIM, SWAP);
            case KILL ->
                    Await.until(
                            "the application is killed",
                            PROGRESS,
                            () ->
                                    node1.host().processes(APPLICATION).isEmpty()
                                            || !node1.messages("Process java not running")
                                                    .isEmpty());
            case LOSS -> node1.logged("the process of the module was killed by a failover drill");
            case HEALTH, FAILBACK, VERIFY -> {}
        }
    }
}
