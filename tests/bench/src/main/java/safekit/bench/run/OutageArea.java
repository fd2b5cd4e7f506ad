package safekit.bench.run;

import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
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
        try (var pair = Pair.open(NotesModule.defaults().withArbiter(Duration.ofSeconds(2)))) {
            BiConsumer<String, DatabaseCluster> measure =
                    (target, cluster) ->
                            new Disruptions(target, cluster, pair.lab().client(), _ -> {})
                                    .measure(report, kinds, rounds);
            if (targets.contains(SAFEKIT)) {
                Area.telling(
                        pair::describe, () -> measure.accept(SAFEKIT, new SafeKitCluster(pair)));
            }
            List<String> rivals = targets.stream().filter(name -> !name.equals(SAFEKIT)).toList();
            if (!rivals.isEmpty() && hasPatroni(report, pair)) {
                var patroni = new PatroniCluster(pair, List.of());
                for (String target : rivals) {
                    patroni.setTiming(target.equals(FASTEST) ? Timing.FASTEST : Timing.DEFAULT);
                    Area.telling(patroni::describe, () -> measure.accept(target, patroni));
                }
            }
        }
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
