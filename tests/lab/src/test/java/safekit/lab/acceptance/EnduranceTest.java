package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/**
 * Nothing keeps growing on a pair with a writing client, a switchover every minute, and users who
 * log in and send the console's requests. The last third of the run is compared with the second.
 */
@EnabledIfSystemProperty(
        named = "endurance.minutes",
        matches = "\\d+",
        disabledReason = "make endurance runs it")
class EnduranceTest extends OnTwoNodes {
    private static final Duration LENGTH =
            Duration.ofMinutes(Integer.getInteger("endurance.minutes", 0));
    private static final int SAMPLES = 12;
    private static final int VISITS_PER_ROUND = 12;
    private static final Duration BETWEEN_VISITS = Duration.ofSeconds(5);
    private static final String PASSWORD = "a long password";
    private static final List<String> PAGES =
            List.of(
                    "/status",
                    "/events",
                    "/modules/notes/log",
                    "/modules/notes/timeline",
                    "/metrics");

    private int switchovers;

    EnduranceTest() {
        super(
                NotesModule.quick()
                        .withTimeout(Duration.ofSeconds(30))
                        .withReplication("locktimeout", "100s")
                        .withReplication("sendtimeout", "30s"));
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void memory_descriptors_threads_and_safevar_level_off() throws Exception {
        pair.paired();
        node1.safekit("webservercfg", "-passwd", PASSWORD).orThrow();
        var consoles = List.of(WebClient.of(pair.lab(), node1), WebClient.of(pair.lab(), node2));
        var samples = new TreeMap<String, List<Footprint>>();
        try (var client = pair.client(Duration.ofMillis(100))) {
            long start = System.nanoTime();
            for (int sample = 1; sample <= SAMPLES; sample++) {
                while (System.nanoTime() - start < LENGTH.toNanos() / SAMPLES * sample) {
                    switchOver();
                    client.awaitProgress(PROGRESS);
                    browse(consoles);
                }
                pair.nodes().forEach(node -> measure(node, samples));
            }
            assertThat(pair.verify(client).lost()).isEmpty();
            System.out.println(switchovers + " switchovers, " + client.count() + " writes");
        }
        samples.forEach((name, series) -> {
            levelsOff(name + " heap", series, Footprint::heap, 2 << 20);
            levelsOff(name + " resident memory", series, Footprint::resident, 16 << 20);
            levelsOff(name + " descriptors", series, Footprint::open, 8);
            levelsOff(name + " threads", series, Footprint::threads, 8);
            // The logs grow until they reach their retention limits.
            levelsOff(name + " SAFEVAR", series, Footprint::logs, 8 << 20);
        });
    }

    private void switchOver() {
        Node primary = pair.nodes().get(switchovers++ % 2);
        primary.swap().becomes("SECOND Ready");
        pair.peer(primary).becomes("PRIM Ready");
    }

    private static void browse(List<WebClient> consoles) {
        List<WebClient> users =
                consoles.stream().map(each -> each.loggedIn("admin", PASSWORD)).toList();
        for (int visit = 0; visit < VISITS_PER_ROUND; visit++) {
            long next = System.nanoTime() + BETWEEN_VISITS.toNanos();
            for (WebClient user : users) {
                PAGES.forEach(page -> user.get(WebClient.API + page).hasStatus(200));
            }
            LockSupport.parkNanos(next - System.nanoTime()); // Paces the load.
        }
    }

    private static void measure(Node node, Map<String, List<Footprint>> samples) {
        for (String program : List.of("node.admin", "node.module", "web")) {
            long pid =
                    Collections.max(node.host().processes("safekit." + program + ".Main").keySet());
            Footprint footprint = Footprint.of(node, pid);
            System.out.println(program + " " + footprint);
            samples.computeIfAbsent(node.name() + " " + program, _ -> new ArrayList<>())
                    .add(footprint);
        }
    }

    private static void levelsOff(
            String what, List<Footprint> series, ToLongFunction<Footprint> figure, long tolerance) {
        int third = SAMPLES / 3;
        long before =
                series.stream().skip(third).limit(third).mapToLong(figure).max().orElseThrow();
        long after = series.stream().skip(2L * third).mapToLong(figure).max().orElseThrow();
        assertThat(after).as(what).isLessThanOrEqualTo(before + tolerance);
    }
}
