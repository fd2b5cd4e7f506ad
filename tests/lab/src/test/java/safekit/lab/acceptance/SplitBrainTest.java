package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.product.Clusters;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** All networks between the nodes are cut at once, and come back. */
class SplitBrainTest extends OnTwoNodes {
    SplitBrainTest() {
        super(NotesModule.quick());
    }

    @Test
    void both_serve_while_cut_and_the_former_secondary_gives_way_afterwards() {
        pair.paired();
        assertThat(pair.lab().client().pings(pair.virtualAddress())).isTrue();
        try (var watch = pair.watch()) {
            pair.lab().cut(Cut.between("node1", "node2"));
            for (var node : pair.nodes()) {
                lostHeartbeats(node.becomes("ALONE Ready"))
                        .logged(PEER_UNKNOWN, "Local state ALONE Ready");
            }
            node1.neverLogged("Script start_prim<any>");
            node2.logged(NO_HEARTBEAT, START_PRIM);
            Await.until(
                    "both have the address and the service answers there",
                    PROGRESS,
                    () -> watch.mostServersAtOnce() == 2);
        }
        clientSendsTo(node2);
        node1.sh("echo kept > replicated/of1").orThrow();
        node2.sh("echo lost > replicated/of2").orThrow();

        pair.mark();
        pair.lab().heal();
        node1.logged("Remote state ALONE Ready", "Split brain recovery: staying alone");
        node2.logged("Remote state ALONE Ready", "Split brain recovery: exiting alone", STOP_PRIM);
        node2.becomes("SECOND Ready");
        node1.becomes("PRIM Ready").neverLogged("Script stop_prim<any>");
        assertThat(node2.sh("ls replicated").out()).contains("of1").doesNotContain("of2");
        clientSendsTo(node1);
        pair.becomesEqual();
    }

    @Test
    void clients_come_back_from_a_node_that_served_and_stopped_unheard() {
        pair.paired();
        assertThat(pair.lab().client().pings(pair.virtualAddress())).isTrue();
        pair.lab().cut(Cut.between("node1", "node2"));
        pair.nodes().forEach(node -> node.becomes("ALONE Ready"));
        clientSendsTo(node2);
        node2.stop().becomes("STOP NotReady");
        pair.lab().heal();
        clientSendsTo(node1);
    }

    @Test
    void the_former_secondary_gives_way_although_it_got_another_key_during_the_cut() {
        pair.paired();
        assertThat(pair.lab().client().pings(pair.virtualAddress())).isTrue();
        pair.lab().cut(Cut.between("node1", "node2"));
        pair.nodes().forEach(node -> node.becomes("ALONE Ready"));
        clientSendsTo(node2);
        node2.sh("echo rival > replicated/rival2").orThrow();
        pair.mark();
        node2.safekit("cluster", "genkey").orThrow();
        node2.safekit("cluster", "config").orThrow();
        node2.loggedVerbosely("The new cluster configuration is in use");

        pair.lab().heal();
        node2.logged("Split brain recovery: exiting alone", STOP_PRIM);
        node2.logged("Action wait from failover rule peer_refused").becomes("WAIT NotReady");
        node1.logged("Split brain recovery: staying alone");
        clientSendsTo(node1);

        Clusters.apply(pair.nodes(), Clusters.of(pair.lab(), pair.nodes()));
        node2.becomes("SECOND Ready");
        node1.becomes("PRIM Ready").neverLogged("Script stop_prim<any>");
        assertThat(node2.sh("grep -rl rival2 var/modules/notes/quarantine").out()).isNotEmpty();
        pair.becomesEqual();
    }

    /** The client sends nothing meanwhile, so only an announcement changes what it knows. */
    private void clientSendsTo(Node node) {
        String card = node.host().hardwareAddress(pair.lab().lans().getFirst());
        Await.until(
                "the client knows the virtual address at " + node.name(),
                PROGRESS,
                () -> pair.lab().client().neighbour(pair.virtualAddress()).equals(card));
    }

    @Test
    void nodes_that_were_stopped_before_they_met_again_say_what_to_type() {
        pair.paired();
        pair.lab().cut(Cut.between("node1", "node2"));
        pair.nodes().forEach(node -> node.becomes("ALONE Ready"));
        node2.sh("echo only > replicated/only2").orThrow();
        pair.nodes().forEach(node -> node.stop().becomes("STOP NotReady"));
        pair.lab().heal();
        for (var node : pair.nodes()) {
            node.start().logged("Unresolved split brain with <node>:<advice>");
        }
        Await.until(
                "status says it too",
                PROGRESS,
                () -> node1.safekit("status").out().contains("SPLIT_BRAIN_UNRESOLVED"));
        node2.attempt("keep", "node1", "--yes").orThrow();
        node2.becomes("SECOND Ready");
        assertThat(node2.sh("grep -rl only2 var/modules/notes/quarantine").out()).isNotEmpty();
        pair.becomesEqual();
    }
}
