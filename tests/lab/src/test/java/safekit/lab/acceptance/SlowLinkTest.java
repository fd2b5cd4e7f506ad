package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.NotesModule;

/** A resync over 10 Mbit/s does not build up a queue in front of the application's changes. */
class SlowLinkTest extends OnTwoNodes {
    private static final Duration SLOWLY = Duration.ofMinutes(2);
    private static final long MIB = 1 << 20;

    /** The primary's own queue holds 16 MiB, and blocks the application when it is full. */
    private static final long MAX_QUEUED = 3 * MIB;

    SlowLinkTest() {
        super(NotesModule.defaults());
    }

    @Test
    void little_data_is_queued_before_a_small_write_during_a_resync_and_a_large_copy() {
        pair.firstAlone();
        node1.sh("head -c 40M /dev/urandom >replicated/resynced").orThrow();
        node1.sh("tc qdisc add dev eth1 root tbf rate 10mbit burst 32kb latency 3s").orThrow();
        long start = received();
        node2.start();
        Await.until("the resync is under way", SLOWLY, () -> received() > start + 3 * MIB);
        assertThat(bytesBefore("during-resync")).isLessThan(MAX_QUEUED);

        node1.host()
                .launch(
                        node1.host().disk().resolve("copy.out"),
                        "sh",
                        "-c",
                        "dd if=/dev/urandom of=replicated/copied bs=128k count=320; touch copied");
        Await.until("the copy is under way", SLOWLY, () -> replica("copied").length() > 2 * MIB);
        assertThat(bytesBefore("during-copy")).isLessThan(MAX_QUEUED);
        assertThat(node2.state()).isEqualTo("SECOND Transient");

        node1.sh("tc qdisc del dev eth1 root").orThrow();
        Await.until("the copy has ended", SLOWLY, () -> node1.sh("test -e copied").succeeded());
        pair.converges();
        pair.becomesEqual();
    }

    @Test
    void a_secondary_that_makes_progress_is_not_dropped_under_a_bulk_load() {
        pair.bothStopped();
        pair.configure(
                NotesModule.defaults()
                        .withReplication("commit", "sync")
                        .withReplication("async", "none")
                        .withReplication("stalltimeout", "6s"));
        try {
            pair.paired();
            node1.sh("tc qdisc add dev eth1 root tbf rate 10mbit burst 32kb latency 3s").orThrow();
            // The sync waits for 13 s behind the writes.
            node1.host()
                    .exec(
                            SLOWLY,
                            "dd",
                            "if=/dev/urandom",
                            "iflag=fullblock",
                            "of=" + node1.replicated().resolve("bulk"),
                            "bs=1M",
                            "count=15",
                            "conv=fsync")
                    .orThrow();
            node1.sh("tc qdisc del dev eth1 root").orThrow();
            assertThat(replica("bulk")).hasSize(15 * MIB);
            node1.neverLogged("<any>stalltimeout");
        } finally {
            pair.bothStopped();
            pair.configure(NotesModule.defaults());
        }
    }

    /**
     * Writes a small file, and counts the bytes that the secondary receives before it. The counter
     * is read before each look at the file, so a late look cannot increase the result.
     */
    private long bytesBefore(String name) {
        node1.sh("echo small >replicated/%1$s && sync replicated/%1$s".formatted(name)).orThrow();
        long start = received();
        var before = new AtomicLong();
        Await.until(
                name + " is on the secondary",
                SLOWLY,
                () -> {
                    long bytes = received() - start;
                    if (replica(name).exists()) {
                        return true;
                    }
                    before.set(bytes);
                    return false;
                });
        System.out.printf("%s: %,d bytes were queued%n", name, before.get());
        return before.get();
    }

    private long received() {
        String counter = "/sys/class/net/eth1/statistics/rx_bytes";
        return Long.parseLong(node2.host().exec("cat", counter).orThrow().out().strip());
    }

    private File replica(String name) {
        return node2.host().path(node2.replicated().resolve(name)).toFile();
    }
}
