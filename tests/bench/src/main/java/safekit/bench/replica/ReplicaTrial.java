package safekit.bench.replica;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;
import safekit.bench.job.Postgres;
import safekit.bench.replication.Mirror;
import safekit.bench.replication.Peaks;
import safekit.bench.replication.Release;
import safekit.lab.host.Await;
import safekit.lab.product.Node;
import safekit.lab.product.Pair;
import safekit.lab.product.ReplicaSite;

/** Runs pgbench on one PostgreSQL server, while its replica goes through each condition in turn. */
public final class ReplicaTrial {
    private static final Duration DEADLINE = Duration.ofMinutes(10);
    private static final int CLIENTS = 8;
    private static final int STEADY_RATE = 500;
    private static final int SLOW_MEGABITS = 1;
    private static final double MIB = 1 << 20;

    private enum Condition {
        HEALTHY,
        SLOW,
        HUNG,
        NONE,
        FULL,
        OFF
    }

    private record Sample(Condition condition, double rate, double memory, double safevar) {}

    private final Report report;
    private final Pair pair;
    private final int seconds;
    private final Mirror mirror;
    private final Node primary;
    private final ReplicaSite site;
    private final Postgres server;
    private final List<Sample> samples = new ArrayList<>();

    /**
     * @param seconds the duration of pgbench in each condition
     */
    public ReplicaTrial(Report report, Pair pair, int seconds) {
        this.report = report;
        this.pair = pair;
        this.seconds = seconds;
        mirror = new Mirror(Release.of(pair), "db", 10, "commit='sync'");
        primary = pair.node1().with(mirror.name());
        site = new ReplicaSite(pair, mirror.name());
        server = new Postgres(mirror.directory().resolve("pg"), 5500);
    }

    public String describe() {
        return mirror.describe() + site.node().describe();
    }

    public void measure(int rounds) {
        site.makeDistant();
        String ping =
                run(
                        "ping",
                        "-c",
                        "10",
                        "-i",
                        "0.1",
                        site.node().host().address(pair.lab().lans().getFirst()));
        report.add(Figure.median("round_trip", "ms", numbers("time=([0-9.]+)", ping), List.of()));
        mirror.alone().joined();
        run(server.create());
        addReplica();
        site.awaitNewPoint();
        measureAge();
        run(server.touchAllPages());
        run(server.pgbench(CLIENTS, seconds, ""));
        List<Condition> order = List.of(Condition.values());
        for (int round = 0; round < rounds; round++) {
            order.forEach(this::measureThroughput);
            order = order.reversed();
        }
        publish("pgbench", "tps", Sample::rate);
        publish("memory", "MiB", Sample::memory);
        publish("safevar", "MiB", Sample::safevar);
        measureOverflow();
        measureSwitchover();
    }

    private void addReplica() {
        primary.order("replica", "add", site.node().name(), "--size", "8");
    }

    /** The checkpoint in the middle writes a burst, and makes the server log whole pages again. */
    private void measureAge() {
        CompletableFuture<String> load =
                CompletableFuture.supplyAsync(() -> {
                    run(server.pgbenchAtRate(CLIENTS, 3 * seconds, STEADY_RATE));
                    run(server.query("checkpoint"));
                    return run(server.pgbenchAtRate(CLIENTS, 3 * seconds, STEADY_RATE));
                });
        var ages = new ArrayList<Double>();
        for (Instant newest = site.newest().orElseThrow().time(); !load.isDone(); ) {
            Instant next = site.awaitPointAfter(newest).time();
            ages.add((double) Duration.between(newest, Instant.now()).toMillis());
            newest = next;
        }
        Figure age = Figure.median("point_age", "ms", ages, List.of());
        report.add(age);
        report.view(age.at("_max", 100));
        publishOne("point_age_load", "tps", Postgres.rate(load.join()));
    }

    private void measureThroughput(Condition condition) {
        site.awaitNewPoint();
        Runnable repair = enter(condition);
        Peaks.reset(mirror, List.of(primary));
        double rate = Postgres.rate(run(server.pgbench(CLIENTS, seconds, "")));
        samples.add(
                new Sample(condition, rate, Peaks.megabytes(mirror, primary), safevarMebibytes()));
        mirror.requirePaired();
        repair.run();
    }

