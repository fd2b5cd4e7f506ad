package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.product.NotesModule;

/**
 * When the primary hears a secondary but the replication does not reach it, the secondary is
 * dropped after {@code locktimeout} or {@code sendtimeout}, never before, and the application goes
 * on.
 */
class StalledStreamTest extends OnTwoNodes {
    private static final int LOCK_SECONDS = 20;
    private static final int SEND_SECONDS = 5;

    StalledStreamTest() {
        super(
                NotesModule.quick()
                        .withReplication("locktimeout", LOCK_SECONDS + "s")
                        .withReplication("sendtimeout", SEND_SECONDS + "s"));
    }

    @Test
    void an_operation_that_is_not_answered_waits_for_locktimeout() {
        stalls("true", "an operation waits longer than locktimeout", LOCK_SECONDS);
    }

    /**
     * Sends more at once than the buffers of the connection take. Each writer waits for its answer,
     * and one that makes a file waits for that of the new name.
     */
    @Test
    void a_connection_that_takes_no_more_is_given_up_after_sendtimeout() {
        stalls(
                "for i in $(seq 40); do dd if=/dev/urandom iflag=fullblock of=replicated/much$i bs=1M count=1"
                        + " conv=notrunc & done; wait",
                "a packet waits longer than sendtimeout",
                SEND_SECONDS);
    }

    /**
     * The heartbeat on the other network shows that the secondary lives, and tells it to give up.
     */
    @Test
    void a_replication_network_that_fails_alone_is_not_waited_for() {
        pair.paired();
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            pair.mark();
            LocalDateTime cut = LocalDateTime.now(ZoneId.systemDefault());
            pair.lab().cut(onPrivateLan(Cut.Traffic.ALL));
            client.awaitProgress(PROGRESS);
            awaitOnEitherNode(
                    "<node> is heard, but nothing comes from it on the replication network."
                            + " Test the network <how>");
            node1.logged("Local state ALONE Ready");
            LocalDateTime alone = node1.times("Local state ALONE Ready").getLast();
            assertThat(Duration.between(cut, alone)).isLessThan(Duration.ofSeconds(LOCK_SECONDS));
            pair.lab().heal();
            pair.converges();
            assertThat(pair.verify(client).lost()).isEmpty();
        }
    }

    /** The nodes can connect, but nothing large ever arrives. */
    @Test
    void a_network_that_loses_large_packets_is_suspected_in_the_log() {
        pair.paired();
        node2.stop().becomes("STOP NotReady");
        node1.sh("head -c 300000 /dev/urandom >replicated/much0").orThrow();
        pair.mark();
        pair.lab().cut(onPrivateLan(Cut.Traffic.LARGE));
        node2.start();
        awaitOnEitherNode(
                "<node> is heard, but its replication stream brings nothing any more."
                        + " Test the network with packets as large as <interface> sends them:"
                        + " ping -M do -s 1472 <address>");
        pair.lab().heal();
        pair.converges();
        node1.sh("rm -f replicated/much0").orThrow();
        pair.becomesEqual();
    }

    /** Both nodes wait equally long, and the first one ends the session. */
    private void awaitOnEitherNode(String message) {
        Await.until(
                "the node that notices it says so",
                PROGRESS,
                () -> pair.nodes().stream().anyMatch(node -> !node.messages(message).isEmpty()));
    }

    private static List<Cut> onPrivateLan(Cut.Traffic traffic) {
        return Cut.between("node1", "node2").stream()
                .map(each -> each.on("private").of(traffic))
                .toList();
    }

    private void stalls(String meanwhile, String why, int seconds) {
        pair.paired();
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            node1.sh("for i in $(seq 40); do : >replicated/much$i; done").orThrow();
            LocalDateTime cut = LocalDateTime.now(ZoneId.systemDefault());
            pair.lab()
                    .cut(
                            Cut.between("node1", "node2").stream()
                                    .map(each -> each.of(Cut.Traffic.FLOW))
                                    .toList());
            node1.sh(meanwhile).orThrow();
            String dropped = "PRIMARY: drops the secondary: " + why;
            node1.loggedVerbosely(dropped).becomes("ALONE Ready");
            assertThat(Duration.between(cut, node1.times(dropped).getFirst()))
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(seconds));
            client.awaitProgress(PROGRESS);
            pair.lab().heal();
            pair.converges();
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        node1.sh("rm -f replicated/much*").orThrow();
        pair.becomesEqual();
    }
}
