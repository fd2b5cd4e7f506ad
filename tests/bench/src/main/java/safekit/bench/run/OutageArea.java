package safekit.bench.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;
import safekit.bench.outage.DatabaseCluster;
import safekit.bench.outage.Disruptions;
import safekit.bench.outage.Disruptions.Kind;
import safekit.bench.outage.PatroniCluster;
import safekit.bench.outage.PatroniCluster.Timing;
import safekit.bench.outage.SafeKitCluster;
import safekit.lab.host.Outcome;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;

/** Measures the outages of a PostgreSQL client under SafeKit and under Patroni. */
final class OutageArea implements Area {
    private static final String SAFEKIT = "safekit";
    private static final String DEFAULT = "patroni_default";
    private static final String FASTEST = "patroni_fastest";

    @Override
    public String name() {
        return "outage";
    }

    @Override
    public void describe(Report report) {
        report.remark("the longest time between two commits of a client, timeouts included");
        report.remark(SAFEKIT + ": postgresql.safe with an arbiter and the default timeouts");
        report.remark(DEFAULT + ": synchronous_mode, " + Timing.DEFAULT.json());
        report.remark(FASTEST + ": synchronous_mode, " + Timing.FASTEST.json());
    }

    @Override
    public void measure(Report report, Request request) {
        List<String> targets =
                Area.select(request.targets(), "target", List.of(SAFEKIT, FASTEST, DEFAULT));
        List<String> parts =
                Area.select(
                        request.only(), "part", Stream.of(Kind.values()).map(Kind::label).toList());
        List<Kind> kinds =
                Stream.of(Kind.values()).filter(kind -> parts.contains(kind.label())).toList();
        int rounds = Integer.getInteger("outage.rounds", request.quick() ? 3 : 11);
        var samples = new LinkedHashMap<String, List<Double>>();
        for (int round = 0; round < rounds; round++) {
            // Evenly spread moments give a fairer median than a few random ones.
            double phase = (round + 0.5) / rounds;
            for (String target : round % 2 == 0 ? targets : targets.reversed()) {
                for (var outage : outages(report, target, kinds, phase).entrySet()) {
                    samples.computeIfAbsent(outage.getKey() + "." + target, _ -> new ArrayList<>())
                            .add(outage.getValue());
                }
            }
        }
        samples.forEach((name, values) -> {
            Figure figure = Figure.median(name, "ms", values, List.of());
            report.add(figure);
            report.view(figure.at("_max", 100));
        });
    }

    private static Map<String, Double> outages(
            Report report, String target, List<Kind> kinds, double phase) {
        var outages = new LinkedHashMap<String, Double>();
        try (var pair = Pair.open(NotesModule.defaults().withArbiter(Duration.ofSeconds(2)))) {
            Consumer<DatabaseCluster> disrupt =
                    cluster ->
                            outages.putAll(
                                    new Disruptions(target, cluster, pair.lab().client(), _ -> {})
                                            .run(report, kinds, phase));
            if (target.equals(SAFEKIT)) {
                Area.telling(pair::describe, () -> disrupt.accept(new SafeKitCluster(pair)));
            } else if (hasPatroni(report, pair)) {
                var patroni = new PatroniCluster(pair, List.of());
                patroni.setTiming(target.equals(FASTEST) ? Timing.FASTEST : Timing.DEFAULT);
                Area.telling(patroni::describe, () -> disrupt.accept(patroni));
            }
        }
        return outages;
    }

    private static boolean hasPatroni(Report report, Pair pair) {
        Outcome versions =
                pair.arbiter().sh("patroni --version && etcd --version && etcdctl version");
        report.remark(
                versions.succeeded()
                        ? String.join(", ", versions.out().lines().limit(2).toList())
                        : "skipped: Patroni or etcd is not installed; run packaging/prepare bench");
        return versions.succeeded();
    }
}