    /** Returns what ends the condition. */
    private Runnable enter(Condition condition) {
        Node replica = site.node();
        return switch (condition) {
            case HEALTHY -> () -> {};
            case NONE -> {
                primary.order("replica", "remove");
                Await.until("the store is closed", DEADLINE, () -> site.newest().isEmpty());
                yield this::addReplica;
            }
            case SLOW -> {
                site.limitBandwidth(SLOW_MEGABITS);
                yield () -> site.limitBandwidth(ReplicaSite.MEGABITS);
            }
            case HUNG -> {
                long receiver = site.receiver();
                replica.host().hang(receiver);
                yield () -> replica.sh("kill -CONT " + receiver).orThrow();
            }
            case FULL -> {
                // Leaves half of the store's reserve.
                String fill =
                        "fallocate -l $(df -B1 --output=avail,size %1$s | awk 'END { printf \"%%.0f\", $1 - $2 / 20 }') %1$s/fill"
                                .formatted(site.store());
                replica.sh(fill).orThrow();
                Await.until(
                        "the replica is full",
                        DEADLINE,
                        () -> primary.look("replica", "list").contains("store is full"));
                yield () ->
                        replica.sh("cd %s && rm fill && sync -f .".formatted(site.store()))
                                .orThrow();
            }
            case OFF -> {
                replica.host().powerOff();
                yield site::bootDistant;
            }
        };
    }

    /** pgbench does not fill the buffer within a round. */
    private void measureOverflow() {
        site.awaitNewPoint();
        Runnable repair = enter(Condition.SLOW);
        Peaks.reset(mirror, List.of(primary));
        // Twice the primary's buffer.
        String burst =
                "dd if=/dev/urandom of=%1$s/burst bs=1M count=256 conv=fsync && rm %1$s/burst"
                        .formatted(mirror.directory());
        primary.mark().sh(burst).orThrow();
        primary.loggedVerbosely("<replica>it has fallen more than <size>");
        publishOne("memory.overflow", "MiB", Peaks.megabytes(mirror, primary));
        publishOne("safevar.overflow", "MiB", safevarMebibytes());
        repair.run();
    }

    /**
     * The replica misses the last transactions, because there would be nothing to compare
     * otherwise.
     */
    private void measureSwitchover() {
        site.awaitNewPoint();
        site.cutStream();
        run(server.pgbenchAtRate(CLIENTS, seconds, STEADY_RATE));
        run(server.discard());
        double data = mebibytes(mirror.directory().toString());
        pair.mark();
        mirror.verb(primary, "swap").becomes(pair.node2(), "PRIM Ready");
        pair.lab().heal();
        site.awaitNewPoint();
        String catchUp = site.catchUpsOf(pair.node2()).getFirst();
        if (!catchUp.contains("incremental")) {
            throw new AssertionError("The switchover has caused a full comparison: " + catchUp);
        }
        for (String what : List.of("compared", "sent")) {
            double bytes = numbers(what + " (\\d+) bytes", catchUp).getFirst();
            report.add(
                    Figure.median(
                            "switchover_" + what, "MiB", List.of(bytes / MIB), List.of(data)));
        }
        publishOne("data", "MiB", data);
    }

    private void publish(String name, String unit, ToDoubleFunction<Sample> value) {
        for (Condition condition : Condition.values()) {
            report.add(
                    Figure.median(
                            name + "." + condition.name().toLowerCase(Locale.ROOT),
                            unit,
                            values(condition, value),
                            values(Condition.NONE, value)));
        }
    }

    private List<Double> values(Condition condition, ToDoubleFunction<Sample> value) {
        return samples.stream()
                .filter(each -> each.condition == condition)
                .map(value::applyAsDouble)
                .toList();
    }

    private void publishOne(String name, String unit, double value) {
        report.add(Figure.median(name, unit, List.of(value), List.of()));
    }

    private double safevarMebibytes() {
        return mebibytes(primary.safevar().toString());
    }

    /** du prints its total even if it fails because a file has vanished. */
    private double mebibytes(String directory) {
        return numbers("^(\\d+)", primary.sh("du -sB1 " + directory).out()).getFirst() / MIB;
    }

    private static List<Double> numbers(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> Double.valueOf(match.group(1)))
                .toList();
    }

    private String run(String... command) {
        return primary.host().exec(DEADLINE, command).orThrow().out();
    }
}
