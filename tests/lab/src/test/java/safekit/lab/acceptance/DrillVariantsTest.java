package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;

/** Drills on pairs that need a lab of their own. */
@Tag("lab")
class DrillVariantsTest {
    private static final String[] DRILL = {
        "drill", "--yes", "--lose-primary", "--port", "" + NotesModule.PORT
    };

    @Test
    void the_simulated_loss_goes_through_the_arbiter() {
        try (Pair pair =
                Pair.open(NotesModule.quick().withArbiter(Await.patient(Duration.ofMillis(700))))) {
            pair.paired();
            Drills.awaitReadiness(pair.node2());
            pair.node2()
                    .order(DRILL)
                    .logged("The arbiter has granted the lock: continuing without node1");
            Drills.leavesNothing(pair.node1(), pair.node2());
        }
    }

    @Test
    void the_main_process_of_a_monitored_service_is_killed() {
        try (Pair pair = Pair.open(NotesModule.quick())) {
            for (Node node : pair.nodes()) {
                Services.install(node, pair.virtualAddress(), List.of(NotesModule.PORT), List.of());
                node.sh(
                                "sed -i '/ActiveState=active/i runs && echo MainPID=$(cat $state)' commands/systemctl")
                        .orThrow();
                node.script("start_prim", "#!/bin/sh\nsystemctl start service1\n");
                node.script("stop_prim", "#!/bin/sh\nsystemctl stop service1\n");
                Drills.reconfigure(
                        node,
                        "s|</service>|<errd polltimer='1s'><services names='service1' class='prim' action='stopstart'/></errd>&|");
            }
            pair.paired();
            Drills.awaitReadiness(pair.node1());
            pair.node1().order(DRILL).logged("Service service1 not running");
            Drills.leavesNothing(pair.node1(), pair.node2());
        }
    }

    @Test
    void a_redirect_that_leads_nowhere_is_reported_and_restarts_nothing() {
        try (Pair pair = Pair.open(NotesModule.quick())) {
            for (Node node : pair.nodes()) {
                Drills.serveRedirect(node);
                Drills.reconfigure(
                        node,
                        "s|</service>|<check><http ident='site' when='prim'><to url='http://%s:8099/' host='wiki.example' interval='1s'/></http></check>&|"
                                .formatted(pair.virtualAddress()));
            }
            pair.paired();
            Await.until(
                    "status names the redirect",
                    Drills.RECOVERY,
                    () ->
                            pair.node1()
                                    .safekit("status", "-o", "json")
                                    .out()
                                    .matches("(?s).*CHECKER_BROKEN.*:8098/gone.*"));
            assertThat(pair.node1().resource("http.site")).isEqualTo("up");
            assertThat(pair.node1().attempt("drill", "--yes").exit()).isEqualTo(1);
            pair.node1().safekit("acknowledge", "CHECKER_BROKEN", "--reason", "login").orThrow();
            Drills.awaitReadiness(pair.node1());
            assertThat(pair.node1().attempt("drill", "--yes").orThrow().err())
                    .contains("http.site", ":8098/gone");
            Drills.leavesNothing(pair.node1(), pair.node2());
        }
    }
}
