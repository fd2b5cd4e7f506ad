package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import safekit.lab.host.Await;
import safekit.lab.product.NotesModule;

/**
 * Without a fault no failover happens, whatever the load, and neither memory nor files grow. The
 * test lasts half a minute, or as many minutes as the property `steady.minutes` says. Timeouts are
 * the defaults of the product.
 */
class SteadyTest extends OnTwoNodes {
    private static final Duration LOADED =
            Duration.ofSeconds(Integer.getInteger("steady.minutes", 0) * 60L + 30);

    /** How long the pair works before it is measured: each kind of load has been there by then. */
    private static final Duration WARM = LOADED.dividedBy(6);

    private static final Duration IDLE = LOADED.dividedBy(6);

    /** The secondary keeps written files open until nothing was written for a second. */
    private static final Duration CLOSED = Duration.ofSeconds(3);

    private static final Duration SAMPLED = Duration.ofMinutes(1);

    /** How much more heap a garbage collector and caches that are not full yet may use. */
    private static final long MORE_HEAP = 8L << 20;

    private static final long MORE_LOGS = 32L << 20;

    /**
     * So many threads and descriptors may come and go. A real leak grows with each turn of the
     * load.
     */
    private static final int PASSING = 8;

    SteadyTest() {
        super(
                NotesModule.quick()
                        .withTimeout(Duration.ofSeconds(30))
                        .withReplication("locktimeout", "100s")
                        .withReplication("sendtimeout", "30s"));
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void nothing_fails_over_and_nothing_grows_without_a_fault() {
        pair.paired();
        load(WARM);
        closeWhatIsKept();
        lasts("written files are closed", CLOSED);
        List<Footprint> before = footprints("warm");
        load(LOADED);
        closeWhatIsKept();
        Await.until("written files are closed", CLOSED.multipliedBy(10), () -> closedAgain(before));
        List<Footprint> after = footprints("after the load");
        for (int at = 0; at < before.size(); at++) {
            Footprint was = before.get(at);
            Footprint is = after.get(at);
            assertThat(is.pid()).as("%s restarted", is).isEqualTo(was.pid());
            assertThat(is.heap()).as("%s, before: %s", is, was).isLessThan(was.heap() + MORE_HEAP);
            assertThat(is.logs()).as("%s, before: %s", is, was).isLessThan(was.logs() + MORE_LOGS);
            assertThat(is.threads())
                    .as("%s, before: %s", is, was)
                    .isLessThan(was.threads() + PASSING);
        }
        lasts("the pair is idle", IDLE);
        footprints("after " + IDLE.toSeconds() + " s without load");
        pair.nodes().forEach(node -> node.neverLogged("Local state <any>"));
        pair.becomesEqual();
    }

    /**
     * Closes the directories that each process keeps open, up to 64 (docs/decisions/020): removing
     * one of them closes it.
     */
    private void closeWhatIsKept() {
        node1.sh("mkdir replicated/gone && rmdir replicated/gone").orThrow();
    }

    private static boolean closedAgain(List<Footprint> before) {
        return before.stream().allMatch(was -> was.now().open() < was.open() + PASSING);
    }

    private void load(Duration time) {
        try (var _ = new ChangingLoad(node1)) {
            long end = System.nanoTime() + time.toNanos();
            while (System.nanoTime() < end) {
                var left = Duration.ofNanos(Math.max(0, end - System.nanoTime()));
                lasts("the load goes on", left.compareTo(SAMPLED) < 0 ? left : SAMPLED);
                footprints("under load");
            }
        }
    }

    private List<Footprint> footprints(String when) {
        List<Footprint> all =
                pair.nodes().stream()
                        .flatMap(node ->
                                List.of(node.daemonProcess(), node.moduleProcess()).stream()
                                        .map(pid -> Footprint.of(node, pid)))
                        .toList();
        System.out.println(when);
        all.forEach(System.out::println);
        return all;
    }

    private static void lasts(String what, Duration time) {
        long end = System.nanoTime() + time.toNanos();
        Await.until(what, time.plusSeconds(5), () -> System.nanoTime() >= end);
    }
}
