package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.product.Clusters;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/**
 * A configuration that is given to both nodes while one of them is off, or goes off in the middle.
 * In the end both have the same.
 */
class InterruptedDeliveryTest extends OnTwoNodes {
    private static final String FILE = "safekit/modules/notes/conf/userconfig.xml";

    InterruptedDeliveryTest() {
        super(NotesModule.quick());
    }

    /** A node that gives a configuration loses its reservation when it counts as off. */
    @BeforeAll
    void a_busy_node_does_not_count_as_off() {
        Clusters.apply(
                pair.nodes(),
                Clusters.of(pair.lab(), pair.nodes())
                        .replace("<lans>", "<lans mlost_count=\"50\" slost_count=\"50\">"));
    }

    private static void edit(Node node, String text) {
        node.sh("echo '<!-- %1$s -->' >> %2$s && sync -f %2$s".formatted(text, FILE)).orThrow();
    }

    private static String active(Node node) {
        return node.attempt("confinfo").out().lines().findFirst().orElse("").split(" ", -1)[1];
    }

    private void becomeEqual() {
        Await.until(
                "both nodes have one configuration",
                PROGRESS,
                () -> isSettled(node1) && isSettled(node2) && active(node1).equals(active(node2)));
    }

    private static boolean isSettled(Node node) {
        return node.sh("test ! -e var/editions/notes/offer").succeeded();
    }

    @Test
    void a_module_that_starts_by_itself_gets_what_it_missed_first() {
        pair.paired();
        node1.stop().becomes("STOP NotReady");
        node2.becomes("ALONE Ready").endDaemon();
        // A module that runs would refuse this change.
        node1.sh("sed -i.before 's#locktimeout=\"[^\"]*#locktimeout=\"%LOCK%#' " + FILE).orThrow();
        node1.sh("mv %s.before before.xml".formatted(FILE)).orThrow();
        node1.sh("LOCK=77s safekit/safekit -H '*' -E notes").orThrow();
        node2.boot();
        node2.becomes("ALONE Ready");
        assertThat(active(node2)).isEqualTo(active(node1));
        assertThat(node2.sh("cat safekit/private/modules/notes/conf/safeconf.xml").out())
                .as("the variable of the administrator on node1")
                .contains("locktimeout=\"77s\"");
        pair.bothStopped();
        node1.sh("mv before.xml " + FILE).orThrow();
        node1.safekit("-H", "*", "-E", "notes").orThrow();
    }

    @Test
    void a_node_that_was_off_during_three_changes_gets_the_last_one_before_it_starts() {
        pair.paired();
        node2.host().powerOff();
        for (String text : new String[] {"first", "second", "third"}) {
            edit(node1, text);
            assertThat(node1.safekit("-H", "*", "-E", "notes").orThrow().out())
                    .endsWith(
                            "node2 is off: it gets this configuration when it returns, before notes"
                                    + " starts there\n");
        }
        node2.boot();
        node2.start();
        assertThat(active(node2)).isEqualTo(active(node1));
        assertThat(node2.sh("tail -n 1 " + FILE).out()).isEqualTo("<!-- third -->\n");
        node2.becomes("SECOND Ready");
        assertThat(node2.safekit("cmdlog").out()).contains("-E notes, missed, from node1");
    }

    /** The last line of the command that was interrupted. */
    private String said() {
        return node2.sh("grep -E '^(Error|The module)' given.out").out();
    }

    /** What happens while node1 applies what node2 gives. */
    record Interruption(String name, String script, Consumer<InterruptedDeliveryTest> act) {
        @Override
        public String toString() {
            return name + " during " + script;
        }
    }

    private static Stream<Interruption> interruptions() {
        return Stream.of("config", "postconfig")
                .flatMap(script ->
                        Stream.of(
                                new Interruption(
                                        "the giver goes off",
                                        script,
                                        test -> test.node2.host().powerOff()),
                                new Interruption(
                                        "the other one goes off",
                                        script,
                                        test -> test.node1.host().powerOff()),
                                new Interruption(
                                        "the network is cut",
                                        script,
                                        test ->
                                                test.pair
                                                        .lab()
                                                        .cut(Cut.between("node1", "node2")))));
    }

    /**
     * Lets node2 give out a new configuration, and returns while node1 hangs in this script.
     *
     * @return the signature of the configuration before
     */
    private String holdIn(String script, String comment) {
        pair.bothStopped();
        node2.script(
                script,
                "#!/bin/sh\ncd %s\nif [ -e hold ]; then touch applies; fi\nwhile [ -e hold ]; do sleep 0.1; done\n"
                        .formatted(node1.host().disk()));
        node2.safekit("-H", "*", "-E", "notes").orThrow();
        String before = active(node2);
        assertThat(active(node1)).isEqualTo(before);

        node1.sh("rm -f applies && touch hold").orThrow();
        edit(node2, comment);
        node2.sh("rm -f given.out").orThrow();
        node2.host()
                .launch(
                        node2.host().disk().resolve("given.out"),
                        node2.safe().resolve("safekit").toString(),
                        "-H",
                        "*",
                        "-E",
                        "notes");
        Await.until("node1 applies it", PROGRESS, () -> node1.sh("test -e applies").exit() == 0);
        return before;
    }

    private void canBeGivenAgain(String script, String before) {
        node2.sh("rm safekit/modules/notes/bin/" + script).orThrow();
        node2.safekit("-H", "*", "-E", "notes").orThrow();
        assertThat(active(node1)).isEqualTo(active(node2)).isNotEqualTo(before);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("interruptions")
    void both_nodes_end_with_one_configuration(Interruption interruption) {
        String before = holdIn(interruption.script(), "new " + interruption);
        assertThat(node1.attempt("config").err())
                .contains("root@node2 is currently configuring the module notes on several nodes");
        interruption.act().accept(this);
        if (node1.host().isOn()) {
            node1.sh("rm hold").orThrow();
        }
        pair.bothStopped();
        node1.sh("rm -f hold").orThrow(); // The power-off may have brought it back.
        if (!interruption.name().equals("the giver goes off")) {
            Await.until("the command ends", PROGRESS, () -> !said().isEmpty());
        }
        becomeEqual();
        boolean confirmed = said().contains("The module notes has this configuration on");
        assertThat(!active(node1).equals(before)).as(said()).isEqualTo(confirmed);
        canBeGivenAgain(interruption.script(), before);
    }

    @Test
    void a_module_that_starts_before_the_giver_is_back_has_the_former_configuration() {
        String before = holdIn("postconfig", "only node1 applies this");
        node2.host().powerOff();
        node1.sh("rm hold").orThrow();
        node1.start();
        assertThat(active(node1)).isEqualTo(before);
        pair.bothStopped();
        becomeEqual();
        canBeGivenAgain("postconfig", before);
    }
}
