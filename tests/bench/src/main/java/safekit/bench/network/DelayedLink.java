package safekit.bench.network;

import java.util.List;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;
import safekit.lab.host.Lan;
import safekit.lab.product.Pair;

/**
 * Lengthens the round trip of a pair's replication network with wirefilter(1), because not every
 * kernel has netem.
 *
 * <p>The whole delay is applied to the packets that node1 receives, which are mostly
 * acknowledgements. The data that it sends stays in the kernel: wirefilter would handle each 1500
 * bytes separately, on the CPUs of the programs being measured. Everything ends with the hosts.
 */
public final class DelayedLink {
    public static final int NEAR = 1;
    static final int FAR = 5;

    /** The milliseconds that are added to the round trip. */
    static final List<Integer> DELAYS = List.of(0, NEAR, FAR);

    private static final Pattern PING_TIME = Pattern.compile("time=([0-9.]+) ms");
    private static final int PROBE_MIB = 256;

    /** wirefilter splits its argument at a colon, so it reads the URLs of the taps from files. */
    private static final String START_FILTER =
            """
            for tap in in$delay out$delay; do
                ip tuntap add $tap mode tap
                ip link set $tap address $(cat /sys/class/net/$device/address) txqueuelen 10000 up
                echo tap://$tap >/run/$tap
            done
            echo 0 | tee /proc/sys/net/ipv4/conf/*/rp_filter
            wirefilter --daemon -v /run/in$delay:/run/out$delay -d $delay
            """;

    private static final String REDIRECT =
            """
            tc qdisc add dev $device ingress
            tc filter add dev $device ingress protocol ip u32 match u32 0 0 \
            action mirred egress redirect dev in$delay
            """;

    private final Pair pair;
    private final Lan lan;

    public DelayedLink(Pair pair) {
        this.pair = pair;
        lan = pair.lab().lans().getLast();
        run(NEAR, START_FILTER);
        run(FAR, START_FILTER);
    }

    public void enable(int delay) {
        run(delay, REDIRECT);
    }

    /** Calls the measurement with each delay in effect. Connections stay open. */
    public void atEachDelay(IntConsumer measurement) {
        measurement.accept(0);
        for (int delay : List.of(NEAR, FAR)) {
            enable(delay);
            measurement.accept(delay);
            run(delay, "tc qdisc del dev $device ingress");
        }
    }

    /** Reports the real round trips, and the bandwidth of one TCP connection to node2. */
    public void describe(Report report) {
        var peer = pair.node2().host();
        peer.launch(
                peer.disk().resolve("socat.out"),
                "sh",
                "-c",
                "exec socat -u -b 1048576 TCP-LISTEN:5999,fork /dev/null");
        atEachDelay(delay -> {
            String name = "link_" + delay + "ms.";
            report.add(Figure.median(name + "round_trip", "us", pingMicros(), List.of()));
            List<Double> bandwidth = List.of(mebibytesPerSecond());
            report.add(Figure.median(name + "bandwidth", "MiB/s", bandwidth, List.of()));
        });
    }

    String primaryAddress() {
        return pair.node1().host().address(lan);
    }

    private List<Double> pingMicros() {
        return PING_TIME
                .matcher(run(0, "ping -c 25 -i 0.011 $peer"))
                .results()
                .map(time -> 1000 * Double.parseDouble(time.group(1)))
                .toList();
    }

    private double mebibytesPerSecond() {
        long begin = System.nanoTime();
        run(0, "socat -u -b 1048576 /dev/zero,readbytes=" + (PROBE_MIB << 20) + " TCP:$peer:5999");
        return PROBE_MIB * 1e9 / (System.nanoTime() - begin);
    }

    private String run(int delay, String script) {
        String variables =
                "set -e; delay=%d device=%s peer=%s; "
                        .formatted(delay, lan.hostInterface(), pair.node2().host().address(lan));
        return pair.node1().sh(variables + script).orThrow().out();
    }
}
