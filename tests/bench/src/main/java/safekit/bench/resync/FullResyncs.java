package safekit.bench.resync;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;
import safekit.lab.product.Node;
import safekit.lab.product.Pair;

/**
 * Compares full resyncs with rsync on the same data, network and disks, and compressed ones with
 * uncompressed ones. Each resync runs in a new process on the secondary, as a real one does.
 */
public final class FullResyncs {
    /** The names of all cases begin with this. */
    public static final String PREFIX = "full";

    static final int ROUNDS = 3;

    private final Report report;
    private final Field field;
    private final Node primary;
    private final Node secondary;
    private final Amounts amounts;

    public FullResyncs(Report report, Pair pair, Amounts amounts) {
        this.report = report;
        this.amounts = amounts;
        field = new Field(pair, PREFIX, 3);
        primary = pair.node1();
        secondary = pair.node2();
    }

    /** Measures the cases whose name begins with {@code only}. */
    public void run(String only) {
        field.time(
                secondary,
"""
printf '%s\\n' 'reverse lookup = no' '[copy]' "path = $PWD" 'read only = no' 'uid = 0' 'gid = 0' >rsyncd.conf
rsync --daemon --config="$PWD/rsyncd.conf" </dev/null
""");
        if ("full_large".startsWith(only)) {
            replaceData(() -> field.damage(primary, "fill", "large", amounts.large()));
            againstRsync("full_large", "MiB", amounts.large(), ROUNDS);
        }
        if ("full_small_equal".startsWith(only)) {
            // Comparing needs only one copy, which takes most of the time.
            int copies = "full_small".startsWith(only) ? ROUNDS : 1;
            replaceData(() -> field.damage(primary, "files", "small", 10 * amounts.files()));
            againstRsync("full_small", "files", 10 * amounts.files(), copies);
        }
        if ("full_compressed".startsWith(only)) {
            replaceData(this::createDatabase);
            overSlowLink();
        }
    }

    private void replaceData(Runnable create) {
        field.mirror.verb(primary, "rfs", "open");
        field.wipe(primary);
        create.run();
    }

    /**
     * The baselines are rsync without encryption and with a final sync; for equal trees, rsync -c.
     */
    private void againstRsync(String name, String unit, int amount, int copies) {
        var samples = new HashMap<String, List<Double>>();
        BiConsumer<String, Double> add =
                (key, value) -> samples.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
        field.mirror.alone();
        for (int round = 0; round < ROUNDS; round++) {
            if (round < copies) {
                field.wipe(secondary);
                double cpu = field.mirror.cpuSeconds(primary);
                add.accept("copy", amount / resync().seconds());
                add.accept("primary", (field.mirror.cpuSeconds(primary) - cpu) * 1e6 / amount);
                add.accept("secondary", field.mirror.cpuSeconds(secondary) * 1e6 / amount);
                stop(secondary);
            }
            add.accept("equal", amount / resync().seconds());
            stop(secondary);
            if (round < copies) {
                field.time(secondary, "rm -rf rsynced; sync");
                add.accept("rsync", amount / rsyncSeconds("-aHX"));
            }
            add.accept("rsync -c", amount / rsyncSeconds("-aHXc"));
        }
        stop(primary);
        Function<String, List<Double>> of = key -> samples.getOrDefault(key, List.of());
        report.add(Figure.median(name, unit + "/s", of.apply("copy"), of.apply("rsync")));
        report.add(
                Figure.median(
                        name + "_equal", unit + "/s", of.apply("equal"), of.apply("rsync -c")));
        for (String role : List.of("primary", "secondary")) {
            report.add(Figure.median(name + "_cpu_" + role, "us", of.apply(role), List.of()));
        }
    }

    /** rsync reads beneath the mounts, as the resync does. */
    private double rsyncSeconds(String options) {
        String line =
                "%s/private/bin/onvolume %s rsync %s %2$s/ %4$s::copy/rsynced"
                        .formatted(
                                primary.safe(),
                                field.mirror.directory(),
                                options,
                                secondary.host().address(field.lan()));
        return field.time(primary, line) + field.time(secondary, "sync -f .");
    }

    private void createDatabase() {
        field.time(
                primary,
                """
                install -d -o postgres %s/pg; cd %1$s/pg
                su postgres -c 'set -e; PATH=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1):$PATH
                    initdb -N -D .
                    pg_ctl -D . -l log -o "-c listen_addresses= -k /tmp" -w start
                    pgbench -h /tmp -i -q -s 5; pgbench -h /tmp -t 5000
                    pg_ctl -D . -w stop'
                """
                        .formatted(field.mirror.directory()));
    }

    private void overSlowLink() {
        String device = "dev " + field.lan().hostInterface() + " root";
        field.time(
                primary, "tc qdisc add " + device + " tbf rate 100mbit burst 128kb latency 50ms");
        var plain = new ArrayList<Measured>();
        var compressed = new ArrayList<Measured>();
        for (int round = 0; round < ROUNDS; round++) {
            plain.add(resyncWith("compression='off'"));
            compressed.add(resyncWith("compression='on'"));
        }
        field.time(primary, "tc qdisc del " + device);
        report.add(
                Figure.median(
                        "full_compressed_time",
                        "s",
                        compressed.stream().map(Measured::seconds).toList(),
                        plain.stream().map(Measured::seconds).toList()));
        report.add(
                Figure.median(
                        "full_compressed_wire",
                        "MiB",
                        compressed.stream().map(Measured::wire).toList(),
                        plain.stream().map(Measured::wire).toList()));
    }

    private Measured resyncWith(String attributes) {
        field.mirror.configure(attributes);
        field.wipe(secondary);
        field.mirror.alone();
        Measured measured = resync();
        stop(secondary);
        stop(primary);
        return measured;
    }

    private Measured resync() {
        return field.resynchronise(secondary, "second", "fullsync");
    }

    private void stop(Node node) {
        field.mirror.verb(node, "stop").becomes(node, "STOP NotReady");
    }
}
