package safekit.bench.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;
import safekit.bench.job.Postgres;
import safekit.bench.replication.Mirror;
import safekit.bench.replication.Release;
import safekit.lab.product.Node;
import safekit.lab.product.Pair;

/** Measures the history of a mirror (docs/design/benchmarks.md). */
public record HistoryTrial(Report report, Pair pair) {
    private static final Duration DEADLINE = Duration.ofMinutes(30);
    private static final int CLIENTS = 8;
    private static final int COMMAND_ROUNDS = 3;

    /** Where the history is. */
    private enum Place {
        NONE,
        SECONDARY,
        PRIMARY
    }

    private record Sample(Place place, double rate, double cpuMicros, double commitMillis) {}

    /** pgbench, and the primary's own CPU time for each transaction. */
    public void measureCost(int rounds, int seconds) {
        var mirror = new Mirror(Release.of(pair), "db", 10, "commit='sync'").alone().joined();
        var server = new Postgres(mirror.directory().resolve("pg"), 5500);
        run(server.create());
        run(server.touchAllPages());
        run(server.pgbench(CLIENTS, seconds, ""));
        var samples = new ArrayList<Sample>();
        List<Place> order = List.of(Place.values());
        for (int round = 0; round < rounds; round++, order = order.reversed()) {
            for (Place place : order) {
                keepAt(place, mirror);
                run(server.pgbench(CLIENTS, seconds, "")); // The new receiver compiles its code.
                double cpu = primarySeconds();
                String output = run(server.pgbench(CLIENTS, seconds, ""));
                double rate = Postgres.rate(output);
                cpu = (primarySeconds() - cpu) * 1e6 / (rate * seconds);
                samples.add(new Sample(place, rate, cpu, Postgres.commitMillis(output)));
                mirror.requirePaired();
            }
        }
        publish("pgbench", "tps", samples, Sample::rate);
        publish("primary_cpu", "us", samples, Sample::cpuMicros);
        publish("commit", "ms", samples, Sample::commitMillis);
        keepAt(Place.NONE, mirror);
        run(server.discard());
        mirror.stopBoth();
    }

    private void keepAt(Place place, Mirror mirror) {
        mirror.verb(pair.node1(), "point", "disable", "--delete");
        if (place != Place.NONE) {
            Node node = place == Place.PRIMARY ? pair.node1() : pair.node2();
            mirror.verb(pair.node1(), "point", "enable", node.name());
            mirror.verb(pair.node1(), "point", "create", "complete");
        }
    }

    /** The CPU time of node1's processes and of their ended children, which excludes pgbench. */
    private double primarySeconds() {
        String ticks =
                run(
                        "sh",
                        "-c",
                        "cat /proc/[0-9]*/stat | sed 's/.*) //' | awk '{ t += $12 + $13 + $14 + $15 } END { print t }'");
        return Double.parseDouble(ticks) / 100;
    }

    private void publish(
            String name, String unit, List<Sample> samples, ToDoubleFunction<Sample> value) {
        Map<Place, List<Double>> values =
                samples.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Sample::place,
                                        Collectors.mapping(
                                                value::applyAsDouble, Collectors.toList())));
        for (Place place : Place.values()) {
            report.add(
                    Figure.median(
                            name + "." + place.name().toLowerCase(Locale.ROOT),
                            unit,
                            values.getOrDefault(place, List.of()),
                            values.getOrDefault(Place.NONE, List.of())));
        }
    }

    /**
     * Times the commands on 10 GB in 300,000 files, of which 100 MB change in each round.
     *
     * @param divisor makes the data smaller
     */
    public void measureCommands(int divisor) {
        var mirror = new Mirror(Release.of(pair), "files", 11, "commit='sync'");
        sh(
                mirror,
                """
                for d in $(seq %d); do mkdir $d; head -c 4000K /dev/urandom | split -b 4K -a 3 -d - $d/; done
                for f in 1 2 3 4; do head -c %dM /dev/urandom >large$f; done\
                """
                        .formatted(300 / divisor, 2100 / divisor));
        mirror.alone().joined();
        mirror.verb(pair.node1(), "point", "enable");
        point(mirror, "create complete");
        var times = new LinkedHashMap<String, List<Double>>();
        for (int round = 1; round <= COMMAND_ROUNDS; round++) {
            var commands = new LinkedHashMap<String, String>();
            commands.put(
                    "single_file",
                    "restore round%d --only $PWD/7/007 --to ../old%1$d".formatted(round));
            commands.put("changes", "changes round" + round);
            commands.put("rollback", "rollback --yes round" + round);
            sh(mirror, "echo changed >7/007");
            times.computeIfAbsent("named_point", _ -> new ArrayList<>())
                    .add(point(mirror, "create round" + round));
            sh(
                    mirror,
                    """
                    for at in $(seq 0 2 190); do
                        dd if=/dev/urandom of=large$((at % 8 / 2 + 1)) bs=1M seek=$at count=1 conv=notrunc status=none
                    done
                    for f in 3/*; do head -c 4K /dev/urandom >$f; done; sync -f .\
                    """);
            commands.forEach((name, words) ->
                    times.computeIfAbsent(name, _ -> new ArrayList<>()).add(point(mirror, words)));
            mirror.requirePaired();
            point(mirror, "create settled" + round);
        }
        times.forEach((name, values) -> report.add(Figure.median(name, "s", values, List.of())));
    }

    /** Returns the seconds that the command has taken. */
    private double point(Mirror mirror, String words) {
        long begun = System.nanoTime();
        sh(
                mirror,
                "%s/safekit point %s -m %s".formatted(pair.node1().safe(), words, mirror.name()));
        return (System.nanoTime() - begun) / 1e9;
    }

    private void sh(Mirror mirror, String script) {
        run("sh", "-ec", "cd %s; %s".formatted(mirror.directory(), script));
    }

    private String run(String... command) {
        return pair.node1().host().exec(DEADLINE, command).orThrow().out();
    }
}
