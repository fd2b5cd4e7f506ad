package safekit.bench.farm;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;
import safekit.bench.inside.Answering;
import safekit.lab.host.LabHost;
import safekit.lab.host.NetworkNamespace;
import safekit.lab.product.Node;

/**
 * Compares requests through the virtual address with direct ones, by turns: those that arrive at
 * the server that answers them (local), and those that another server passes on (forwarded).
 */
public final class DataPath {
    private static final String DIRECT = "direct";
    private static final int TURNS = 2;
    private static final int WARM_UP = 3;

    private final FarmBed bed;
    private final Map<String, Route> routes = new LinkedHashMap<>();
    private final Map<String, List<Load>> measured = new TreeMap<>();

    /** A client address and the address that it asks. */
    private record Route(InetAddress client, InetSocketAddress service) {}

    /** Makes the client send everything to the first server. */
    public DataPath(FarmBed bed) {
        this.bed = bed;
        Node entry = bed.nodes().getFirst();
        bed.sendTo(entry, "permanent");
        for (Contender each : bed.contenders()) {
            InetSocketAddress service = each.service(entry);
            InetAddress own = each.clientsOf(entry, bed).getFirst();
            switch (each) {
                case OurFarm _ -> {
                    InetAddress other = each.clientsOf(bed.nodes().getLast(), bed).getFirst();
                    routes.put(DIRECT, new Route(own, bed.direct(entry.host())));
                    routes.put("local", new Route(own, service));
                    routes.put("forwarded", new Route(other, service));
                }
                // Requests to keepalived's addresses reach the server itself, as direct ones do.
                case Keepalived _ -> {}
                default -> routes.put(each.name(), new Route(own, service));
            }
        }
    }

    /**
     * Measures in short turns, so that what disturbs the machine disturbs all of them alike, after
     * a time to warm up.
     */
    public void measure(int rounds) {
        NetworkNamespace network = bed.servers().lab().client().network();
        int processors = Runtime.getRuntime().availableProcessors();
        place("0");
        for (int turn = -WARM_UP; turn < TURNS * rounds; turn++) {
            var order = new ArrayList<>(routes.keySet());
            Collections.rotate(order, turn);
            for (String name : order) {
                Route route = Objects.requireNonNull(routes.get(name));
                Load load = Load.of(network, route.client(), route.service());
                if (turn >= 0) {
                    measured.computeIfAbsent(name, _ -> new ArrayList<>()).add(load);
                }
            }
        }
        place("0-" + (processors - 1));
        bed.sendTo(bed.nodes().getFirst(), "reachable");
    }

    /**
     * Binds client and servers to these processors. On a single one a request takes as long as its
     * work; on several it also takes the time to wake another processor, which varies.
     */
    private void place(String processors) {
        long self = ProcessHandle.current().pid();
        bed.servers().lab().client().exec("taskset", "-apc", processors, "" + self).orThrow();
        for (LabHost host : bed.servers().lab().hosts()) {
            for (String program : List.of(Answering.class.getName(), "haproxy")) {
                for (long pid : host.processes(program).keySet()) {
                    host.exec("taskset", "-apc", processors, "" + pid).orThrow();
                }
            }
        }
    }

    public void report(Report report) {
        measured.forEach((name, loads) -> {
            if (!name.equals(DIRECT)) {
                report.add(figure("requests_" + name, "1/s", loads, Load::perSecond));
                report.add(figure("latency_" + name, "us", loads, Load::latency));
            }
        });
    }

    private Figure figure(
            String name, String unit, List<Load> loads, Function<Load, Double> value) {
        return Figure.median(
                name,
                unit,
                loads.stream().map(value).toList(),
                measured.getOrDefault(DIRECT, List.of()).stream().map(value).toList());
    }
}
