package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import safekit.lab.host.Await;
import safekit.lab.host.SmallDisk;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/**
 * A full SAFEVAR on both nodes costs only log lines. The property {@code full.systems} names the
 * file systems of the two nodes.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FullDiskTest extends OnTwoNodes {
    private final List<SmallDisk> disks = new ArrayList<>();

    FullDiskTest() {
        super(NotesModule.quick());
    }

    @BeforeAll
    void disks() {
        String[] systems = System.getProperty("full.systems", "btrfs,xfs").split(",", -1);
        for (Node node : pair.nodes()) {
            node.endDaemon();
            node.sh("rm -rf var/program").orThrow();
            disks.add(SmallDisk.over(node.host(), node.safevar(), systems[disks.size()]));
            node.boot();
        }
    }

    @Test
    void switchovers_failovers_and_restarts_need_no_free_space() {
        pair.paired();
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            for (Node primary : pair.nodes()) {
                Node secondary = pair.peer(primary);
                switchOver(primary, secondary);
                restartSafeadmin(primary);
                failOver(secondary, primary);
                switchOver(primary, secondary);
                client.awaitProgress(PROGRESS);
            }
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        for (Node node : pair.nodes()) {
            assertThat(node.log()).anyMatch(line -> line.contains("Local state"));
        }
        disks.forEach(SmallDisk::free);
        for (Node node : pair.nodes()) {
            Await.until(
                    "the logs work again", PROGRESS, () -> !status(node).contains("cannot write"));
            assertThat(node.sh("cat safeadmin.out var/modules/*/process.out").out())
                    .doesNotContain("SIGBUS", "No space left");
        }
        pair.becomesEqual();
    }

    @Test
    @Order(Integer.MAX_VALUE) // It leaves no reserve.
    void no_process_ends_while_a_writer_takes_every_free_byte() {
        pair.paired();
        List<Long> processes = pair.nodes().stream().map(Node::moduleProcess).toList();
        disks.forEach(SmallDisk::keepFull);
        try (var client = pair.client()) {
            for (int round = 0; round < 10; round++) {
                if (round == 6) {
                    // Such a writer uses up the reserve sooner or later.
                    pair.nodes().forEach(node -> node.sh("rm var/reserve.d/*").orThrow());
                    fill();
                }
                Node primary = pair.primary();
                primary.swap().becomes("SECOND Ready");
                pair.peer(primary).becomes("PRIM Ready");
                client.awaitProgress(PROGRESS);
            }
            assertThat(pair.verify(client).lost()).isEmpty();
            assertThat(pair.nodes().stream().map(Node::moduleProcess)).isEqualTo(processes);
        } finally {
            disks.forEach(SmallDisk::free);
        }
        pair.becomesEqual();
    }

    private void switchOver(Node primary, Node secondary) {
        fill();
        assertThat(status(primary)).contains("safe on both nodes");
        primary.swap().becomes("SECOND Ready");
        secondary.becomes("PRIM Ready");
    }

    private void restartSafeadmin(Node secondary) {
        fill();
        secondary.endDaemon();
        pair.peer(secondary).becomes("ALONE Ready");
        fill();
        secondary.boot();
        secondary.becomes("SECOND Ready");
    }

    private void failOver(Node failing, Node survivor) {
        failing.becomes("PRIM Ready");
        fill();
        failing.sh("kill -9 " + failing.moduleProcess()).orThrow();
        survivor.becomes("PRIM Ready");
        failing.becomes("SECOND Ready");
    }

    /** Takes every byte that has become free, as a runaway log would. */
    private void fill() {
        disks.forEach(SmallDisk::fill);
    }

    private static String status(Node node) {
        return node.safekit("status").out();
    }
}
