package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Lan;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/**
 * A planned stop or switchover keeps every closed file, whatever the link and other programs do.
 * {@link ImageStopTest} runs the same tests with an image.
 */
class PlannedStopTest extends OnTwoNodes {
    private static final String CHECKSUMS = "cd replicated/closed; md5sum *";

    PlannedStopTest() {
        super(
                NotesModule.quick()
                        .withReplication("async", "second")
                        .withReplication("commit", "sync")
                        .withReplication("locktimeout", "20s")
                        .withReplication("sendtimeout", "20s")
                        .withReplication("checktime", "5000ms"));
    }

    static String sh(Node node, String line) {
        return node.sh("set -e; " + line).orThrow().out();
    }

    static void awaitStatus(Node node, String text) {
        Await.until(
                "status says " + text,
                PROGRESS,
                () -> node.safekit("status").out().replaceAll("\\s+", " ").contains(text));
    }

    /** Returns the checksums of new files of 1 MiB, which are closed but not synced. */
    String closeFiles(int count) {
        return sh(
                node1,
                "mkdir -p replicated/closed; for i in $(seq %s); do head -c 1M /dev/urandom >replicated/closed/$i; done; %s"
                        .formatted(count, CHECKSUMS));
    }

    void assertKept(Node node, String checksums) {
        assertThat(sh(node, CHECKSUMS)).isEqualTo(checksums);
    }

    void limitLink(String rate) {
        for (Lan lan : pair.lab().lans()) {
            sh(
                    node1,
                    "tc qdisc add dev %s root tbf rate %s burst 32kb latency 50ms"
                            .formatted(lan.hostInterface(), rate));
        }
    }

    /** Drops the replication stream's data, but no heartbeat. */
    private void blockStream() {
        sh(
                node1,
                "nft 'table inet test { chain out { type filter hook output priority 0; meta l4proto tcp oifname != lo meta length > 1000 drop; }; }'");
    }

    @BeforeEach
    void replaceFailedPair() {
        freshAfterFailure();
    }

    @AfterEach
    void repairLink() {
        node1.sh("nft delete table inet test");
        for (Lan lan : pair.lab().lans()) {
            node1.sh("tc qdisc del root dev " + lan.hostInterface());
        }
    }

    @Test
    void a_switchover_on_a_slow_link_keeps_closed_files() {
        pair.paired();
        limitLink("8mbit");
        String checksums = closeFiles(10);
        node1.swap().becomes("SECOND Ready");
        assertKept(node2.becomes("PRIM Ready"), checksums);
    }

    @Test
    void a_stop_on_a_slow_link_keeps_closed_files() {
        pair.paired();
        limitLink("8mbit");
        String checksums = closeFiles(10);
        node1.stop();
        assertKept(node2.becomes("ALONE Ready"), checksums);
    }

    @Test
    void a_stop_keeps_closed_files_that_cannot_reach_the_secondary() {
        pair.paired();
        blockStream();
        String checksums = closeFiles(2);
        node1.mark().stop().becomes("STOP NotReady");
        repairLink();
        node1.start().becomes("PRIM Ready");
        assertKept(node1, checksums);
    }

    @Test
    void every_write_through_a_bind_mount_is_kept_or_fails() {
        pair.paired();
        sh(
                node1,
                """
                mkdir -p replicated/part bound private; mount --bind replicated/part bound
                cat >writer <<'END'
                for i in $(seq 9999); do echo $i >$1/$1$i && echo $1$i >>written || exec sleep 999; sleep 0.02; done
                END
                : >written; exec >/dev/null 2>&1
                sh writer bound &
                unshare -m sh -c 'mount --bind replicated/part private; umount bound; exec sh writer private' &
                """);
        Await.until(
                "both writers run",
                PROGRESS,
                () -> node1.sh("grep -q bound written && grep -q private written").succeeded());
        node1.swap().becomes("SECOND Ready");
        node2.becomes("PRIM Ready");
        assertThat(node1.sh("echo late >bound/late").succeeded()).isFalse();
        assertThat(sh(node2, "find replicated/part -size +0 -type f -printf '%f\\n'").lines())
                .containsAll(sh(node1, "cat written").lines().toList());

        awaitStatus(node2, "STALE_MOUNT");
        String bound = node1.replicated().resolveSibling("bound").toString();
        awaitStatus(node2, "umount --lazy " + bound);
        sh(node1, "umount --lazy " + bound);
        Await.until(
                "the advice has removed the mount in the other namespace",
                PROGRESS,
                () -> {
                    String status = node1.safekit("status").out();
                    status.lines()
                            .filter(line -> line.contains("nsenter"))
                            .forEach(line -> sh(node1, line.substring(line.indexOf("nsenter"))));
                    return !status.contains("STALE_MOUNT");
                });
    }

    @Test
    void an_unmount_fails_and_a_lazy_one_causes_a_failover() {
        pair.paired();
        // Without the application, no open file keeps the directory busy.
        node1.host().processes("safekit.node.notes").keySet().forEach(node1.host()::kill);
        String checksums = closeFiles(2);
        assertThat(node1.sh("umount replicated").err()).contains("busy");
        assertThat(node1.sh("umount --lazy replicated && echo x >replicated/beside").err())
                .contains("Read-only");
        assertKept(node2.becomes("PRIM Ready"), checksums);
    }
}
