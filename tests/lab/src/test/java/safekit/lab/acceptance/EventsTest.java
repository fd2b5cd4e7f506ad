package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Outcome;
import safekit.lab.product.EventStream;
import safekit.lab.product.NotesModule;

/** What node2 learns of node1 through {@code safekit events}. */
class EventsTest extends OnTwoNodes {
    private static final String NODE1 = "node=node1";

    EventsTest() {
        super(NotesModule.quick());
    }

    @Test
    void no_state_of_the_other_node_is_skipped_and_its_failures_do_not_end_the_stream() {
        try (var events = new EventStream(node2, "-m", NotesModule.NAME)) {
            events.await("type=NODE", NODE1, "state=CONNECTED");
            String beforeSwitchover = startSwitchOverAndStop(events);
            try (var resumed = new EventStream(node2, "--after", beforeSwitchover)) {
                resumed.await("type=STATE", NODE1, "state=SECOND Ready");
                resumed.await("type=SYNCED");
                assertThat(resumed.all("type=RESET")).isEmpty();
            }
            restartSafeadmin(events);

            node1.host().kill(node1.moduleProcess());
            events.await("type=STATE", NODE1, "state=STOP NotReady");
            node1.host().powerOff();
            events.await("type=NODE", NODE1, "state=UNREACHABLE");
            node2.order("printe", "still here");
            events.await("type=LOG", "node=node2", "text=still here");
            assertThat(events.all("type=RESET")).hasSize(1);
        }
        Outcome timeline = node2.attempt("timeline").orThrow();
        assertThat(timeline.out()).contains("node2  PRIM Ready");
        assertThat(timeline.err()).startsWith("Warning: the states of node1 are missing: ");
    }

    /** Returns the id of an event before the switchover. */
    private String startSwitchOverAndStop(EventStream events) {
        pair.paired();
        String id = events.await("type=STATE", NODE1, "state=PRIM Ready").get("id");
        node1.swap().becomes("SECOND Ready");
        node1.stop().becomes("STOP NotReady");
        events.await("type=STATE", NODE1, "state=STOP NotReady");

        List<String> logged =
                node1.attempt("log", "-s", "1000")
                        .out()
                        .lines()
                        .filter(line -> line.contains("| Local state "))
                        .map(line -> line.replaceFirst(".*Local state ", ""))
                        .toList();
        List<String> streamed =
                events.all("type=STATE", NODE1).stream().map(line -> line.get("state")).toList();
        assertThat(logged).contains("PRIM Transient", "SECOND Transient");
        assertThat(streamed.getFirst()).isEqualTo("STOP NotReady");
        assertThat(streamed.subList(1, streamed.size())).isEqualTo(logged);

        List<String> timeline =
                node2.attempt("timeline")
                        .orThrow()
                        .out()
                        .lines()
                        .filter(line -> line.contains("  node1  "))
                        .map(line -> line.replaceFirst(".*  node1  ", ""))
                        .toList();
        assertThat(timeline.reversed()).isEqualTo(logged);
        return id;
    }

    /** The new safeadmin adopts the running process and follows it. */
    private void restartSafeadmin(EventStream events) {
        node1.start();
        events.await("type=STATE", NODE1, "state=SECOND Ready");
        node1.killDaemon();
        events.await("type=NODE", NODE1, "state=UNREACHABLE");
        node1.boot();
        events.await("type=GAP", NODE1);
        events.await("type=NODE", NODE1, "state=CONNECTED");
        node1.order("set", "-r", "custom.probe", "-v", "up");
        events.await("type=RESOURCE", NODE1, "resource=custom.probe", "value=up");
        assertThat(events.all("type=STATE", NODE1).getLast().get("state"))
                .isEqualTo("SECOND Ready");
    }
}
