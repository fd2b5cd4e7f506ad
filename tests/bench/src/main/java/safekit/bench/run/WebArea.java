package safekit.bench.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleSupplier;
import safekit.bench.cost.Memory;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;
import safekit.bench.takeover.Takeovers;
import safekit.bench.takeover.Takeovers.Cause;
import safekit.bench.web.Service;
import safekit.bench.web.WebLoad;
import safekit.lab.host.Await;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;

/** Compares failovers to a node whose web service is under load with those to the idle node. */
final class WebArea implements PairArea {
    private static final NotesModule MODULE = NotesModule.quick();
    private static final String PATH = "/api/v1.0/modules/" + NotesModule.NAME;
    private static final Path SCRAPE = Path.of("target/bench/web-metrics.txt");
    private static final int MEMORY_LIMIT_MB = 130;
    private static final int SCRAPES = 15;
    private static final int CPU_REQUESTS = 2000;
    private static final String WEB_SERVER = "safekit.web.Main";
    private static final String ADMIN = "safekit.node.admin.Main";

    @Override
    public String name() {
        return "web";
    }

    @Override
    public Pair open() {
        return Pair.open(MODULE);
    }

    @Override
    public void describe(Report report) {
        report.remark(
                "failover with %d event streams and %d requests a second on the surviving node, against none"
                        .formatted(WebLoad.STREAMS, WebLoad.REQUESTS_PER_SECOND));
        report.remark(
                "heartbeat timeout %d ms, subtracted from power_off; %s"
                        .formatted(MODULE.timeout().toMillis(), Takeovers.method()));
    }

    @Override
    public void measure(Report report, Pair pair, Request request) {
        var random = new Random(request.seed());
        var idle = new Takeovers(pair, MODULE.timeout(), random);
        var loaded = idle.newSeries();
        pair.paired();
        Service service = Service.setUp(pair, pair.node2());
        String _ = service.fetch(PATH); // A refusal ends the run at once.
        var errors = new ArrayList<String>();
        int warmUp = WebLoad.REQUESTS_PER_SECOND * (request.quick() ? 10 : 60);
        try (var load = WebLoad.start(service, PATH, warmUp)) {
            double rate = rateDuring(load, () -> cpu(report, pair.node2(), load));
            report.add(
                    Figure.median("requests", "1/s", one(rate), one(WebLoad.REQUESTS_PER_SECOND)));
            errors.addAll(load.errors());
        }
        var rates = new ArrayList<Double>();
        int rounds = (request.quick() ? Size.QUICK : Size.FULL).rounds();
        List<Cause> causes =
                request.quick() ? List.of(Cause.CRASH) : List.of(Cause.CRASH, Cause.POWER_OFF);
        for (int round = 0; round < rounds; round++) {
            for (Cause cause : causes) {
                pair.paired();
                idle.failOver(cause, pair.node1());
                pair.paired();
                try (var load = WebLoad.start(service, PATH, WebLoad.REQUESTS_PER_SECOND)) {
                    rates.add(rateDuring(load, () -> loaded.failOver(cause, pair.node1())));
                    errors.addAll(load.errors());
                }
            }
        }
        loaded.compare(report, idle);
        report.add(Figure.median("requests_in_failover", "1/s", rates, List.of()));
        report.add(Figure.median("errors", "count", one(errors.size()), List.of()));
        errors.stream().distinct().limit(5).forEach(report::remark);
        scrape(report, service);
        memory(report, pair.node2());
    }

    /** The CPU time that each process spends on a request, while nothing else happens. */
    private static void cpu(Report report, Node node, WebLoad load) {
        var processes = new LinkedHashMap<String, DoubleSupplier>();
        processes.put("webserver", () -> cpuMillis(node, WEB_SERVER));
        processes.put("admin", () -> cpuMillis(node, ADMIN));
        processes.put("module", () -> cpuMillis(node, "safekit.node.module.Main"));
        processes.put(
                "client",
                () -> ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis());
        processes.forEach((name, used) -> {
            double before = used.getAsDouble();
            long first = load.answered();
            Await.until(
                    "the requests are answered",
                    Duration.ofMinutes(1),
                    () -> load.answered() - first >= CPU_REQUESTS);
            double each = (used.getAsDouble() - before) / (double) (load.answered() - first);
            report.add(Figure.median(name + "_cpu", "us", one(each * 1000), List.of()));
        });
    }

    /** From utime and stime, which include threads that have ended. A tick is 10 ms. */
    private static double cpuMillis(Node node, String mainClass) {
        long pid = node.host().processes(mainClass).keySet().iterator().next();
        String ticks = node.sh("awk '{ print $14 + $15 }' /proc/" + pid + "/stat").orThrow().out();
        return 10 * Double.parseDouble(ticks);
    }

    private static double rateDuring(WebLoad load, Runnable work) {
        long before = load.answered();
        long start = System.nanoTime();
        work.run();
        return (double) (load.answered() - before) * 1e9 / (double) (System.nanoTime() - start);
    }

    private static void scrape(Report report, Service service) {
        var millis = new ArrayList<Double>();
        String text = "";
        for (int i = 0; i < SCRAPES; i++) {
            long start = System.nanoTime();
            text = service.fetch("/metrics");
            millis.add((double) (System.nanoTime() - start) / 1e6);
        }
        report.add(Figure.median("scrape", "ms", millis, List.of()));
        try {
            Files.writeString(SCRAPE, text);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void memory(Report report, Node node) {
        double web = Memory.peak(node.host(), WEB_SERVER);
        double admin = Memory.peak(node.host(), ADMIN);
        report.add(Figure.median("webserver_peak_rss", "MB", one(web), one(MEMORY_LIMIT_MB)));
        report.add(Figure.median("admin_peak_rss", "MB", one(admin), List.of()));
    }

    private static List<Double> one(double value) {
        return List.of(value);
    }
}
