package safekit.bench.farm;

import java.net.InetAddress;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;
import safekit.bench.takeover.Moment;
import safekit.bench.takeover.Prober;
import safekit.lab.host.Await;
import safekit.lab.product.FarmTemplate;
import safekit.lab.product.Node;

/** Takes servers away, one after the other, and measures how long their clients get no answer. */
public final class Departures {
    private static final int MOST = 100;

    /** The percentile that 4 of 5 runs reach. */
    private static final int FOUR_OF_FIVE = 80;

    private static final double MICROS = 1e3;
    private static final Duration BACK = Duration.ofSeconds(30);

    /**
     * How long the clients must have known the address: for its first second Linux ignores ARP
     * answers that it did not ask for.
     */
    private static final Duration KNOWN = Duration.ofMillis(1200);

    /**
     * How long to wait after a stop: longer than a stopped server passes on what still comes to it.
     */
    private static final Duration AFTER = Duration.ofMillis(1500);

    private final FarmBed bed;
    private final Random random;
    private final Map<String, List<Double>> outages = new TreeMap<>();
    private final Map<String, List<Double>> failures = new TreeMap<>();
    private final Map<String, List<Double>> asked = new TreeMap<>();
    private final List<Double> updates = new ArrayList<>();

    /** All servers of the bed run, and run again after each call. */
    public Departures(FarmBed bed, Random random) {
        this.bed = bed;
        this.random = random;
    }

    /**
     * Switches the host of a server off. For each contender one client asks meanwhile, which that
     * server answers; in the farm it is a client that knows no other server.
     */
    public void death(int round) {
        Node server = bed.nodes().get(round % bed.nodes().size());
        Node next = bed.nodes().stream().filter(each -> each != server).findFirst().orElseThrow();
        next.mark();
        bed.sendTo(server, "reachable");
        var probers = new ArrayList<Prober>();
        try {
            for (Contender each : bed.contenders()) {
                probers.add(prober(each, server, clientsOf(each, server).subList(0, 1)));
            }
            probers.forEach(Prober::awaitAnswer);
            long within = random.nextLong(FarmTemplate.PULSE.toNanos());
            LockSupport.parkNanos(KNOWN.toNanos() + within);
            server.host().powerOff();
            probers.forEach(Prober::awaitAnswer);
        } finally {
            probers.forEach(Prober::close);
        }
        for (int i = 0; i < probers.size(); i++) {
            Contender contender = bed.contenders().get(i);
            var outage = probers.get(i).answers().longestOutage();
            double millis = Moment.millis(outage.lastNanos(), outage.firstNanos());
            add(outages, contender, millis - contender.silence(server).toMillis());
        }
        updates.add(update(next, server));
        bed.contenders().forEach(each -> each.boot(server));
    }

    /**
     * The time from the decision that the server is dead to the line that is logged when the new
     * map is in the kernel, on the node that decides.
     */
    private static double update(Node leader, Node dead) {
        String membership = "farm membership: <nodes> (group FarmProto_0)";
        leader.loggedVerbosely(membership);
        LocalDateTime decided = leader.times("Lost contact from " + dead.name()).getFirst();
        LocalDateTime loaded = leader.times(membership).getLast();
        return Duration.between(decided, loaded).toNanos() / MICROS / MICROS;
    }

    /** Stops a server for maintenance, once for each contender. */
    public void stop(int round) {
        Node server = bed.nodes().get(round % bed.nodes().size());
        for (Contender each : bed.contenders()) {
            List<InetAddress> clients = clientsOf(each, server);
            bed.sendTo(server, "reachable");
            Prober prober = prober(each, server, clients);
            try (prober) {
                prober.awaitAnswer();
                each.stop(server);
                LockSupport.parkNanos(AFTER.toNanos());
                prober.awaitAnswer();
            }
            add(failures, each, prober.answers().failed());
            add(asked, each, prober.answers().sent().size());
            each.resume(server);
        }
    }

    private Prober prober(Contender contender, Node server, List<InetAddress> clients) {
        return new Prober(
                bed.servers().lab().client().network(), contender.service(server), clients);
    }

    /** Waits until the server has clients again. */
    private List<InetAddress> clientsOf(Contender contender, Node server) {
        var clients = new ArrayList<InetAddress>();
        Await.until(
                server.name() + " has clients of " + contender.name(),
                BACK,
                () -> clients.addAll(contender.clientsOf(server, bed)));
        return clients;
    }

    private static void add(Map<String, List<Double>> all, Contender contender, double value) {
        all.computeIfAbsent(contender.name(), _ -> new ArrayList<>()).add(value);
    }

    public void report(Report report) {
        outages.forEach((name, millis) -> {
            var figure = Figure.median("death_beyond_detection_" + name, "ms", millis, List.of());
            report.add(figure);
            report.view(figure.at("_max", MOST));
        });
        if (!updates.isEmpty()) {
            report.add(Figure.median("map_update", "ms", updates, List.of()));
        }
        failures.forEach((name, failed) -> {
            var figure =
                    new Figure(
                            "stop_failed_" + name,
                            "requests",
                            FOUR_OF_FIVE,
                            failed,
                            asked.getOrDefault(name, List.of()));
            report.add(figure);
            report.view(figure.at("_max", MOST));
        });
    }
}
